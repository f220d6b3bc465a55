// Makes invitations: one kind of code for a new or a registered patient, and one for a doctor.
import { useState } from "preact/hooks";
import type { DirectoryOutput, MadeInvitation as Invitation, NamesakeRow } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { plainName } from "../doctor/identity.ts";
import { formatDay, formatTime } from "../format.ts";
import { directory, doctorName, listedDoctor, plainId } from "../names.ts";
import { ManagedBy } from "../parts/given_by.tsx";
import { Button, Card, Details, Dialog, Facts, Form, Guard, List, Notice, Page, TextField, Tick } from "../parts/index.ts";
import { Qr } from "../parts/qr.tsx";
import { useSettled } from "../parts/search_field.tsx";
import { addressOf, go } from "../route.ts";
import { save } from "../save.ts";
import { say, tell } from "../words/desk.ts";
import { call } from "./operations.ts";
import { useMeant } from "./patient_search.ts";
import { nameAndBirth, nameIn, type People, usePeople } from "./people.ts";
import { type DoctorProfile, DoctorProfileFields } from "./profiles.tsx";
import { useNumberFields } from "./record_numbers.tsx";
import { type Appointment, OptionalAppointment } from "./representative.tsx";
import { OrderStatus } from "./order_status.tsx";
import { OwnPhoneTick } from "./unconfirmed.tsx";

export function InvitePatient() {
  const [made, setMade] = useState<{ invitation: Invitation; name: string }>();
  if (made) return <HandOver of={made.invitation} name={made.name} next={() => setMade(undefined)} />;
  return <PatientForm onMade={(invitation, name) => setMade({ invitation, name })} />;
}

// The name searches the register while it is typed.
function PatientForm({ onMade }: { onMade: (invitation: Invitation, name: string) => void }) {
  const people = usePeople();
  const draft = useDraft("invite-patient");
  const [name, setName] = draft.field("name", "");
  const [born, setBorn] = draft.field("born", "");
  const [appointment, setAppointment] = draft.field<Appointment | undefined>("appointment", undefined);
  const { fields: numberFields, number } = useNumberFields(draft);
  const [namesakes, setNamesakes] = useState<NamesakeRow[]>([]);
  const meant = useMeant(useSettled(name));
  const registered = (meant.found ?? []).filter((one) => !one.replaced_by);
  const person = { "known-as": name.trim(), born: born || undefined };
  const invite = (yes?: true) =>
    draft.send(async () => onMade((await call("invite", { role: "patient", ...person, number, ...appointment, yes })).report, name));
  const check = async () => {
    const found = (await call("namesakes", person)).report.namesakes;
    return found.length > 0 ? setNamesakes(found) : invite();
  };
  return (
    <Page title={say("invite_patient")} up={["patients"]} lead={say("invite_patient_why")}>
      <Form send={say("make_invitation")} onSend={check}>
        <TextField label={say("her_name")} hint={say("her_name_hint")} required mostBytes={256} value={name} onValue={setName} />
        <TextField label={say("born")} type="date" required={!!appointment || !!number} value={born} onValue={setBorn} />
        {numberFields}
        {registered.length > 0 && (
          <Card title={say("pick_registered")}>
            <RegisteredPatients of={registered} people={people} onPick={draft.discard} />
            {meant.hasMore && <p class="quiet">{say("more_match")}</p>}
          </Card>
        )}
        <OptionalAppointment label={say("has_representative")} born={born} value={appointment} onValue={setAppointment} />
        {!appointment && <OwnPhoneTick born={born} />}
      </Form>
      {draft.note}
      {namesakes.length > 0 && (
        <Dialog title={say("namesake")} onClose={() => setNamesakes([])}>
          <Notice tone="warning">{say("namesake_why")}</Notice>
          <RegisteredPatients of={namesakes} people={people} onPick={draft.discard} />
          <div class="actions">
            <Button onPress={() => invite(true)}>{say("invite_anyway")}</Button>
          </div>
        </Dialog>
      )}
    </Page>
  );
}

function RegisteredPatients({ of, people, onPick }: { of: readonly { patient: string }[]; people: People; onPick: () => void }) {
  const row = ({ patient }: { patient: string }) => (
    <a class="row" href={addressOf("patients", "invite", patient)} onClick={onPick}>
      <strong dir="auto">{nameAndBirth(people, patient)}</strong>
      <span class="quiet">{say("count", { n: people.get(patient)?.records ?? 0 })}</span>
    </a>
  );
  return <List of={of} step={5} keyOf={(one) => one.patient} each={row} />;
}

export function InviteRegistered({ patient }: { patient: string }) {
  const people = usePeople();
  const name = nameIn(people, patient);
  const { born = "", representative } = people.get(patient) ?? {};
  const acting = representative?.ended ? undefined : representative;
  const draft = useDraft(`invite ${patient}`);
  const [appointment, setAppointment] = draft.field<Appointment | undefined>("appointment", undefined);
  const { fields: numberFields, number } = useNumberFields(draft);
  const [reason, setReason] = draft.field("reason", "");
  const [isSeen, setSeen] = useState(false);
  const [invitation, setInvitation] = useState<Invitation>();
  const invite = async () => {
    if (!isSeen) throw new Error(say("see_her_first"));
    setInvitation({ representative: acting, ...(await call("invite", { role: "patient", patient, reason, number, ...appointment })).report });
  };
  if (invitation) return <HandOver of={invitation} name={name} next={() => go("patients", "invite")} />;
  return (
    <Page title={say("readmit_of", { name })} up={["patients", patient]} lead={say("readmit_why")}>
      <Form send={say("make_invitation")} draft={draft} onSend={invite}>
        <Facts of={[[say("born"), born && formatDay(born)]]} />
        {representative && <ManagedBy of={representative} />}
        {acting && <p>{say("representation_stays")}</p>}
        {representative?.ended && <Notice tone="warning">{say("not_to_former")}</Notice>}
        <OptionalAppointment label={say(acting ? "has_new_representative" : "has_representative")} born={born} value={appointment} onValue={setAppointment} />
        {!appointment && !acting && <OwnPhoneTick born={born} patient={patient} />}
        {numberFields}
        <TextField label={say("proof")} hint={say("proof_hint")} required mostBytes={256} value={reason} onValue={setReason} />
        <Tick label={tell("she_is_here", { name: appointment?.representative || acting?.name || name })} isTicked={isSeen} onTick={setSeen} />
      </Form>
    </Page>
  );
}

