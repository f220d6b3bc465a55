// Whose chart is shown, and by which right. Every part of the chart takes this, and is the same for both rights.
import { addressOf, type Path } from "../../route.ts";

export interface Scope {
  patient: string;
  input: ({ case: string } | { known: string }) & { offline: true }; // for the agent's operations
  address: (...below: Path) => string;
  source: (record: string) => string; // the address of a record
  newRecords?: ReadonlySet<string>; // since the last look
  corrections?: readonly string[];
}

export function scopeOf(patient: string, emergency?: string): Scope {
  const address = (...below: Path) => addressOf(...(emergency ? ["emergency", emergency] : ["patients", patient]), ...below);
  const input = emergency ? { case: emergency } : { known: patient };
  return { patient, input: { ...input, offline: true }, address, source: (record) => address("record", record) };
}
