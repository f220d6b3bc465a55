// One reading: who, what, when, why, and what is wrong with it.
import { useState } from "preact/hooks";
import { formatTime } from "../format.ts";
import { Button, Card, Dialog, Form, List, Notice, TextField } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say, tell } from "../words/patient.ts";
import { type Access, call, type Concern, datedTitle, type Dispute } from "./operations.ts";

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
  const who = { doctor: access.doctor, hospital: access.doctor_of };
  const n = access.records.length;
  if (access.kind === "consented") return tell("read_consented", { ...who, n });
  if (access.kind === "opened") return tell("opened", who);
  return tell(access.in_log ? "read_emergency" : "asked_emergency", { ...who, n });
}

function whyOf(access: Access) {
  if (access.kind === "consented") return tell("with_consent", { purpose: access.purpose });
  const reason = reasons[access.reason as keyof typeof reasons] ?? "reason_unknown";
  return tell("because", { reason: say(reason) });
}

// A hospital that has not answered may still do so; everything else is a fault of somebody.
const isAlarm = (concern: Concern | "") => concern !== "" && concern !== "not_answered";

interface Input {
  of: Access;
  dispute?: Dispute;
  onChange: () => void;
}

export function AccessCard({ of: access, dispute, onChange }: Input) {
  const [isDisputing, setDisputing] = useState(false);
  const canDispute = access.htxu && !access.disputed;
  return (
    <Card
      tone={isAlarm(access.concern) ? "bad" : access.kind === "consented" ? undefined : "warning"}
      title={sentenceOf(access)}
      actions={canDispute && <Button onPress={() => setDisputing(true)}>{say("not_right")}</Button>}
    >
      <p class="quiet">
        {formatTime(access.time)} · {whyOf(access)}
        {access.signed && <> · {say("signed")}</>}
      </p>
      {access.concern && (
        <Notice tone={isAlarm(access.concern) ? "bad" : "info"}>{tell(access.concern, { hospital: access.hospital })}</Notice>
      )}
      {access.records.length > 0 && <Titles of={access} />}
      {dispute && <DisputeView of={dispute} />}
      {isDisputing && <DisputeDialog htxu={access.htxu!} onClose={() => setDisputing(false)} onSent={onChange} />}
    </Card>
  );
}

function Titles({ of: access }: { of: Access }) {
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
              {datedTitle(title)}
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
  const { hospital, reply, words } = dispute;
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
