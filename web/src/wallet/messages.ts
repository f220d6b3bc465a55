// What the page and the wallet's worker say to each other.
import type { Answer } from "../api.ts";

export interface Call {
  name: string;
  input: string | Uint8Array; // JSON; or what src/browser/module.cpp takes for this name
  passphrase?: string;
  isChinese: boolean;
}

// What went wrong around the module, and not in an operation.
export type FaultKind = "no_storage" | "elsewhere" | "full" | "evicted" | "damaged" | "newer" | "no_module" | "stopped";

export class Fault extends Error {
  constructor(
    readonly kind: FaultKind,
    detail = "",
  ) {
    super(detail);
  }
}

// The module says of each call, also of one that failed, whether its operation writes.
type Done = ((Answer<object> & { content?: Blob }) | { error: string }) & { writes: boolean };
export type Outcome = Done | { fault: FaultKind; detail: string };
export type Told = Outcome | { progress: string };
