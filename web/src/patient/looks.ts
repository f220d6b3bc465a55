// Joins the pages of one look at a long chart, each of which is an entry in the audit log.
import type { PatientAccessRow as Access } from "../api_types.ts";

const longestPause = 600_000; // ms, between two pages

// Takes accesses newest first. One with a concern stays by itself, and so does a second read of a record.
export function joinPages(accesses: readonly Access[]): Access[] {
  const looks: { newest: Access; since: number; records: Set<string> }[] = [];
  const open = new Map<string, (typeof looks)[number]>();
  for (const one of accesses) {
    const key = [one.kind, one.doctor, one.hospital, one.grant, one.signed].join(" ");
    const look = one.concern || one.records.length === 0 ? undefined : open.get(key);
    if (look && look.since - one.time <= longestPause && !one.records.some((name) => look.records.has(name))) {
      look.since = one.time;
      for (const name of one.records) look.records.add(name);
      continue;
    }
    const next = { newest: one, since: one.time, records: new Set(one.records) };
    looks.push(next);
    if (!one.concern) open.set(key, next);
  }
  return looks.map(({ newest, records }) => ({ ...newest, records: [...records] }));
}

// Leaves out an unanswered request whose records were all read by another request, as after a hospital was down.
export function withoutRepeated(accesses: readonly Access[]): Access[] {
  const read = new Set(accesses.flatMap((one) => (one.in_log ? one.records : [])));
  return accesses.filter(
    (one) => one.concern !== "not_answered" || one.records.length === 0 || !one.records.every((name) => read.has(name)),
  );
}
