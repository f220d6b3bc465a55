// One emergency as one card: who read what and why, and the patient's verdict on it.
import { useState } from "preact/hooks";
import type { PatientEmergencyRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { doctorSpeciality, hospitalName } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Card, Details, Dialog, Form, Notice, TextField } from "../parts/index.ts";
import { isFinger } from "../words/locks.ts";
import { say, tell } from "../words/patient.ts";
import { Concerns, isAlarm, sentenceOf } from "./accesses.tsx";
import { AddEmergencyHospital, ContinuingNotice } from "./after_emergency.tsx";
import { BarNotice } from "./doctor_bar.tsx";
import { joinPages, withoutRepeated } from "./looks.ts";
import { type Access, call, type Dispute, useReport } from "./operations.ts";
import { NamedRecords } from "./record_list.tsx";
import { useEndOfRepresentation } from "./representative.tsx";

// Sums up an emergency as its furthest step. Records that were only asked for do not count as read.
export function wholeOf(accesses: readonly Access[]): Access {
  const rank = (one: Access) => (one.kind === "read" && one.in_log ? 4 : ["opened", "read", "read_excerpt"].indexOf(one.kind) + 1);
  const furthest = accesses.reduce((best, one) => (rank(one) >= rank(best) ? one : best));
  const steps = accesses.filter((one) => rank(one) === rank(furthest));
  return { ...furthest, records: [...new Set(steps.flatMap((one) => one.records))] };
}

function emergencyOf(row: PatientEmergencyRow, all: readonly Dispute[]) {
  const ids = row.accesses.flatMap((one) => one.htxu ?? []);
  const disputes = all.filter((one) => ids.includes(one.htxu));
  return {
    ...row,
    id: ids[0] ?? "",
    ids,
    disputes,
    whole: wholeOf(row.accesses),
    isWaiting: !row.is_seen || disputes.some((one) => one.is_reply_new),
  };
}
export type Emergency = ReturnType<typeof emergencyOf>;

export const recentAccesses = 250; // one look at 20,000 records makes about 80

// Returns every emergency, and the newest other accesses.
export function useHistory(newest = recentAccesses) {
  const live = useReport("accesses", { offline: true, newest });
  const { accesses = [], emergencies = [], disputes = [] } = live.report ?? {};
  const end = useEndOfRepresentation();
  const isShown = ({ time }: { time: number }) => !end || time < Date.parse(end);
  return {
    ...live,
    consented: joinPages(accesses.filter((one) => !one.htxu && isShown(one))),
    emergencies: emergencies.map((one) => emergencyOf(one, disputes)).filter((one) => one.accesses.every(isShown)),
  };
}

// Returns the key of the advice for a card or finger that a doctor has used since they were last changed.
export function useAdviceAfterUse() {
  const changed = useReport("status", { offline: true }).report?.locks_changed ?? 0;
  const used = useHistory().emergencies.flatMap(({ accesses }) => accesses.filter((one) => one.kind === "opened" && one.time > changed));
  if (used.length === 0) return undefined;
  if (used.every((one) => one.opened_by === "card")) return "card_was_used";
  return used.every((one) => one.opened_by && isFinger(one.opened_by)) ? "finger_was_used" : "story_after";
}

const reasons = ["reason_1", "reason_2", "reason_3", "reason_4", "reason_5", "reason_6", "reason_7", "reason_8", "reason_9"] as const;

export function EmergencyAccess({ of: emergency }: { of: Emergency }) {
  const { accesses, disputes, whole, isWaiting, htxu, continues, bar } = emergency;
  const [isReporting, setReporting] = useState(false);
  const answers = disputes.filter((one) => one.is_reply_new).map((one) => one.htxu);
  const markSeen = () => call("seen", { emergencies: emergency.ids, ...(answers.length > 0 && { answers }) });
  const report = async (words: string) => {
    await call("dispute", { htxu: htxu ?? "", words });
    await markSeen();
    setReporting(false);
  };
  const why = new Set(accesses.map((one) => say(reasons[one.reason - 1] ?? "reason_unknown")));
  const steps = joinPages([...accesses].reverse()).reverse();
  const canReport = htxu && disputes.length === 0;
  return (
    <Card
      tone={accesses.some(isAlarm) ? "bad" : isWaiting ? "warning" : undefined}
      title={sentenceOf(whole)}
      actions={
        (isWaiting || canReport) && (
          <>
            {isWaiting && <Button onPress={markSeen}>{say(canReport ? "was_right" : "mark_read")}</Button>}
            {canReport && (
              <Button kind="danger" onPress={() => setReporting(true)}>
                {say("report_it")}
              </Button>
            )}
          </>
        )
      }
    >
      <p class="quiet">{[doctorSpeciality(whole.doctor), formatTime(whole.time)].filter(Boolean).join(" · ")}</p>
      <p>{tell("because", { reason: [...why].join(" · ") })}</p>
      {whole.kind === "opened" && whole.opened_by && isFinger(whole.opened_by) && <p class="hint">{say("finger_may_differ")}</p>}
      {accesses.map(
        ({ excerpt_of: owner, hospital }) =>
          owner && <p class="hint">{tell("read_excerpt_why", { owner: hospitalName(owner), holder: hospitalName(hospital) })}</p>,
      )}
      <Concerns of={withoutRepeated(accesses)} />
      <Details summary={say("what_happened")}>
        <ol class="history">
          {steps.map((one) => (
            <li>
              {sentenceOf(one)}
              <span class="hint">
                {formatTime(one.time)}
                {one.signed && ` · ${say("signed")}`}
              </span>
            </li>
          ))}
        </ol>
        {whole.records.length > 0 && <NamedRecords names={whole.records} />}
      </Details>
      <AddEmergencyHospital hospital={emergency.hospital_to_add} />
      {bar && <BarNotice of={bar} />}
      {continues && disputes.length > 0 && <ContinuingNotice of={continues} />}
      {disputes.map((one) => (
        <DisputeView key={one.dispute} of={one} />
      ))}
      {isReporting && <ReportDialog onClose={() => setReporting(false)} onSend={report} />}
    </Card>
  );
}

// An answer is the hospital's view, and settles nothing, so it is not drawn as a success.
function DisputeView({ of: { reply, words, hospital: id, is_reply_new: isNew } }: { of: Dispute }) {
  const hospital = hospitalName(id);
  return (
    <>
      <blockquote>{tell("you_said", { words })}</blockquote>
      {reply === null ? (
        <Notice>{tell("no_reply", { hospital })}</Notice>
      ) : (
        <>
          {isNew && <span class="tag">{say("new_answer")}</span>}
          <blockquote>{tell("hospital_said", { hospital, words: reply })}</blockquote>
          <p class="hint">{say("not_satisfied")}</p>
          <HospitalContact hospital={id} />
        </>
      )}
    </>
  );
}

interface ReportInput {
  onClose: () => void;
  onSend: (words: string) => Promise<void>;
}

function ReportDialog({ onClose, onSend }: ReportInput) {
  const [words, setWords] = useState("");
  return (
    <Dialog title={say("dispute_title")} onClose={onClose}>
      <p>{say("dispute_why")}</p>
      <Notice>{say("report_bars")}</Notice>
      <Form send={say("send_dispute")} onSend={() => onSend(words)}>
        <TextField label={say("your_words")} value={words} onValue={setWords} rows={4} mostBytes={4096} required />
      </Form>
    </Dialog>
  );
}
