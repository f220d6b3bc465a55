// The patient's hospitals, and adding one with its front desk's code, which also connects its systems.
import { useState } from "preact/hooks";
import { inBrowser } from "../api.ts";
import { hospitalName, plainId } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Card, Details, Dialog, Form, List, TextField } from "../parts/index.ts";
import { ScanButton } from "../parts/scan_button.tsx";
import { say } from "../words/hospitals.ts";
import { DeskCode } from "./desk_code.tsx";
import { RemoveLink } from "./leaving.tsx";
import { MissingNumbers } from "./missing_numbers.tsx";
import { useReport } from "./operations.ts";
import { Standings } from "./standings.tsx";

export { DeskCodePage } from "./desk_code.tsx";

export function Hospitals() {
  const mine = useReport("status", { offline: true }).report?.hospitals.map(plainId);
  if (!mine) return null;
  return (
    <>
      <Standings />
      <MissingNumbers hasLink={false} />
      <CodeEntry />
      <Card title={say("my_hospitals")}>
        <List name="my hospitals" of={mine} keyOf={(one) => one} each={(one) => <Removable hospital={one} />} />
      </Card>
    </>
  );
}

function Removable({ hospital }: { hospital: string }) {
  return (
    <div class="linked-hospital">
      <div>
        <strong dir="auto">{hospitalName(hospital)}</strong>
        <HospitalContact hospital={hospital} />
      </div>
      <RemoveLink hospital={hospital} />
    </div>
  );
}

function CodeEntry() {
  const [pasted, setPasted] = useState("");
  const [code, setCode] = useState("");
  const close = () => {
    setCode("");
    setPasted("");
  };
  const addPerson = (detail: string) => dispatchEvent(new CustomEvent("add-person", { detail }));
  return (
    <Card title={say("more_hospitals")}>
      <p>{say("desk_code_why")}</p>
      <div class="actions">
        <ScanButton onCode={setCode}>{say("scan_desk_code")}</ScanButton>
      </div>
      <Details summary={say("paste_desk_code")}>
        <Form send={say("check_desk_code")} onSend={() => setCode(pasted.trim())}>
          <TextField label={say("code_or_link")} required isSecret value={pasted} onValue={setPasted} />
        </Form>
      </Details>
      {code && (
        <Dialog title={say("desk_code")} onClose={close}>
          <DeskCode code={code} onDone={close} onOtherPerson={inBrowser && addPerson} />
        </Dialog>
      )}
    </Card>
  );
}
