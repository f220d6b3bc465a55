// Forms for what the hospital publishes: its own name and contact details, and each doctor's name and speciality.
import { useState } from "preact/hooks";
import type { HospitalInputs } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { directory, doctorName, hospitalName, listedDoctor, listedHospital, professionOf } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Card, Dialog, Form, Select, TextField } from "../parts/index.ts";
import { say } from "../words/profiles.ts";
import { call } from "./operations.ts";

type Profile = HospitalInputs["profile"];
export type DoctorProfile = Omit<HospitalInputs["name-doctor"], "doctor">;

interface FieldsInput<Key extends string> {
  value: Partial<Record<Key, string>>;
  onValue: (value: Partial<Record<Key, string>>) => void;
}

type Field = keyof Profile | Exclude<keyof DoctorProfile, "profession">;

function Fields({ mostBytes, value, onValue }: FieldsInput<Field> & { mostBytes: Partial<Record<Field, number>> }) {
  return (
    <>
      <p class="hint">{say("one_language")}</p>
      {(Object.keys(mostBytes) as Field[]).map((key) => (
        <TextField
          key={key}
          label={say(key)}
          mostBytes={mostBytes[key]}
          value={value[key] ?? ""}
          onValue={(text) => onValue({ ...value, [key]: text.trimStart() })}
        />
      ))}
    </>
  );
}

// For any form whose operation takes a doctor's name: `invite`, `hire` and `name-doctor`.
export function DoctorProfileFields({
  doctor = "",
  ...input
}: {
  doctor?: string;
  value: DoctorProfile;
  onValue: (value: DoctorProfile) => void;
}) {
  return (
    <>
      <Fields mostBytes={{ "full-name": 96, "full-name-zh": 96, speciality: 96, "speciality-zh": 96 }} {...input} />
      <Select
        label={say("profession")}
        hint={say("profession_why")}
        value={input.value.profession ?? professionOf(doctor)}
        options={(["doctor", "nurse", "pharmacist"] as const).map((value) => ({ value, label: say(value) }))}
        onValue={(profession) => input.onValue({ ...input.value, profession })}
      />
    </>
  );
}

export function DoctorProfileButton({ doctor }: { doctor: string }) {
  const [isOpen, setOpen] = useState(false);
  const { name, speciality } = listedDoctor(doctor) ?? {};
  const draft = useDraft(`name-doctor ${doctor}`);
  const present = { "full-name": name?.en, "full-name-zh": name?.zh, speciality: speciality?.en, "speciality-zh": speciality?.zh };
  const [profile, setProfile] = draft.field<DoctorProfile>("profile", present);
  const close = () => setOpen(false);
  return (
    <>
      <Button onPress={() => setOpen(true)}>{say("edit_doctor")}</Button>
      {isOpen && (
        <Dialog title={doctorName(doctor)} onClose={close}>
          <Form send={say("publish")} draft={draft} onSend={() => call("name-doctor", { doctor, ...profile }).then(close)}>
            <DoctorProfileFields doctor={doctor} value={profile} onValue={setProfile} />
          </Form>
        </Dialog>
      )}
    </>
  );
}

export function HospitalProfileCard() {
  const [isOpen, setOpen] = useState(false);
  const draft = useDraft("profile");
  const own = listedHospital(directory.identity);
  if (!own) return null;
  const { hospital, name, address, telephone } = own;
  const isNamed = name.en || name.zh;
  const present = { name: name.en, "name-zh": name.zh, address: address.en, "address-zh": address.zh, telephone };
  const [profile, setProfile] = draft.field<Profile>("profile", present);
  const edit = () => setOpen(true);
  const close = () => setOpen(false);
  return (
    <Card title={say("profile")} tone={isNamed ? undefined : "warning"} actions={<Button onPress={edit}>{say("edit_profile")}</Button>}>
      <p dir="auto">{isNamed ? hospitalName(hospital) : say("profile_missing", { name: hospitalName(hospital) })}</p>
      <HospitalContact hospital={hospital} />
      {isOpen && (
        <Dialog title={say("profile")} onClose={close}>
          <Form send={say("publish")} draft={draft} onSend={() => call("profile", profile).then(close)}>
            <p>{say("profile_why")}</p>
            <Fields
              mostBytes={{ name: 128, "name-zh": 128, address: 256, "address-zh": 256, telephone: 32 }}
              value={profile}
              onValue={setProfile}
            />
          </Form>
        </Dialog>
      )}
    </Card>
  );
}
