// Opens the emergency index of a patient who cannot say yes. All on one page, since every second counts.
import { useState } from "preact/hooks";
import { upload } from "../api.ts";
import { formatList, formatTime } from "../format.ts";
import { Card, Choice, FileField, Form, Notice, Page, TextField } from "../parts/index.ts";
import { ScanButton } from "../parts/scan_button.tsx";
import { addressOf, go } from "../route.ts";
import { say, tell } from "../words/doctor.ts";
import { hasCard, takeCard, takeCode, whoIs } from "./card.tsx";
import { openingTroubles, readMostUrgent } from "./emergency_case.tsx";
import { cardInText } from "./identity.ts";
import { patientName } from "./names.tsx";
import { call, useReport, type Who } from "./operations.ts";
import { usePatient } from "./patient.tsx";

const reasons = ["unconscious", "injury", "heart", "stroke", "breathing", "allergy", "poisoning", "confused", "other"] as const;
type Reason = (typeof reasons)[number];

// `patient`: whose page he comes from.
export function EmergencyOpen({ patient }: { patient?: string }) {
  const [owner, setOwner] = useState(patient);
  const [text, setText] = useState("");
  const [scans, setScans] = useState<File[]>([]);
  const [reason, setReason] = useState<Reason | "">("");
  const [pin, setPin] = useState("");
  const hasPin = useReport("status", { offline: true }).report?.has_pin ?? false;

  const open = async () => {
    const lacks = [
      !owner && !text.trim() && say("who_she_is"),
      scans.length === 0 && say("a_scan"),
      !reason && say("a_reason"),
      hasPin && !pin && say("a_pin"),
    ];
    const missing = lacks.filter((one) => one !== false);
    if (missing.length > 0 || !reason) throw new Error(say("still_missing", { what: formatList(missing) }));
    const named = owner ?? (cardInText(text) && takeCode(text)); // what a code says may have been pasted
    const her: Who = named ? await whoIs(named) : { known: text.trim() };
    const scan = await Promise.all(scans.map((file) => upload(file)));
    const { report, troubles } = await call("emergency-open", { ...her, scan, reason, pin: pin || undefined });
    openingTroubles.set(report.case, troubles);
    readMostUrgent(report.case, pin);
    go("emergency", report.case);
  };
  return (
    <Page title={say("emergency")} lead={say("emergency_why")}>
      <OpenCases />
      <div class="urgent">
        <Form send={say("open_now")} kind="danger" onSend={open}>
          {owner ? <Her patient={owner} other={() => setOwner(undefined)} /> : <WhoIsIt text={text} onText={setText} onOwner={setOwner} />}
          <FileField label={say("scan")} hint={say("scan_hint")} multiple onFiles={setScans} />
          <Choice
            label={say("reason")}
            value={reason}
            options={reasons.map((one) => ({ value: one, label: say(one) }))}
            onValue={setReason}
          />
          {hasPin && <TextField label={say("pin")} type="password" value={pin} onValue={setPin} />}
        </Form>
      </div>
    </Page>
  );
}

function Her({ patient, other }: { patient: string; other: () => void }) {
  const { name } = usePatient(patient);
  return (
    <div class="her">
      <strong dir="auto">{name}</strong>
      {hasCard(patient) && <span class="quiet">{say("by_her_card")}</span>}
      <button type="button" class="plain" onClick={other}>
        {say("somebody_else")}
      </button>
    </div>
  );
}

function WhoIsIt({ text, onText, onOwner }: { text: string; onText: (text: string) => void; onOwner: (patient: string) => void }) {
  const [error, setError] = useState("");
  const take = ([card]: File[]) => {
    setError("");
    if (card) takeCard(card).then(onOwner, (reason: Error) => setError(reason.message));
  };
  return (
    <>
      <div class="actions">
        <ScanButton onCode={(code) => onOwner(takeCode(code))}>{say("scan_card")}</ScanButton>
      </div>
      <div class="either">
        <FileField label={say("her_card")} hint={say("her_card_hint")} onFiles={take} />
        <TextField label={say("or_name")} hint={say("or_name_hint")} value={text} onValue={onText} />
      </div>
      {error && <Notice tone="bad">{error}</Notice>}
    </>
  );
}

// Emergencies that are open: he gets back to each with one press.
export function OpenCases() {
  const { report } = useReport("emergency-cases", { offline: true });
  return (
    <>
      {report?.cases.map((one) => (
        <Card
          key={one.case}
          tone="bad"
          title={tell("case_of", { name: patientName(one.patient_name, one.patient) })}
          actions={
            <a class="button main" href={addressOf("emergency", one.case)}>
              {say("go_on")}
            </a>
          }
        >
          <p>{say("case_until", { time: formatTime(one.until) })}</p>
        </Card>
      ))}
    </>
  );
}
