// Says which hospital is unavailable, and what else went wrong in the last round.
import { hospitalName } from "../names.ts";
import { GetHelp } from "../parts/content.tsx";
import { Details, Notice, Troubles } from "../parts/index.ts";
import { useExplain } from "../problems.ts";
import { usePath } from "../route.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/wallet.ts";
import type { Person } from "./family.ts";

// An outage is folded above the emergency card, whose code has to stay on the first screen.
export function ConnectionNews({ person: { worker, troubles } }: { person: Person }) {
  const explain = useExplain();
  const isAboveCard = usePath().join("/") === "emergency";
  const folded = troubles.filter((one) => one === say("offline") || explain(one).isOnlyOutage);
  if (!isAboveCard || (!worker.outage && folded.length === 0)) return <WholeNews outage={worker.outage} troubles={troubles} />;
  return (
    <>
      <Details summary={say("outage_in_brief")}>
        <WholeNews outage={worker.outage} troubles={folded} />
      </Details>
      <Troubles of={{ troubles: troubles.filter((one) => !folded.includes(one)) }} />
    </>
  );
}

function WholeNews({ outage, troubles }: Pick<Person["worker"], "outage"> & Pick<Person, "troubles">) {
  const explain = useExplain();
  if (!outage) return <Troubles of={{ troubles }} />;
  if (!outage.through && !navigator.onLine) return <Troubles of={{ error: say("offline") }} />;
  const hospital = hospitalName(outage.hospital) || location.host;
  // The notice says what these come to. One that has another cause, or concerns a choice of the patient, stays in view.
  const folded = troubles.filter((one) => explain(one).isOnlyOutage && explain(one).text.includes(hospital));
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
      <Troubles of={{ troubles: troubles.filter((one) => !folded.includes(one)) }} />
    </>
  );
}
