// The bar that a report sets against a doctor: how long it lasts, which hospitals have not confirmed it, and lifting it.
import { useState } from "preact/hooks";
import type { PatientBarRow } from "../api_types.ts";
import { formatDate, formatList } from "../format.ts";
import { hospitalName, loggedName } from "../names.ts";
import { Button, Dialog, Form, Notice } from "../parts/index.ts";
import { say, tell } from "../words/patient.ts";
import { call } from "./operations.ts";

export function BarNotice({ of: bar }: { of: PatientBarRow }) {
  const [isAsking, setAsking] = useState(false);
  const doctor = loggedName(bar.doctor);
  const isConfirmed = bar.unconfirmed.length === 0;
  const hospitals = formatList(bar.unconfirmed.map(hospitalName));
  if (bar.lifted) return <Notice>{tell("lifting_unconfirmed", { doctor, hospitals })}</Notice>;
  const lift = async () => {
    await call("lift-bar", { doctor: bar.doctor });
    setAsking(false);
  };
  return (
    <Notice tone={isConfirmed ? undefined : "warning"}>
      <p>{tell("doctor_barred", { doctor, day: formatDate(bar.until) })}</p>
      {!isConfirmed && <p>{tell("bar_unconfirmed", { hospitals })}</p>}
      <div class="actions">
        <Button onPress={() => setAsking(true)}>{say("lift_bar")}</Button>
      </div>
      {isAsking && (
        <Dialog title={say("lift_bar")} onClose={() => setAsking(false)}>
          <Form send={say("lift_bar")} onSend={lift}>
            <p>{tell("lift_bar_why", { doctor })}</p>
          </Form>
        </Dialog>
      )}
    </Notice>
  );
}
