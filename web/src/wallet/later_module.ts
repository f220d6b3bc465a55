// Loads the part of the module that interprets records (src/browser/later_functions.mjs).
import { Fault } from "./messages.ts";

let compiled: WebAssembly.Module | undefined;

export async function preloadLaterModule(): Promise<void> {
  compiled = await WebAssembly.compileStreaming(fetch(LATER_MODULE)).catch(() => compiled);
}

// Blocks if the part has not arrived yet, since the module is in the middle of a call.
export function laterModule(): WebAssembly.Module {
  if (compiled) return compiled;
  try {
    const request = new XMLHttpRequest();
    request.open("GET", LATER_MODULE, false);
    request.responseType = "arraybuffer";
    request.timeout = 60_000;
    request.send();
    compiled = new WebAssembly.Module(request.response as ArrayBuffer);
    return compiled;
  } catch (error) {
    throw new Fault("stopped", (error as Error).message); // the next call tries again
  }
}
