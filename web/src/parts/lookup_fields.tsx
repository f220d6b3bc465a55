// The fields by which a patient without a card is found.
import { say } from "../words/common.ts";
import { TextField } from "./form.tsx";

export interface Lookup {
  "id-number"?: string;
  name?: string;
  born?: string;
}

export function LookupFields({ value, onValue }: { value: Lookup; onValue: (value: Lookup) => void }) {
  const field = (key: keyof Lookup) => ({
    value: value[key] ?? "",
    onValue: (text: string) => onValue({ ...value, [key]: text || undefined }),
    isSecret: true,
  });
  return (
    <>
      <TextField label={say("id_number")} hint={say("id_number_hint")} {...field("id-number")} />
      <TextField label={say("full_name")} hint={say("full_name_hint")} {...field("name")} />
      <TextField label={say("date_of_birth")} type="date" {...field("born")} />
    </>
  );
}