export function InviteDoctor() {
  const [invitation, setInvitation] = useState<Invitation>();
  const draft = useDraft("invite-doctor");
  const [typed, setTyped] = draft.field("typed", "");
  const plain = doctorsName(typed);
  const name = signInName(plain, directory);
  const isAlike = (doctor: string) => doctorsName(listedDoctor(doctor)?.name.en ?? "").replace(/^dr\W+/, "") === plain.replace(/^dr\W+/, "");
  const namesake = name && directory.doctors.find((one) => one.hospital === directory.identity && isAlike(one.doctor));
  const [edited, setEdited] = draft.field<DoctorProfile | undefined>("edited", undefined);
  const profile = { "full-name": typed === plain ? "" : typed, ...edited };
  // Choosing a profession first must not stop the full name from following what is typed.
  const edit = (next: DoctorProfile) => setEdited(next.profession === profile.profession ? next : { ...edited, profession: next.profession });
  const invite = async () => {
    if (!name) throw new Error(say("letters_wanted"));
    setInvitation((await call("invite", { role: "doctor", name, ...profile })).report);
  };
  if (invitation)
    return <HandOver of={invitation} name={doctorName(invitation.identity)} next={() => setInvitation(undefined)} />;
  return (
    <Page title={say("invite_doctor")} up={["doctors"]} lead={say("invite_doctor_why")}>
      <Form send={say("make_invitation")} draft={draft} onSend={invite}>
        <TextField label={say("his_name")} hint={say("his_name_hint")} required value={typed} onValue={setTyped} />
        {name && name !== typed && <p>{tell("will_be_called", { name: <strong>{name}</strong> })}</p>}
        {namesake && <Notice tone="warning">{tell("doctor_exists", { name: doctorName(namesake.doctor) })}</Notice>}
        <DoctorProfileFields value={profile} onValue={edit} />
      </Form>
    </Page>
  );
}

interface HandOverInput {
  of: Invitation;
  name: string;
  next: () => void;
}

// An invitation is one thing to hand over, as a picture to scan, a file or a text.
export function HandOver({ of, name, next }: HandOverInput) {
  const role = of.identity.startsWith("patient:") ? "patient" : "doctor";
  const [isCopied, setCopied] = useState(false);
  const text = of.invitation ?? "";
  const file = `${plainName(of.identity)}.invitation`;
  const copy = async () => {
    await navigator.clipboard.writeText(of.link ?? text);
    setCopied(true);
  };
  if (of.order?.kind === "doctor") {
    return (
      <Page title={say("invite_doctor")} lead={of.order.sentence} up={["doctors"]}>
        <OrderStatus of={of.order} />
      </Page>
    );
  }
  return (
    <Page
      title={say("invitation_for", { name })}
      lead={say("works_once", { time: formatTime(of.expires), name: of.representative?.name ?? name })}
    >
      {of.order && <p>{of.order.sentence}</p>}
      {of.order && <OrderStatus of={of.order} />}
      <div class="invitation">
        <Guard instead={<Notice>{say("no_qr")}</Notice>}>
          <Qr text={of.link ?? text} label={say("invitation_qr", { name })} />
        </Guard>
        <div>
          {of.link && <p>{say("opens_on_phone")}</p>}
          {role === "patient" && <p>{say("has_app_already")}</p>}
          <ManagedBy of={of.representative} />
          {role === "doctor" && <p>{say("opens_in_house")}</p>}
          <div class="actions">
            <Button kind="main" icon="print" onPress={() => print()}>
              {say("print")}
            </Button>
            <Button icon="download" onPress={() => save(new Blob([text], { type: "text/plain" }), file)}>
              {say("save_file")}
            </Button>
            <Button onPress={copy}>{say(isCopied ? "copied" : "copy")}</Button>
          </div>
          <Details summary={say("on_a_computer")}>
            <p>{tell("how_to_use", { command: <code>{`caduceus ${role} serve --dir my-records`}</code> })}</p>
          </Details>
        </div>
      </div>
      <div class="actions">
        <Button onPress={next}>{say("another_invitation")}</Button>
      </div>
    </Page>
  );
}

// Returns the name that a doctor can have in the consortium: small letters, digits, dots and dashes. Empty: nothing of
// what was typed can be in one.
export function doctorsName(typed: string): string {
  const plain = typed.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return plain
    .replace(/[^a-z0-9.]+/g, "-")
    .slice(0, 64)
    .replace(/^[-.]+|[-.]+$/g, "");
}

// All hospitals share the sign-in names, so a name that another hospital has given out gets this hospital's id after it.
export function signInName(name: string, { identity, doctors }: DirectoryOutput): string {
  return doctors.some((one) => plainId(one.doctor) === name && one.hospital !== identity) ? `${name}.${plainId(identity)}` : name;
}
