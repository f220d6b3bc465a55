// The first screen: who asks now, what she should do, and who read what.
import { useEffect, useState } from "preact/hooks";
import { formatClock, formatTime } from "../format.ts";
import { loggedName, doctorSpeciality, hospitalName } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Card, Dialog, Empty, Form, List, Loading, Messages, Notice, Page, TextField, Troubles } from "../parts/index.ts";
import { addressOf, useKept } from "../route.ts";
import { isFinger, lockName } from "../words/locks.ts";
import { say, tell } from "../words/patient.ts";
import { type Access, call, type Dispute, type DoctorsRequest, isSafe, useHeadings, useReport } from "./operations.ts";

const few = 15;

export function AccessesPage() {
  const [newest, setNewest] = useKept("newest", few);
  const { report, again, ...rest } = useReport("accesses", { offline: true, newest });
  const disputes = new Map(report?.disputes.map((one) => [one.htxu, one]));
  return (
    <Page title={say("accesses_title")} lead={say("accesses_lead")}>
      <Requests />
      <ToDo />
      <Completeness onAsked={again} />
      <Troubles of={{ error: rest.error }} />
      {!report && !rest.error && <Loading />}
      {report?.accesses.length === 0 && (
        <Empty title={say("nobody_read")}>
          <p>{say("nobody_read_why")}</p>
        </Empty>
      )}
      {report && (
        <List
          of={report.accesses}
          keyOf={(one) => `${one.time} ${one.hospital} ${one.htxu ?? one.grant} ${one.kind}`}
          each={(one) => <AccessCard of={one} dispute={one.htxu ? disputes.get(one.htxu) : undefined} onChange={again} />}
          step={few}
          onMore={report.accesses.length >= newest ? () => setNewest(newest * 5) : undefined}
        />
      )}
    </Page>
  );
}

function Requests() {
  const { report } = useReport("requests", { offline: true });
  return (
    <>
      {report?.requests.map((request) => (
        <RequestCard key={request.question} of={request} />
      ))}
      {report?.agreeing.map((doctor) => (
        <Notice key={doctor}>{tell("agreeing", { doctor: loggedName(doctor) })}</Notice>
      ))}
    </>
  );
}

function ToDo() {
  const { report: status } = useReport("status", { offline: true });
  if (!status?.warnings.length) return null;
  return (
    <Notice tone="warning" title={say("to_do")}>
      <Messages of={status.warnings} />
      <a class="button" href={addressOf(isSafe(status) ? "emergency" : "safety")}>
        {say("look_after")}
      </a>
    </Notice>
  );
}

type Asked = { at: number; isComplete: boolean; troubles: string[] };

let last: Asked | undefined; // the hospitals are asked once each time that the pages are opened

// Asks all hospitals, and says who did not answer: an entry may be missing below.
function Completeness({ onAsked }: { onAsked: () => Promise<void> }) {
  const [asked, setAsked] = useState(last);
  const ask = async () => {
    setAsked(undefined);
    const answer = await call("accesses", { newest: 1 }).then(
      ({ report, troubles }) => ({ at: Date.now(), isComplete: report.complete, troubles }),
      (error: Error) => ({ at: Date.now(), isComplete: false, troubles: [error.message] }),
    );
    last = answer;
    setAsked(answer);
    await onAsked();
  };
  useEffect(() => {
    if (!last) void ask();
  }, []);
  if (!asked)
    return (
      <p class="loading" role="status">
        {say("looking")}
      </p>
    );
  if (asked.isComplete)
    return (
      <p class="quiet" role="status">
        {say("all_asked", { time: formatClock(asked.at) })}
      </p>
    );
  return (
    <Notice tone="warning" title={say("not_all_asked")}>
      <Messages of={asked.troubles} />
      <Button onPress={ask}>{say("ask_again")}</Button>
    </Notice>
  );
}

// A doctor who waits for her word, and the way to answer.
export function RequestCard({ of: request }: { of: DoctorsRequest }) {
  return (
    <Card
      tone="good"
      title={tell("asks_now", { doctor: loggedName(request.doctor), hospital: hospitalName(request.works_at) })}
      actions={
        <a class="button main" href={addressOf("sharing", "answer", request.question)}>
          {say("answer")}
        </a>
      }
    >
      <p>{tell("for_purpose", { purpose: request.purpose })}</p>
      {request.passed_by && <p>{tell("request_passed_by", { doctor: loggedName(request.passed_by) })}</p>}
      {request.words && (
        <blockquote dir="auto" class="cut">
          {request.words}
        </blockquote>
      )}
    </Card>
  );
}

