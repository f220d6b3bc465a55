// The emergencies that colleagues have handed over, and that wait to be accepted.
import { useState } from "preact/hooks";
import type { HandoverRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { doctorName } from "../names.ts";
import { Card, Form, TextField } from "../parts/index.ts";
import { go } from "../route.ts";
import { say as sayDoctor } from "../words/doctor.ts";
import { say } from "../words/handover.ts";
import { openingTroubles, readMostUrgent } from "./emergency_case.tsx";
import { patientName } from "./names.tsx";
import { call, useReport } from "./operations.ts";

export function HandedCases() {
  const waiting = useReport("emergency-handovers", { offline: true }).report?.handovers ?? [];
  return (
    <>
      {waiting.map((one) => (
        <HandedCase key={one.handover} of={one} />
      ))}
    </>
  );
}

function HandedCase({ of }: { of: HandoverRow }) {
  const [pin, setPin] = useState("");
  const hasPin = useReport("status", { offline: true }).report?.has_pin;
  const accept = async () => {
    const { report, troubles } = await call("emergency-accept", { handover: of.handover, pin: pin || undefined, page: true });
    openingTroubles.set(report.case, troubles);
    readMostUrgent(report.case, pin);
    go("emergency", report.case);
  };
  return (
    <Card tone="bad" title={say("waiting", { name: patientName(of.patient_name) })}>
      <Form send={say("accept")} kind="danger" onSend={accept}>
        <p>{say("from", { name: doctorName(of.from), time: formatTime(of.until) })}</p>
        {hasPin && <TextField label={sayDoctor("pin")} type="password" value={pin} onValue={setPin} required />}
        {hasPin === false && <p class="caution">{say("needs_pin")}</p>}
      </Form>
    </Card>
  );
}
