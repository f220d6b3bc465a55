// Lets people in: a patient or a doctor by an invitation, and a patient again who lost everything.
import { useState } from "preact/hooks";
import type { MadeInvitation as Invitation, NamesakeRow } from "../api_types.ts";
import { cardInFile, cardInText, plainName, type ShownCard } from "../doctor/identity.ts";
import { formatTime } from "../format.ts";
import { directory, doctorName, listedDoctor } from "../names.ts";
import { Button, Choice, Details, Dialog, FileField, Form, Guard, Icon, List, Notice, Page, Qr, TextField, Tick } from "../parts/index.ts";
import { ScanButton } from "../parts/scan_button.tsx";
import { addressOf, useKept } from "../route.ts";
import { save } from "../save.ts";
import { say, tell } from "../words/desk.ts";
import { PatientCell } from "./cells.tsx";
import { call } from "./operations.ts";
import { nameAndBirth, nameIn, usePeople, whoIsMeant } from "./people.ts";
import { type DoctorProfile, DoctorProfileFields } from "./profiles.tsx";

export function InvitePatient() {
  const [invitation, setInvitation] = useState<Invitation>();
  const [name, setName] = useState("");
  const [born, setBorn] = useState("");
  const [namesakes, setNamesakes] = useState<NamesakeRow[]>([]);
  const invite = async () => {
    const { report } = await call("invite", { role: "patient", "known-as": name.trim(), born: born || undefined });
    setNamesakes([]);
    setInvitation(report);
  };
  const check = async () => {
    const found = born ? (await call("namesakes", { "known-as": name.trim(), born })).report.namesakes : [];
    return found.length > 0 ? setNamesakes(found) : invite();
  };
  if (invitation) return <HandOver of={invitation} name={name} role="patient" next={() => setInvitation(undefined)} />;
  return (
    <Page title={say("invite_patient")} up={["patients"]} lead={say("invite_patient_why")}>
      <Form send={say("make_invitation")} onSend={check}>
        <TextField label={say("her_name")} hint={say("her_name_hint")} required mostBytes={256} value={name} onValue={setName} />
        <TextField label={say("born")} type="date" required={false} value={born} onValue={setBorn} />
      </Form>
      {namesakes.length > 0 && <Namesakes of={namesakes} invite={invite} close={() => setNamesakes([])} />}
    </Page>
  );
}

function Namesakes({ of, invite, close }: { of: readonly NamesakeRow[]; invite: () => Promise<void>; close: () => void }) {
  const people = usePeople();
  return (
    <Dialog title={say("namesake")} onClose={close}>
      <Notice tone="warning">{say("namesake_why")}</Notice>
      {of.map((one) => (
        <PatientCell key={one.patient} patient={one.patient} people={people} />
      ))}
      <div class="actions">
        <Button onPress={invite}>{say("invite_anyway")}</Button>
      </div>
    </Dialog>
  );
}

export function InviteDoctor() {
  const [invitation, setInvitation] = useState<Invitation>();
  const [typed, setTyped] = useState("");
  const name = doctorsName(typed);
  const isAlike = (doctor: string) => doctorsName(listedDoctor(doctor)?.name.en ?? "").replace(/^dr\W+/, "") === name.replace(/^dr\W+/, "");
  const namesake = name && directory.doctors.find((one) => one.hospital === directory.identity && isAlike(one.doctor));
  const [edited, setEdited] = useState<DoctorProfile>();
  const profile = edited ?? { "full-name": typed === name ? "" : typed };
  const invite = async () => {
    if (!name) throw new Error(say("letters_wanted"));
    setInvitation((await call("invite", { role: "doctor", name, ...profile })).report);
    setEdited(undefined);
  };
  if (invitation)
    return <HandOver of={invitation} name={doctorName(invitation.identity)} role="doctor" next={() => setInvitation(undefined)} />;
  return (
    <Page title={say("invite_doctor")} up={["doctors"]} lead={say("invite_doctor_why")}>
      <Form send={say("make_invitation")} onSend={invite}>
        <TextField label={say("his_name")} hint={say("his_name_hint")} required value={typed} onValue={setTyped} />
        {name && name !== typed && <p>{tell("will_be_called", { name: <strong>{name}</strong> })}</p>}
        {namesake && <Notice tone="warning">{tell("doctor_exists", { name: doctorName(namesake.doctor) })}</Notice>}
        <DoctorProfileFields value={profile} onValue={setEdited} />
      </Form>
    </Page>
  );
}

interface HandOverInput {
  of: Invitation;
  name: string;
  role: "patient" | "doctor";
  next: () => void;
}