const reasons = {
  1: "reason_1",
  2: "reason_2",
  3: "reason_3",
  4: "reason_4",
  5: "reason_5",
  6: "reason_6",
  7: "reason_7",
  8: "reason_8",
  9: "reason_9",
} as const;

function sentenceOf(access: Access) {
  const who = { doctor: loggedName(access.doctor), hospital: hospitalName(access.doctor_of) };
  const n = access.records.length;
  if (access.kind === "consented") return tell("read_consented", { ...who, n });
  if (access.kind === "looked_up") return tell("looked_up", who);
  if (access.kind === "opened") return tell("opened", { ...who, lock: lockName(access.opened_by ?? "scan") });
  return tell(access.in_log ? "read_emergency" : "asked_emergency", { ...who, n });
}

function whyOf(access: Access) {
  if (access.kind === "consented") return tell("with_consent", { purpose: access.purpose });
  const reason = reasons[access.reason as keyof typeof reasons] ?? "reason_unknown";
  return tell("because", { reason: say(reason) });
}

// A hospital that has not answered may still do so; everything else is a fault of somebody.
const isAlarm = (concern: Access["concern"]) => concern !== "" && concern !== "not_answered";

interface AccessInput {
  of: Access;
  dispute?: Dispute;
  onChange: () => void;
}

// One reading: who, what, when, why, and what is wrong with it.
export function AccessCard({ of: access, dispute, onChange }: AccessInput) {
  const [isDisputing, setDisputing] = useState(false);
  const canDispute = access.htxu && !access.disputed;
  const speciality = doctorSpeciality(access.doctor);
  return (
    <Card
      tone={isAlarm(access.concern) ? "bad" : access.kind === "consented" ? undefined : "warning"}
      title={sentenceOf(access)}
      actions={canDispute && <Button onPress={() => setDisputing(true)}>{say("not_right")}</Button>}
    >
      <p class="quiet">
        {speciality && <><bdi>{speciality}</bdi> · </>}
        {formatTime(access.time)} · {whyOf(access)}
        {access.signed && <> · {say("signed")}</>}
      </p>
      {access.opened_by && isFinger(access.opened_by) && <p class="hint">{say("finger_may_differ")}</p>}
      {access.concern && (
        <Notice tone={isAlarm(access.concern) ? "bad" : "info"}>
          <p>{tell(access.concern, { hospital: hospitalName(access.hospital) })}</p>
          {isAlarm(access.concern) && <HospitalContact hospital={access.hospital} />}
        </Notice>
      )}
      {access.records.length > 0 && <Titles of={access} />}
      {dispute && <DisputeView of={dispute} />}
      {isDisputing && <DisputeDialog htxu={access.htxu!} onClose={() => setDisputing(false)} onSent={onChange} />}
    </Card>
  );
}

function Titles({ of: access }: { of: Access }) {
  const headingOf = useHeadings();
  const records = access.records.map((name, i) => ({ name, title: access.titles[i] ?? "" }));
  return (
    <div class="titles">
      <List
        of={records}
        keyOf={(record) => record.name}
        name={`${access.time} ${access.htxu ?? access.grant}`}
        step={5}
        each={({ name, title }) =>
          title ? (
            <a href={addressOf("records", name)} dir="auto">
              {headingOf(name) ?? title}
            </a>
          ) : (
            say("record_gone")
          )
        }
      />
    </div>
  );
}

function DisputeView({ of: dispute }: { of: Dispute }) {
  const { reply, words } = dispute;
  const hospital = hospitalName(dispute.hospital);
  return (
    <Notice tone={reply === null ? "info" : "good"}>
      <p>{tell("you_said", { words })}</p>
      <p>{reply === null ? tell("no_reply", { hospital }) : tell("hospital_said", { hospital, words: reply })}</p>
    </Notice>
  );
}

function DisputeDialog({ htxu, onClose, onSent }: { htxu: string; onClose: () => void; onSent: () => void }) {
  const [words, setWords] = useState("");
  const send = async () => {
    await call("dispute", { htxu, words });
    onClose();
    onSent();
  };
  return (
    <Dialog title={say("dispute_title")} onClose={onClose}>
      <p>{say("dispute_why")}</p>
      <Form send={say("send_dispute")} onSend={send}>
        <TextField label={say("your_words")} value={words} onValue={setWords} rows={4} mostBytes={4096} required />
      </Form>
    </Dialog>
  );
}
