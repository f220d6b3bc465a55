// Forms for what the hospital publishes: its own name and contact details, and each doctor's name and speciality.
import { useState } from "preact/hooks";
import type { HospitalInputs } from "../api_types.ts";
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
  const [draft, setDraft] = useState<DoctorProfile>();
  const { name, speciality } = listedDoctor(doctor) ?? {};
  const edit = () =>
    setDraft({ "full-name": name?.en, "full-name-zh": name?.zh, speciality: speciality?.en, "speciality-zh": speciality?.zh });
  const close = () => setDraft(undefined);
  return (
    <>
      <Button onPress={edit}>{say("edit_doctor")}</Button>
      {draft && (
        <Dialog title={doctorName(doctor)} onClose={close}>
          <Form send={say("publish")} onSend={() => call("name-doctor", { doctor, ...draft }).then(close)}>
            <DoctorProfileFields doctor={doctor} value={draft} onValue={setDraft} />
          </Form>
        </Dialog>
      )}
    </>
  );
}

export function HospitalProfileCard() {
  const [draft, setDraft] = useState<Profile>();
  const own = listedHospital(directory.identity);
  if (!own) return null;
  const { hospital, name, address, telephone } = own;
  const isNamed = name.en || name.zh;
  const edit = () => setDraft({ name: name.en, "name-zh": name.zh, address: address.en, "address-zh": address.zh, telephone });
  const close = () => setDraft(undefined);
  return (
    <Card title={say("profile")} tone={isNamed ? undefined : "warning"} actions={<Button onPress={edit}>{say("edit_profile")}</Button>}>
      <p dir="auto">{isNamed ? hospitalName(hospital) : say("profile_missing", { name: hospitalName(hospital) })}</p>
      <HospitalContact hospital={hospital} />
      {draft && (
        <Dialog title={say("profile")} onClose={close}>
          <Form send={say("publish")} onSend={() => call("profile", draft).then(close)}>
            <p>{say("profile_why")}</p>
            <Fields
              mostBytes={{ name: 128, "name-zh": 128, address: 256, "address-zh": 256, telephone: 32 }}
              value={draft}
              onValue={setDraft}
            />
          </Form>
        </Dialog>
      )}
    </Card>
  );
}
