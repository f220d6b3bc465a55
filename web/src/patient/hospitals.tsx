// The patient's hospitals, and two ways to add one: from the list, or with a front desk's code.
import { useState } from "preact/hooks";
import { inBrowser } from "../api.ts";
import type { DirectoryHospital } from "../api_types.ts";
import { folded } from "../folding.ts";
import { directory, hospitalName, plainId } from "../names.ts";
import { useWork, WorkNews } from "../parts/button.tsx";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Card, Details, Dialog, Form, List, Notice, TextField } from "../parts/index.ts";
import { ScanButton } from "../parts/scan_button.tsx";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/hospitals.ts";
import { DeskCode } from "./desk_code.tsx";
import { RemoveLink } from "./leaving.tsx";
import { call, useReport } from "./operations.ts";
import { Standings } from "./standings.tsx";

export { DeskCodePage } from "./desk_code.tsx";

const shownAtFirst = 5;

export function Hospitals() {
  const mine = useReport("status", { offline: true }).report?.hospitals.map(plainId);
  const [added, setAdded] = useState("");
  if (!mine) return null;
  const others = directory.hospitals.filter((one) => one.is_member && !mine.includes(plainId(one.hospital)));
  return (
    <>
      <Standings />
      <CodeEntry />
      <Card title={say("my_hospitals")}>
        <List name="my hospitals" of={mine} keyOf={(one) => one} each={(one) => <Removable hospital={one} />} />
        {added && <Notice tone="good">{tell("was_added", { hospital: hospitalName(added) })}</Notice>}
      </Card>
      {others.length > 0 && <OtherHospitals of={others} onAdded={setAdded} />}
    </>
  );
}

function Hospital({ hospital }: { hospital: string }) {
  return (
    <div>
      <strong dir="auto">{hospitalName(hospital)}</strong>
      <HospitalContact hospital={hospital} />
    </div>
  );
}

function Removable({ hospital }: { hospital: string }) {
  return (
    <div class="addable-hospital">
      <Hospital hospital={hospital} />
      <RemoveLink hospital={hospital} />
    </div>
  );
}

// Returns the hospitals that have all these words in their name or address, in either language, sorted by name.
export function findHospitals(all: readonly DirectoryHospital[], text: string): string[] {
  const words = folded(text).split(/\s+/);
  const matches = ({ hospital, name, address }: DirectoryHospital) =>
    words.every((word) => folded([hospitalName(hospital), name.en, name.zh, address.en, address.zh].join(" ")).includes(word));
  return all
    .filter(matches)
    .map((one) => plainId(one.hospital))
    .sort((a, b) => hospitalName(a).localeCompare(hospitalName(b)));
}

function OtherHospitals({ of, onAdded }: { of: readonly DirectoryHospital[]; onAdded: (hospital: string) => void }) {
  const [text, setText] = useState("");
  const found = findHospitals(of, text);
  return (
    <Card title={say("more_hospitals")}>
      <p>{say("more_hospitals_why")}</p>
      {(of.length > shownAtFirst || text) && <TextField label={say("search_hospitals")} type="search" value={text} onValue={setText} />}
      {found.length === 0 && <p role="status">{say("no_hospital_found")}</p>}
      <List
        name="other hospitals"
        step={shownAtFirst}
        of={found}
        keyOf={(one) => one}
        each={(one) => <Addable hospital={one} onAdded={onAdded} />}
      />
    </Card>
  );
}

function Addable({ hospital, onAdded }: { hospital: string; onAdded: (hospital: string) => void }) {
  const work = useWork();
  const add = () => work.run(() => call("visit", { hospital }).then(() => onAdded(hospital)));
  return (
    <div class="addable-hospital">
      <Hospital hospital={hospital} />
      <button type="button" aria-label={say("add_named", { hospital: hospitalName(hospital) })} aria-disabled={work.isBusy} onClick={add}>
        {work.isBusy ? sayCommon("working") : say("add_one")}
      </button>
      <WorkNews of={work} />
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
    <Card title={say("desk_code")}>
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
