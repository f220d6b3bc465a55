// Says whether the records that were just signed are in the chart, and follows those that still wait for the hospital.
import type { ComponentChildren } from "preact";
import type { WrittenRow } from "../api_types.ts";
import { Notice } from "../parts/index.ts";
import { say } from "../words/doctor.ts";
import { useReport } from "./operations.ts";

export function Signed({ patient, records, children }: { patient: string; records: readonly WrittenRow[]; children: ComponentChildren }) {
  const late = records.filter((one) => !one.place);
  const written = useReport("written", late.length > 0 ? { known: patient, offline: true } : undefined).report?.records ?? [];
  if (late.every(({ htxm }) => written.some((one) => one.htxm === htxm && one.place))) return <Notice tone="good">{children}</Notice>;
  return written.some((one) => !one.place && !one.undelivered) ? (
    <Notice tone="warning" title={say("signed_and_kept")}>
      {say("signed_and_kept_why")}
    </Notice>
  ) : null;
}
