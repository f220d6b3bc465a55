// Invites a patient or a doctor: one thing to hand over, as a picture to scan, a file or a text.
import { useState } from "preact/hooks";
import { plainName } from "../doctor/identity.ts";
import { formatTime } from "../format.ts";
import { Button, Form, Guard, Icon, Notice, Page, Qr, TextField } from "../parts/index.ts";
import { save } from "../save.ts";
import { say, tell } from "../words/desk.ts";
import { doctorsName } from "./doctors_name.ts";
import { call, type Invitation } from "./operations.ts";

export function InvitePatient() {
  const [invitation, setInvitation] = useState<Invitation>();
  const [name, setName] = useState("");
  const [born, setBorn] = useState("");
  const invite = async () => {
    const { report } = await call("invite", { role: "patient", "known-as": name.trim(), born: born || undefined });
    setInvitation(report);
  };
  if (invitation) return <HandOver of={invitation} name={name} role="patient" next={() => setInvitation(undefined)} />;
  return (
    <Page title={say("invite_patient")} up={["patients"]} lead={say("invite_patient_why")}>
      <Form send={say("make_invitation")} onSend={invite}>
        <TextField label={say("her_name")} hint={say("her_name_hint")} required mostBytes={256} value={name} onValue={setName} />
        <TextField label={say("born")} type="date" required={false} value={born} onValue={setBorn} />
      </Form>
    </Page>
  );
}

export function InviteDoctor() {
  const [invitation, setInvitation] = useState<Invitation>();
  const [typed, setTyped] = useState("");
  const name = doctorsName(typed);
  const invite = async () => {
    if (!name) throw new Error(say("letters_wanted"));
    setInvitation((await call("invite", { role: "doctor", name })).report);
  };
  if (invitation)
    return <HandOver of={invitation} name={plainName(invitation.identity)} role="doctor" next={() => setInvitation(undefined)} />;
  return (
    <Page title={say("invite_doctor")} up={["doctors"]} lead={say("invite_doctor_why")}>
      <Form send={say("make_invitation")} onSend={invite}>
        <TextField label={say("his_name")} hint={say("his_name_hint")} required value={typed} onValue={setTyped} />
        {name && name !== typed && <p>{tell("will_be_called", { name: <strong>{name}</strong> })}</p>}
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

function HandOver({ of, name, role, next }: HandOverInput) {
  const [isCopied, setCopied] = useState(false);
  const file = `${plainName(of.identity)}.invitation`;
  const copy = async () => {
    await navigator.clipboard.writeText(of.link ?? of.invitation);
    setCopied(true);
  };
  return (
    <Page title={say("invitation_for", { name })} lead={say("works_once", { time: formatTime(of.expires) })}>
      <div class="invitation">
        <Guard instead={<Notice>{say("no_qr")}</Notice>}>
          <Qr text={of.link ?? of.invitation} />
        </Guard>
        <div>
          {of.link && <p>{say("opens_on_phone")}</p>}
          <p>{tell("how_to_use", { command: <code>{`caduceus ${role} serve --dir my-records`}</code> })}</p>
          {role === "doctor" && <p>{say("opens_in_house")}</p>}
          <div class="actions">
            <Button kind="main" icon="download" onPress={() => save(new Blob([of.invitation], { type: "text/plain" }), file)}>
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
