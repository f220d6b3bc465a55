// Records who acts for a patient, and ends that.
import { useState } from "preact/hooks";
import type { HospitalPatientRow, RepresentativeName } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { ManagedBy } from "../parts/given_by.tsx";
import { Button, Card, Choice, Dialog, Notice, Select, TextField, Tick } from "../parts/index.ts";
import { say } from "../words/desk.ts";
import { say as sayRelationship } from "../words/representative.ts";
import { useMay } from "./account.ts";
import { call } from "./operations.ts";
import { ChangeForm } from "./order_status.tsx";

export interface Appointment {
  representative: string;
  relationship: RepresentativeName["relationship"];
  until?: string;
  majority?: number;
}

const relationships = ["parent", "guardian", "carer", "spouse", "relative", "other"] as const;
const blank: Appointment = { representative: "", relationship: "parent" };
const latestMajority = 25;

function AppointmentFields({ born, value, onValue }: { born: string; value: Appointment; onValue: (value: Appointment) => void }) {
  const set = (change: Partial<Appointment>) => onValue({ ...value, ...change });
  const isYoung = new Date().getFullYear() - Number.parseInt(born, 10) <= latestMajority;
  return (
    <>
      <TextField
        label={say("representative_name")}
        hint={say("representative_hint")}
        required
        mostBytes={128}
        value={value.representative}
        onValue={(representative) => set({ representative })}
      />
      <Select
        label={say("relationship")}
        value={value.relationship}
        options={relationships.map((one) => ({ value: one, label: sayRelationship(one) }))}
        onValue={(relationship) => set({ relationship })}
      />
      <TextField
        label={say("acts_until")}
        hint={say("acts_until_hint")}
        type="date"
        required={false}
        value={value.until ?? ""}
        onValue={(until) => set({ until: until || undefined })}
      />
      {(isYoung || value.majority) && (
        <TextField
          label={say("majority")}
          hint={say("majority_hint")}
          type="number"
          min={12}
          max={latestMajority}
          required={false}
          value={String(value.majority ?? "")}
          onValue={(age) => set({ majority: age ? Number(age) : undefined })}
        />
      )}
    </>
  );
}

interface OptionalInput {
  label: string;
  born: string;
  value?: Appointment;
  onValue: (value?: Appointment) => void;
}

// The part of an invitation's form that names a representative.
export function OptionalAppointment({ label, born, value, onValue }: OptionalInput) {
  return (
    <>
      <Tick label={label} isTicked={!!value} onTick={(isTicked) => onValue(isTicked ? blank : undefined)} />
      {value && <AppointmentFields born={born} value={value} onValue={onValue} />}
    </>
  );
}

export function RepresentativeCard({ of }: { of: HospitalPatientRow }) {
  const mayChange = useMay("represent");
  const [dialog, setDialog] = useState<"record" | "end">();
  const close = () => setDialog(undefined);
  const hasEnded = !!of.representative?.ended;
  const actions = (
    <>
      <Button onPress={() => setDialog("record")}>{say(of.representative ? "change_representative" : "record_representative")}</Button>
      {of.representative && <Button onPress={() => setDialog("end")}>{say(hasEnded ? "withdraw_entry" : "end_representation")}</Button>}
    </>
  );
  return (
    <Card title={say("representative")} actions={mayChange && actions}>
      {of.representative ? <ManagedBy of={of.representative} /> : <p>{say("no_representative")}</p>}
      {hasEnded && <p>{say("nobody_has_access")}</p>}
      {dialog === "record" && <RecordDialog of={of} close={close} />}
      {dialog === "end" && <EndDialog patient={of.patient} hasEnded={hasEnded} close={close} />}
    </Card>
  );
}

// Returns the present entry as the form has it, so that correcting a name does not move the end.
function presentAppointment({ representative: present, born = "" }: HospitalPatientRow): Appointment {
  if (!present) return blank;
  const who = { representative: present.name, relationship: present.relationship };
  if (present.ended || !present.until) return who;
  if (!present.at_majority) return { ...who, until: present.until };
  return { ...who, majority: Number.parseInt(present.until, 10) - Number.parseInt(born, 10) || undefined };
}

function RecordDialog({ of, close }: { of: HospitalPatientRow; close: () => void }) {
  const draft = useDraft(`represent ${of.patient}`);
  const [appointment, setAppointment] = draft.field("appointment", presentAppointment(of));
  return (
    <Dialog title={say("record_representative")} onClose={close}>
      <ChangeForm send={say("save")} draft={draft} onSend={() => call("represent", { patient: of.patient, ...appointment })} onDone={close}>
        <Notice>{say("record_representative_why")}</Notice>
        <AppointmentFields born={of.born ?? ""} value={appointment} onValue={setAppointment} />
      </ChangeForm>
    </Dialog>
  );
}

function EndDialog({ patient, hasEnded, close }: { patient: string; hasEnded: boolean; close: () => void }) {
  const [how, setHow] = useState<"end" | "withdraw">(hasEnded ? "withdraw" : "end");
  const action = say(how === "end" ? "end_representation" : "withdraw_entry");
  return (
    <Dialog title={action} onClose={close}>
      <ChangeForm send={action} kind="danger" onSend={() => call("represent", { patient, [how]: true })} onDone={close}>
        {!hasEnded && (
          <Choice
            label={say("reason")}
            value={how}
            options={[
              { value: "end", label: say("no_longer_acts") },
              { value: "withdraw", label: say("recorded_by_mistake") },
            ]}
            onValue={setHow}
          />
        )}
        <Notice tone="warning">{say(how === "end" ? "end_representation_why" : "withdraw_why")}</Notice>
      </ChangeForm>
    </Dialog>
  );
}
