// The hospital's doctors: who may read and write in its name, and until when.
import { useState } from "preact/hooks";
import { upload } from "../api.ts";
import type { LicensedDoctorRow as Doctor } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { folded } from "../folding.ts";
import { formatDate } from "../format.ts";
import { doctorName, doctorSpeciality } from "../names.ts";
import { Button, Card, Details, Dialog, Empty, FileField, Form, List, Loading, Notice, Page, TextField, Troubles } from "../parts/index.ts";
import { addressOf, useKept } from "../route.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/desk.ts";
import { useMay } from "./account.ts";
import { call, useReport } from "./operations.ts";
import { PrivacyNoticeCard } from "./privacy_notice.tsx";
import { DoctorProfileButton, HospitalProfileCard } from "./profiles.tsx";
import { ChangeForm } from "./order_status.tsx";

type Change = "renew" | "revoke" | "reinstate" | "reset-pin";

export function Doctors() {
  const { report, again, ...rest } = useReport("doctors", {});
  const mayChange = useMay("hire");
  const mayInvite = useMay("invite");
  const [text, setText] = useKept("doctor", "");
  const [isHiring, setHiring] = useState(false);
  const [change, setChange] = useState<{ what: Change; doctor: Doctor }>();
  const wordsOf = (one: Doctor) => folded(`${one.name} ${doctorName(one.doctor)} ${doctorSpeciality(one.doctor)}`);
  const found = report?.doctors.filter((one) => wordsOf(one).includes(folded(text.trim()))) ?? [];
  return (
    <Page
      title={say("doctors")}
      actions={
        mayInvite && (
          <a class="button main" href={addressOf("doctors", "invite")}>
            {say("invite_doctor")}
          </a>
        )
      }
    >
      <Troubles of={rest} />
      {!report && !rest.error && <Loading />}
      {report?.doctors.length === 0 && <Empty title={say("no_doctors")}>{say("no_doctors_why")}</Empty>}
      {report && report.doctors.length > 8 && <TextField label={say("find_doctor")} type="search" value={text} onValue={setText} />}
      <List
        of={found}
        keyOf={(one) => one.doctor}
        each={(one) => <DoctorCard of={one} ask={(what) => setChange({ what, doctor: one })} />}
      />
      <div class="actions">{mayChange && <Button onPress={() => setHiring(true)}>{say("new_licence")}</Button>}</div>
      {mayChange && <HospitalProfileCard />}
      <PrivacyNoticeCard />
      {isHiring && <Licence close={() => setHiring(false)} />}
      {change && (
        <Confirm
          what={change.what}
          doctor={change.doctor}
          close={(isDone) => {
            setChange(undefined);
            if (isDone) void again();
          }}
        />
      )}
    </Page>
  );
}

function DoctorCard({ of, ask }: { of: Doctor; ask: (what: Change) => void }) {
  const mayChange = useMay("renew");
  const resetPin = useMay("reset-pin") && of.state === "in_force" && <Button onPress={() => ask("reset-pin")}>{say("reset_pin")}</Button>;
  const isInvited = useReport("invitations", {}).report?.invitations.some((one) => one.identity === of.doctor);
  return (
    <Card
      title={<bdi>{doctorName(of.doctor)}</bdi>}
      tone={of.state === "in_force" ? undefined : "warning"}
      actions={
        mayChange ? (
          <>
            <DoctorProfileButton doctor={of.doctor} />
            {!of.revoked_until && <Button onPress={() => ask("renew")}>{say("renew")}</Button>}
            {resetPin}
            {of.state === "in_force" && (
              <Button kind="danger" onPress={() => ask("revoke")}>
                {say("revoke")}
              </Button>
            )}
            {of.revoked_until && <Button onPress={() => ask("reinstate")}>{say("reinstate")}</Button>}
          </>
        ) : (
          resetPin
        )
      }
    >
      {doctorSpeciality(of.doctor) && <p dir="auto">{doctorSpeciality(of.doctor)}</p>}
      <p>{isInvited && of.state === "in_force" ? say("only_invited") : say(of.state, { end: formatDate(of.expires) })}</p>
      <Details summary={sayCommon("technical_details")}>
        <code>{of.name}</code>
      </Details>
    </Card>
  );
}

const texts = {
  renew: { title: "renew_title", why: "renew_why", send: "renew" },
  revoke: { title: "revoke_title", why: "revoke_why", send: "revoke" },
  reinstate: { title: "reinstate_title", why: "reinstate_why", send: "reinstate" },
  "reset-pin": { title: "reset_pin_title", why: "reset_pin_why", send: "reset_pin" },
} as const;

function Confirm({ what, doctor, close }: { what: Change; doctor: Doctor; close: (isDone: boolean) => void }) {
  const { title, why, send } = texts[what];
  return (
    <Dialog title={say(title, { name: doctorName(doctor.doctor) })} onClose={() => close(false)}>
      <ChangeForm send={say(send)} kind={what === "revoke" ? "danger" : "main"} onSend={() => call(what, { doctor: doctor.doctor })} onDone={() => close(true)}>
        {what === "renew" && doctor.revoked && <Notice tone="warning">{say("renew_reinstates")}</Notice>}
        <p>{say(why)}</p>
      </ChangeForm>
    </Dialog>
  );
}

// A licence by hand: for a doctor who has another computer.
function Licence({ close }: { close: () => void }) {
  const [file, setFile] = useState<File>();
  const draft = useDraft("hire");
  const [device, setDevice] = draft.field("device", "");
  const [made, setMade] = useState("");
  const hire = async () => {
    if (!file) throw new Error(say("which_file"));
    const out = `${file.name}-${Date.now()}.licence`;
    const { report } = await call("hire", { doctor: await upload(file), device: device ? Number(device) : undefined, out });
    setMade(report.licence);
  };
  return (
    <Dialog title={say("new_licence")} onClose={close}>
      {made ? (
        <Notice tone="good" title={say("licence_made")}>
          <Details summary={sayCommon("technical_details")} isOpen>
            <code>{made}</code>
          </Details>
        </Notice>
      ) : (
        <Form send={say("give_licence")} draft={draft} onSend={hire}>
          <p>{say("new_licence_why")}</p>
          <FileField label={say("public_file")} hint={say("public_file_hint")} onFiles={([one]) => setFile(one)} />
          <TextField
            label={say("device")}
            hint={say("device_hint")}
            type="number"
            min={0}
            max={15}
            required={false}
            value={device}
            onValue={setDevice}
          />
        </Form>
      )}
    </Dialog>
  );
}
