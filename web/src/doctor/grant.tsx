// What a patient lets the doctor read, and the fetching of it.
import type { DoctorGrantRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { hospitalName } from "../names.ts";
import { GivenBy } from "../parts/given_by.tsx";
import { Button, Card } from "../parts/index.ts";
import { say, tell } from "../words/doctor.ts";
import { call } from "./operations.ts";
import { nameOf, read } from "./reading.tsx";

export const isUnread = (grant: DoctorGrantRow) => grant.state === "in_force" && grant.uses_left === grant.uses && (grant.spends_uses || !grant.seen);

async function withRecords(grant: DoctorGrantRow): Promise<DoctorGrantRow> {
  return (await call("grants", { offline: true })).report.grants.find((one) => one.grant === grant.grant) ?? grant;
}

// Fetches the grant's next page, or `only` some records. Each record spends one use, unless it is here already.
async function fetchRecords(grant: DoctorGrantRow, only?: readonly string[]) {
  const records = only && (await withRecords(grant)).records.filter((place) => only.includes(nameOf({ ...grant, place })));
  if (records?.length === 0) return {};
  try {
    return (await call("fetch", { grant: grant.grant, out: `grant-${grant.grant.slice(0, 16)}`, ...(records ? { records } : { page: true }) })).report;
  } catch (error) {
    const why = (error as Error).message;
    const { hospital, records: places, titles } = await withRecords(grant);
    const missing = places.map((place, i) => ({ hospital, place, title: titles[i] ?? "", why, reason: "" }));
    return { records: [], missing: missing.filter((one) => records?.includes(one.place) ?? true) };
  }
}

// A hospital that fails keeps no other from being asked.
export function readGrants(patient: string, grants: readonly DoctorGrantRow[], only?: readonly string[]): void {
  void read(patient, ...grants.map((grant) => () => fetchRecords(grant, only)));
}

export const countChosen = (grants: readonly DoctorGrantRow[]) => grants.reduce((sum, one) => sum + one.chosen, 0);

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
  return say(grant.ended_by_hospital ? "ended_by_hospital" : grant.state);
}
