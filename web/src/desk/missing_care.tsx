// Lists the patients whose records the hospital's systems have to send again, and lets a clerk confirm that they have.
import { useState } from "preact/hooks";
import type { MissingCareRow } from "../api_types.ts";
import { formatDate, formatDay, formatTime } from "../format.ts";
import { Button, Dialog, Form, Notice } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say as sayDesk } from "../words/desk.ts";
import { say } from "../words/missing_care.ts";
import { useMay } from "./account.ts";
import { call, useReport } from "./operations.ts";
import { Table } from "./table.tsx";
import { Task } from "./work.tsx";

const nameOf = (one: MissingCareRow) => one.known_as || sayDesk("unnamed_patient");
const periodOf = (one: MissingCareRow) => ({ from: formatDate(one.from), until: formatDate(one.until) });

const patientCell = (one: MissingCareRow) => (
  <>
    <a href={addressOf("patients", one.patient)}>
      <bdi>{nameOf(one)}</bdi>
    </a>{" "}
    {one.born && <span class="hint">{formatDay(one.born)}</span>}
  </>
);

const causesCell = (one: MissingCareRow) => (
  <>
    {one.after_emergency && <div>{say("after_emergency")}</div>}
    {one.after_emergency && !one.known_as && <p class="hint">{say("unnamed", { time: formatTime(one.from) })}</p>}
    {one.after_merge && <div>{say("after_merge")}</div>}
    {one.needs_number && <div>{say("needs_number")}</div>}
    {!one.needs_number && !one.after_emergency && !one.after_merge && <div>{say("lacked_number")}</div>}
  </>
);

export function MissingCare() {
  const live = useReport("missing-care", {});
  const patients = live.report?.patients ?? [];
  const maySettle = useMay("settle-care");
  const [chosen, setChosen] = useState<MissingCareRow>();
  const close = () => setChosen(undefined);
  return (
    <Task title={say("list")} count={patients.length} from={live}>
      {patients.length > 0 && <p>{say("why")}</p>}
      <Table
        name={say("list")}
        of={patients}
        keyOf={(one) => one.patient}
        step={5}
        empty={say("none")}
        columns={[
          [sayDesk("patient"), patientCell],
          [say("period"), (one) => say("from_until", periodOf(one))],
          [sayDesk("reason"), causesCell],
          maySettle && [
            sayDesk("action"),
            (one) => !one.needs_number && <Button onPress={() => setChosen(one)}>{say("settle")}</Button>,
            "action",
          ],
        ]}
      />
      {chosen && (
        <Dialog title={say("settle_named", { name: nameOf(chosen) })} onClose={close}>
          <Form send={say("confirm")} onSend={() => call("settle-care", { patient: chosen.patient }).then(close)}>
            <Notice tone="warning">{say("settle_why", periodOf(chosen))}</Notice>
          </Form>
        </Dialog>
      )}
    </Task>
  );
}
