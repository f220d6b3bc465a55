// Lists the records that no hospital took before their emergency ended. Only their author knows of them.
import type { UndeliveredRow } from "../api_types.ts";
import { formatList } from "../format.ts";
import { Card } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/doctor_later.ts";
import { DiscardWaiting } from "./chart/discard_waiting.tsx";
import { patientName } from "./names.tsx";

export function Undelivered({ of: all }: { of: readonly UndeliveredRow[] }) {
  return (
    <Card tone="warning" title={say("undelivered")}>
      <p>{say("undelivered_why")}</p>
      {all.map((one) => (
        <div class="offer" key={one.htxm}>
          <p>
            <bdi>{patientName(one.name)}</bdi> ·{" "}
            <a href={addressOf("patients", one.patient, "timeline")}>
              <bdi>{formatList(one.titles)}</bdi>
            </a>
          </p>
          <DiscardWaiting patient={one.patient} record={one.htxm} title={formatList(one.titles)} />
        </div>
      ))}
    </Card>
  );
}
