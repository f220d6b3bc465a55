// Says which hospital is unavailable, and what else went wrong in the last round.
import { hospitalName } from "../names.ts";
import { GetHelp } from "../parts/content.tsx";
import { Details, Notice, Troubles } from "../parts/index.ts";
import { useExplain } from "../problems.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/wallet.ts";
import type { Person } from "./family.ts";

export function ConnectionNews({ person }: { person: Person }) {
  const explain = useExplain();
  const { outage } = person.worker;
  if (!outage) return <Troubles of={person} />;
  if (!outage.through && !navigator.onLine) return <Troubles of={{ error: say("offline") }} />;
  const hospital = hospitalName(outage.hospital) || location.host;
  // The notice says what these come to. One that has another cause, or concerns a choice of the patient, stays in view.
  const folded = person.troubles.filter((one) => explain(one).isOnlyOutage && explain(one).text.includes(hospital));
  return (
    <>
      <Notice tone="warning" title={say("hospital_unavailable", { hospital })}>
        {outage.through ? say("connected_through", { hospital: hospitalName(outage.through) }) : say("no_other_gateway")}
        {folded.length > 0 && (
          <>
            <p>{say("outage_effects", { hospital })}</p>
            <Details summary={sayCommon("technical_details")}>{folded.join(" · ")}</Details>
          </>
        )}
        <GetHelp />
      </Notice>
      <Troubles of={{ troubles: person.troubles.filter((one) => !folded.includes(one)) }} />
    </>
  );
}
