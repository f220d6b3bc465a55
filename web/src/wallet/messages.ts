// What the page and the wallet's worker say to each other.
import type { Answer } from "../api.ts";
import type { WithCodes } from "../message_codes.ts";

// A small file beside a wallet's log, which is not encrypted. A call of this name writes it.
export const notes = ["passkey", "steps", "password", "shut-outs"] as const;
export type Note = (typeof notes)[number];

export interface Call {
  folder: string; // the same in all calls of a worker
  name: string;
  input: string | Uint8Array; // JSON; or what src/browser/module.cpp takes for this name
  passphrase?: string;
  isChinese: boolean;
}

export type MissingFeature = "insecure" | "no_webassembly" | "no_simd" | "no_files" | "no_locks";

// What went wrong around the module, and not in an operation.
export type FaultKind = MissingFeature | "locked" | "no_storage" | "elsewhere" | "full" | "evicted" | "damaged" | "newer" | "no_module" | "stopped";

export class Fault extends Error {
  constructor(
    readonly kind: FaultKind,
    detail = "",
  ) {
    super(detail);
  }
}

// The gateway that served the app does not answer.
export interface Outage {
  hospital: string; // empty if the app does not know whose it is
  through?: string; // the member whose gateway is used instead
}

// The module says of each call, also of one that failed, whether its operation writes.
type Done = ((Answer<object> & { content?: Blob }) | { error: string }) & { writes: boolean; outage?: Outage };
export type Outcome = Done | { fault: FaultKind; detail: string };
export type Told = (Outcome | { progress: string }) & WithCodes;
