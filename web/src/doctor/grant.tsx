// What a patient lets the doctor read, and the fetching of it.
import type { DoctorGrantRow, ReceivedRows } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { hospitalName } from "../names.ts";
import { GivenBy } from "../parts/given_by.tsx";
import { Button, Card } from "../parts/index.ts";
import { say, tell } from "../words/doctor.ts";
import { call } from "./operations.ts";
import { join, nameOf, read } from "./reading.tsx";

export const isUnread = (grant: DoctorGrantRow) => grant.state === "in_force" && grant.uses_left === grant.uses && (grant.spends_uses || !grant.seen);

// Asks the hospital, which uses the grant once. What lies in the folder already costs nothing.
async function fetchRecords(grant: DoctorGrantRow, records: string[]): Promise<ReceivedRows> {
  const some = records.length < grant.records.length ? records : undefined;
  try {
    return (await call("fetch", { grant: grant.grant, out: `grant-${grant.grant.slice(0, 16)}`, records: some })).report;
  } catch (error) {
    const why = (error as Error).message;
    const titleOf = (place: string) => grant.titles[grant.records.indexOf(place)] ?? "";
    return { records: [], missing: records.map((place) => ({ hospital: grant.hospital, place, title: titleOf(place), why, reason: "" })) };
  }
}

// Fetches the records of these grants, or `only` some. A hospital that fails keeps no other from being asked.
export function readGrants(patient: string, grants: readonly DoctorGrantRow[], only?: readonly string[]): void {
  void read(patient, async () => {
    let all: ReceivedRows = { records: [], missing: [] };
    for (const grant of grants) {
      const records = grant.records.filter((place) => !only || only.includes(nameOf({ ...grant, place })));
      if (records.length > 0) all = join(all, await fetchRecords(grant, records));
    }
    return all;
  });
}

export function GrantCard({ of }: { of: DoctorGrantRow }) {
  return (
    <Card
      title={tell("records_at", { n: of.titles.length, hospital: hospitalName(of.hospital) })}
      actions={of.state === "in_force" && <Button onPress={() => readGrants(of.patient, [of])}>{say("read")}</Button>}
    >
      <p>
        <bdi>{of.purpose}</bdi> · {stateOf(of)}
      </p>
      {of.state === "in_force" && of.follows.length > 0 && <p>{say("keeps_up_to_date")}</p>}
      {of.team && <p>{say("given_to_team")}</p>}
      <GivenBy of={of.given_by} />
    </Card>
  );
}

function stateOf(grant: DoctorGrantRow): string {
  const time = formatTime(grant.expires);
  if (grant.state === "in_force") return grant.spends_uses ? say("in_force", { time, left: grant.uses_left }) : say("in_force_freely", { time });
  if (grant.state === "expired" || grant.state === "used_up") return say(grant.state, { time });
  return say(grant.state);
}
