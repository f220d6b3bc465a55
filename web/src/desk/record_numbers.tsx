// Binds medical record numbers to patients, and lists the merges that staff must check.
import { useState } from "preact/hooks";
import type { RecordNumberRow, RefusedMergeRow } from "../api_types.ts";
import { type FormDraft, useDraft } from "../drafts/use_draft.tsx";
import { formatDate } from "../format.ts";
import { Button, Card, Dialog, Notice, Select, TextField, Troubles } from "../parts/index.ts";
import { say as sayDesk } from "../words/desk.ts";
import { say } from "../words/record_numbers.ts";
import { useMay } from "./account.ts";
import { PatientCell } from "./cells.tsx";
import { call, useReport } from "./operations.ts";
import { ChangeForm } from "./order_status.tsx";
import type { People } from "./people.ts";
import { Table } from "./table.tsx";

// Returns a form's fields for one number, and what was typed as operations take it. A hospital that has declared no
// system has no fields.
export function useNumberFields(draft: FormDraft, isRequired = false) {
  const { report, error } = useReport("numbers", { systems: true });
  const systems = report?.systems ?? [];
  const [system, setChosen] = draft.field("system", systems[0] ?? "");
  const [value, setValue] = draft.field("number", "");
  const fields = (
    <>
      {error && <Troubles of={{ error }} />}
      {system && (
        <TextField
          label={say("record_number")}
          hint={say("number_hint")}
          required={isRequired}
          mostBytes={256}
          value={value}
          onValue={setValue}
        />
      )}
      {systems.length > 1 && (
        <Select label={say("system")} value={system} options={systems.map((one) => ({ value: one, label: one }))} onValue={setChosen} />
      )}
    </>
  );
  return { fields, number: value.trim() ? [`${system}|${value}`] : undefined };
}

const written = ({ system, value }: RecordNumberRow) => `${system}|${value}`;

export function NumbersCard({ patient }: { patient: string }) {
  const { report, error } = useReport("numbers", { patient });
  const mayChange = useMay("bind-number");
  const [dialog, setDialog] = useState<"add" | RecordNumberRow>();
  const close = () => setDialog(undefined);
  const entry = report?.patients[0];
  if (!entry && !report?.systems.length) return <Troubles of={{ error }} />;
  const described = (one: RecordNumberRow) => (
    <>
      <bdi>{one.value}</bdi> <span class="hint">{entry?.joined ? one.merged && say("merged") : say("reserved")}</span>
    </>
  );
  return (
    <Card title={say("record_numbers")} actions={mayChange && <Button onPress={() => setDialog("add")}>{say("add_number")}</Button>}>
      <Table
        name={say("record_numbers")}
        of={entry?.numbers ?? []}
        keyOf={written}
        empty={say("no_number")}
        columns={[
          [say("record_number"), described],
          [say("system"), (one) => one.system],
          [sayDesk("action"), (one) => mayChange && <Button onPress={() => setDialog(one)}>{say("remove")}</Button>, "action"],
        ]}
      />
      {dialog === "add" && <AddNumber patient={patient} close={close} />}
      {typeof dialog === "object" && (
        <Dialog title={say("remove_number", { number: dialog.value })} onClose={close}>
          <ChangeForm
            send={say("remove")}
            kind="danger"
            onSend={() => call("unbind-number", { patient, number: written(dialog) })}
            onDone={close}
          >
            <Notice tone="warning">{say("remove_why")}</Notice>
          </ChangeForm>
        </Dialog>
      )}
    </Card>
  );
}

function AddNumber({ patient, close }: { patient: string; close: () => void }) {
  const draft = useDraft(`bind-number ${patient}`);
  const { fields, number } = useNumberFields(draft, true);
  return (
    <Dialog title={say("add_number")} onClose={close}>
      <ChangeForm
        send={sayDesk("save")}
        draft={draft}
        onSend={() => call("bind-number", { patient, number: number?.[0] ?? "" })}
        onDone={close}
      >
        {fields}
      </ChangeForm>
    </Dialog>
  );
}

export function RefusedMerges({ of, people }: { of: readonly RefusedMergeRow[]; people: People }) {
  const mayChange = useMay("dismiss-merge");
  const bare = (number: string) => number.slice(number.indexOf("|") + 1);
  const cell = (patient: string) => (
    <div key={patient}>
      <PatientCell patient={patient} people={people} />
    </div>
  );
  return (
    <>
      <p>{say("refused_why")}</p>
      <Table
        name={say("refused_merges")}
        of={of}
        keyOf={(one) => one.merge}
        step={5}
        empty=""
        columns={[
          [sayDesk("raised"), (one) => formatDate(one.time), "short"],
          [say("record_numbers"), (one) => `${bare(one.prior)} → ${bare(one.surviving)}`],
          [sayDesk("patient"), (one) => one.patients.map(cell)],
          [sayDesk("reason"), (one) => one.sentence],
          [
            sayDesk("action"),
            ({ merge }) => mayChange && <Button onPress={() => call("dismiss-merge", { merge })}>{say("dismiss")}</Button>,
            "action",
          ],
        ]}
      />
    </>
  );
}
