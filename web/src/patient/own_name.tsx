// The patient's name: as a front desk registered it, or else as the patient typed it.
import { useEffect, useState } from "preact/hooks";
import { Details, Form, TextField } from "../parts/index.ts";
import { say } from "../words/patient.ts";
import { call, useReport } from "./operations.ts";

export function useOwnName(): string {
  const status = useReport("status", { offline: true }).report;
  return status?.name || status?.own_name || "";
}

// Earlier releases had one patient in a browser, and kept the name unencrypted. It moves to the first one who unlocks.
export function useEarlierName(): void {
  useEffect(() => {
    const move = async () => {
      const name = localStorage.getItem("name");
      if (name) await call("name", { name });
      localStorage.removeItem("name");
    };
    move().catch(() => {}); // the next start tries again
  }, []);
}

export function OwnNameField() {
  const status = useReport("status", { offline: true }).report;
  const [typed, setTyped] = useState<string>();
  if (!status || status.name) return null;
  const name = typed ?? status.own_name;
  return (
    <div class="no-print">
      <Details summary={say("own_name_change")}>
        <Form send={say("own_name_save")} onSend={() => call("name", { name })}>
          <TextField label={say("own_name")} value={name} onValue={setTyped} mostBytes={256} />
        </Form>
      </Details>
    </div>
  );
}
