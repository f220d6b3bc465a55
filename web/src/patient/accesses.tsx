// An access in words, what is wrong with it, and whether the list of accesses is complete.
import { useEffect, useState } from "preact/hooks";
import { formatClock, formatDay, formatTime } from "../format.ts";
import { doctorSpeciality, hospitalName, loggedName } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Card, Details, Messages, Notice, OutageNotice } from "../parts/index.ts";
import { onPersonChange } from "../person_change.ts";
import { useExplain } from "../problems.ts";
import { say as sayLater } from "../words/later_records.ts";
import { lockName } from "../words/locks.ts";
import { say, tell } from "../words/patient.ts";
import { type Access, call } from "./operations.ts";
import { useEndOfRepresentation } from "./representative.tsx";
import { NamedRecords } from "./record_list.tsx";

type Asked = { at: number; isComplete: boolean; troubles: string[] };

let last: Asked | undefined;
onPersonChange(() => (last = undefined));

// Asks all hospitals, and says who did not answer: an entry may be missing below.
// An earlier answer serves for `maxAge` ms.
export function Completeness({ onAsked, maxAge = Infinity }: { onAsked: () => Promise<void>; maxAge?: number }) {
  const [asked, setAsked] = useState(last);
  const ask = async () => {
    setAsked(undefined);
    const answer = await call("accesses", { newest: 1 }).then(
      ({ report, troubles }) => ({ at: Date.now(), isComplete: report.complete, troubles }),
      (error: Error) => ({ at: Date.now(), isComplete: false, troubles: [error.message] }),
    );
    last = answer;
    await onAsked();
    setAsked(answer);
  };
  useEffect(() => {
    if (!asked || Date.now() - asked.at > maxAge) void ask();
  }, []);
  // A hospital that did not answer may be back.
  useEffect(() => {
    const timer = asked?.troubles.length ? setTimeout(ask, asked.at + 60_000 - Date.now()) : undefined;
    return () => clearTimeout(timer);
  }, [asked]);
  const end = useEndOfRepresentation();
  if (end) return <p class="hint">{sayLater("history_ends", { day: formatDay(end) })}</p>;
  if (!asked)
    return (
      <p class="loading" role="status">
        {say("looking")}
      </p>
    );
  if (asked.isComplete)
    return (
      <p class="hint" role="status">
        {say("all_asked", { time: formatClock(asked.at) })}
      </p>
    );
  if (asked.troubles.length === 0) return <p class="hint">{say("earlier_missing")}</p>;
  return <Unanswered troubles={asked.troubles} onAsk={ask} />;
}

function Unanswered({ troubles, onAsk }: { troubles: string[]; onAsk: () => Promise<void> }) {
  const explain = useExplain();
  const isOutage = troubles.every((one) => explain(one).isOnlyOutage);
  return (
    <OutageNotice
      effect={isOutage && "history"}
      title={say("not_all_asked")}
      action={
        <>
          <Messages of={troubles} />
          <Button onPress={onAsk}>{say("ask_again")}</Button>
        </>
      }
    />
  );
}

export function sentenceOf(access: Access) {
  const who = { doctor: loggedName(access.doctor), hospital: hospitalName(access.doctor_of) };
  const n = access.records.length;
  if (access.kind === "consented") return tell("read_consented", { ...who, n });
  if (access.kind === "listed" || access.kind === "authored") return tell(`read_${access.kind}`, { ...who, n });
  if (access.excerpt_of) return tell("read_excerpt", { ...who, owner: hospitalName(access.excerpt_of) });
  if (access.kind === "looked_up") return tell("looked_up", who);
  if (access.kind === "opened") return tell("opened", { ...who, lock: lockName(access.opened_by ?? "scan") });
  return tell(access.in_log ? "read_emergency" : "asked_emergency", { ...who, n });
}

// A hospital that has not answered may still do so; everything else is somebody's fault.
export const isAlarm = ({ concern }: Access) => concern !== "" && concern !== "not_answered";

export function Concerns({ of: accesses }: { of: readonly Access[] }) {
  const alarms = new Map(accesses.filter(isAlarm).map((one) => [`${one.concern} ${one.hospital}`, one]));
  const hospitals = new Set([...alarms.values()].map((one) => one.hospital));
  return (
    <>
      {alarms.size > 0 && (
        <Notice tone="bad">
          {[...alarms].map(([key, one]) => one.concern && <p key={key}>{tell(one.concern, { hospital: hospitalName(one.hospital) })}</p>)}
          {[...hospitals].map((hospital) => (
            <HospitalContact key={hospital} hospital={hospital} />
          ))}
        </Notice>
      )}
      {accesses.some((one) => one.concern === "not_answered") && <p class="hint">{say("not_answered")}</p>}
    </>
  );
}

// One look at a chart is an access at each hospital.
export const whenAndWhere = ({ time, grant, hospital }: Access) =>
  [formatTime(time), grant && say("stored_at", { hospital: hospitalName(hospital) })].filter(Boolean).join(" · ");

// One access with consent.
export function AccessCard({ of: access }: { of: Access }) {
  return (
    <Card tone={isAlarm(access) ? "bad" : undefined} title={sentenceOf(access)}>
      <p class="quiet">
        {[doctorSpeciality(access.doctor), whenAndWhere(access), access.signed && say("signed")].filter(Boolean).join(" · ")}
      </p>
      {access.purpose && <p>{tell("for_purpose", { purpose: access.purpose })}</p>}
      <Concerns of={[access]} />
      {access.records.length > 0 && (
        <Details summary={say("which_records")}>
          <NamedRecords names={access.records} />
        </Details>
      )}
    </Card>
  );
}
