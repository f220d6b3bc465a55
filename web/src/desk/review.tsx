// One emergency in full, with its earlier reviews and the form for the next.
import type { HospitalEmergencyRow, ReviewedRequestRow } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatList, formatTime } from "../format.ts";
import { Button, Choice, Dialog, Facts, Form, Notice, TextField } from "../parts/index.ts";
import { say, tell } from "../words/audit.ts";
import { say as sayDesk } from "../words/desk.ts";
import { useAccount } from "./account.ts";
import { DoctorCell, PatientCell, RecordsCell } from "./cells.tsx";
import { call } from "./operations.ts";
import { nameIn, type People } from "./people.ts";

export function PatientsOf({ emergency, people }: { emergency: HospitalEmergencyRow; people: People }) {
  const { patients, requests } = emergency;
  if (patients.length === 0)
    return <span class="quiet">{say(requests.every((one) => one.here) ? "nobody_found" : "patient_unknown")}</span>;
  return (
    <>
      {patients.map((one) => (
        <PatientCell key={one} patient={one} people={people} />
      ))}
      {requests.every((one) => !one.here || one.kind === "looked_up") && <span class="hint">{say("only_found")}</span>}
    </>
  );
}

function whatHappened(request: ReviewedRequestRow, people: People) {
  if (!request.here) return request.kind === "read" ? say("read_elsewhere", { n: request.records_elsewhere }) : say("opened_elsewhere");
  if (request.kind !== "looked_up") return say(request.kind);
  return tell("search_found", { names: formatList(request.patients.map((one) => nameIn(people, one))) || say("nobody_found") });
}

interface ReviewInput {
  of: HospitalEmergencyRow;
  now?: HospitalEmergencyRow;
  onNewer: (now: HospitalEmergencyRow) => void;
  people: People;
  close: () => void;
}

export function Review({ of, now = of, onNewer, people, close }: ReviewInput) {
  const reviewed = of.reviews.at(-1)?.time ?? Infinity;
  return (
    <Dialog title={say("review_title")} onClose={close}>
      <Facts
        of={[
          [sayDesk("doctor"), <DoctorCell of={of} />],
          [sayDesk("patient"), <PatientsOf emergency={of} people={people} />],
          [sayDesk("reason"), formatList(of.reasons)],
          [say("case_number"), formatList(now.case_numbers)],
        ]}
      />
      <ol class="events">
        {of.requests.map((one) => (
          <li key={one.htxu}>
            <span class="hint">
              {formatTime(one.time)} {one.time > reviewed && <strong>{say("new_since")}</strong>}
            </span>
            <strong>{whatHappened(one, people)}</strong>
            <RecordsCell of={one.records} most={8} />
          </li>
        ))}
      </ol>
      {of.requests.some((one) => !one.here) && <p class="hint">{say("grouped_by_time")}</p>}
      {of.reviews.map((one) => (
        <div key={one.time}>
          {tell("reviewed", { verdict: say(one.justified ? "justified" : "investigate"), name: one.reviewer, time: formatTime(one.time) })}
          {one.note && <blockquote dir="auto">{one.note}</blockquote>}
        </div>
      ))}
      {now.disputed && <p>{say("disputed_why")}</p>}
      {now.requests.length !== of.requests.length && (
        <Notice tone="warning">
          <Button onPress={() => onNewer(now)}>{say("show_newer")}</Button>
        </Notice>
      )}
      <ReviewForm of={of} close={close} />
    </Dialog>
  );
}

function ReviewForm({ of, close }: { of: HospitalEmergencyRow; close: () => void }) {
  const { person, role } = useAccount() ?? {};
  const mayJustify = role !== "unassigned";
  const draft = useDraft(`review ${of.emergency}`);
  const [verdict, setVerdict] = draft.field<"" | "justified" | "investigate">("verdict", "");
  const [note, setNote] = draft.field("note", "");
  const [name, setName] = draft.field("name", "");
  const send = async () => {
    if (!verdict) throw new Error(say("choose_verdict"));
    await call("review", { emergency: of.emergency, requests: of.requests.length, verdict, note, reviewer: person ? undefined : name });
    close();
  };
  const verdicts = (["justified", "investigate"] as const).slice(mayJustify ? 0 : 1).map((one) => ({ value: one, label: say(one) }));
  return (
    <Form send={say("save_review")} draft={draft} onSend={send}>
      <Choice
        label={say("verdict")}
        hint={!mayJustify && say("officers_justify")}
        value={verdict}
        options={verdicts}
        onValue={setVerdict}
      />
      <TextField label={say("note")} rows={2} required={false} mostBytes={1024} value={note} onValue={setNote} />
      {person ? (
        <p class="hint">{tell("saved_as", { name: person })}</p>
      ) : (
        <TextField label={say("your_name")} autocomplete="name" required mostBytes={256} value={name} onValue={setName} />
      )}
    </Form>
  );
}
