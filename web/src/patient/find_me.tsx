// Lets a patient choose to be found without their card.
import { useState } from "preact/hooks";
import { Button, Dialog, Form } from "../parts/index.ts";
import { type Lookup, LookupFields } from "../parts/lookup_fields.tsx";
import { say } from "../words/patient.ts";
import type { Setup } from "./lock_change.tsx";
import { call } from "./operations.ts";

export function FindMe({ status, onChange }: Setup) {
  const [lookup, setLookup] = useState<Lookup>();
  const isOn = status.found_by_number || status.found_by_name;
  if (!isOn && status.locks.every((lock) => lock === "card")) return null;
  const choose = async (choice: Lookup | { off: true }) => {
    await call("emergency-lookup", choice);
    setLookup(undefined);
    await onChange();
  };
  return (
    <section class="year">
      <h2>{say("find_title")}</h2>
      {!isOn && <p>{say("find_why")}</p>}
      {status.found_by_number && <p>{say("is_found_by_number")}</p>}
      {status.found_by_name && <p>{say("is_found_by_name")}</p>}
      <div class="actions">
        <Button onPress={() => setLookup({})}>{say(isOn ? "find_change" : "find_me")}</Button>
        {isOn && (
          <Button kind="plain" onPress={() => choose({ off: true })}>
            {say("find_off")}
          </Button>
        )}
      </div>
      {lookup && (
        <Dialog title={say("find_me")} onClose={() => setLookup(undefined)}>
          <p>{say("find_costs")}</p>
          <Form send={say("find_me")} onSend={() => choose(lookup)}>
            <LookupFields value={lookup} onValue={setLookup} />
          </Form>
        </Dialog>
      )}
    </section>
  );
}