// An invitation is one thing to hand over, as a picture to scan, a file or a text.
function HandOver({ of, name, role, next }: HandOverInput) {
  const [isCopied, setCopied] = useState(false);
  const text = of.invitation ?? "";
  const file = `${plainName(of.identity)}.invitation`;
  const copy = async () => {
    await navigator.clipboard.writeText(of.link ?? text);
    setCopied(true);
  };
  return (
    <Page title={say("invitation_for", { name })} lead={say("works_once", { time: formatTime(of.expires) })}>
      <div class="invitation">
        <Guard instead={<Notice>{say("no_qr")}</Notice>}>
          <Qr text={of.link ?? text} />
        </Guard>
        <div>
          {of.link && <p>{say("opens_on_phone")}</p>}
          <Details summary={say("on_a_computer")}>
            <p>{tell("how_to_use", { command: <code>{`caduceus ${role} serve --dir my-records`}</code> })}</p>
          </Details>
          {role === "doctor" && <p>{say("opens_in_house")}</p>}
          <div class="actions">
            <Button kind="main" icon="download" onPress={() => save(new Blob([text], { type: "text/plain" }), file)}>
              {say("save_file")}
            </Button>
            <Button onPress={copy}>{say(isCopied ? "copied" : "copy")}</Button>
            <button type="button" onClick={() => print()}>
              <Icon name="print" />
              {say("print")}
            </button>
          </div>
        </div>
      </div>
      <Notice tone="warning">{say("keep_safe", { name })}</Notice>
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

// Asks first who she is.
export function WhoLostAll() {
  const people = usePeople();
  const [text, setText] = useKept("lost", "");
  const found = whoIsMeant(people, text);
  return (
    <Page title={say("lost_all")} up={["patients"]} lead={say("readmit_why")}>
      <TextField label={say("who_is_she")} hint={say("find_patient_hint")} type="search" value={text} onValue={setText} />
      {text && found.length === 0 && <p>{say("none_found")}</p>}
      <List
        of={found}
        keyOf={(one) => one.patient}
        each={(one) => (
          <a class="row" href={addressOf("patients", "readmit", one.patient)}>
            <strong dir="auto">{nameAndBirth(people, one.patient)}</strong>
            <span class="quiet">{say("count", { n: one.records })}</span>
          </a>
        )}
      />
    </Page>
  );
}

// Lets a patient in again who lost everything, and stands at the desk with her passport.
export function Readmit({ patient }: { patient: string }) {
  const people = usePeople();
  const name = nameIn(people, patient);
  const [has, setHas] = useState<"nothing" | "copy">("nothing");
  const [renewed, setRenewed] = useState(""); // who she is now
  const [isWrongCard, setWrongCard] = useState(false);
  const [proof, setProof] = useState("");
  const [isSeen, setSeen] = useState(false);
  const [isDone, setDone] = useState(false);

  const take = (shown: ShownCard | undefined) => {
    setRenewed(shown?.owner ?? "");
    setWrongCard(!shown);
  };
  const readmit = async () => {
    if (!isSeen) throw new Error(say("see_her_first"));
    if (has === "copy") await call("readmit", { patient, reason: proof });
    else await call("readmit", { patient: cardInText(renewed)?.owner ?? renewed.trim(), before: patient, reason: proof });
    setDone(true);
  };
  if (isDone) {
    return (
      <Page title={say("readmitted", { name })} up={["patients", patient]}>
        <Notice tone="good" title={say("within_days")}>
          {say("then_she")}
        </Notice>
      </Page>
    );
  }
  return (
    <Page title={say("readmit_of", { name })} up={["patients", patient]} lead={say("readmit_why")}>
      <Form send={say("readmit_now")} onSend={readmit}>
        <Choice
          label={say("what_she_has")}
          value={has}
          options={[
            { value: "nothing", label: say("has_nothing") },
            { value: "copy", label: say("has_copy") },
          ]}
          onValue={setHas}
        />
        {has === "nothing" && (
          <>
            <Notice>
              {tell("first_invite", {
                link: <a href={addressOf("patients", "invite")}>{say("invite_patient")}</a>,
              })}
            </Notice>
            <FileField label={say("new_card")} onFiles={([card]) => card && void cardInFile(card).then(take)} />
            <div class="actions">
              <ScanButton onCode={(code) => take(cardInText(code))}>{say("scan_card")}</ScanButton>
            </div>
            {isWrongCard && <Notice tone="bad">{say("no_card")}</Notice>}
            <TextField label={say("new_number")} hint={say("new_number_hint")} required value={renewed} onValue={setRenewed} />
          </>
        )}
        <TextField label={say("proof")} hint={say("proof_hint")} required mostBytes={256} value={proof} onValue={setProof} />
        <Tick label={tell("she_is_here", { name })} isTicked={isSeen} onTick={setSeen} />
      </Form>
    </Page>
  );
}
