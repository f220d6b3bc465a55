// Says which hospital is unavailable, and what else went wrong in the last round.
import { hospitalName } from "../names.ts";
import { Notice, Troubles } from "../parts/index.ts";
import { say } from "../words/wallet.ts";
import type { Person } from "./family.ts";

export function ConnectionNews({ person }: { person: Person }) {
  const { outage } = person.worker;
  if (!outage) return <Troubles of={person} />;
  if (!outage.through && !navigator.onLine) return <Troubles of={{ error: say("offline") }} />;
  const hospital = hospitalName(outage.hospital) || location.host;
  return (
    <>
      <Notice tone="warning" title={say("hospital_unavailable", { hospital })}>
        {outage.through ? say("connected_through", { hospital: hospitalName(outage.through) }) : say("no_other_gateway")}
      </Notice>
      <Troubles of={person} />
    </>
  );
}
