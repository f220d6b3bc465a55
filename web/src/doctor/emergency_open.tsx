// Opens the emergency index of a patient who cannot say yes. All on one page, since every second counts.
import { useEffect, useState } from "preact/hooks";
import { upload } from "../api.ts";
import type { DoctorInputs } from "../api_types.ts";
import { formatList } from "../format.ts";
import { Choice, Form, Notice, Page, TextField, Troubles } from "../parts/index.ts";
import { type Lookup, LookupFields } from "../parts/lookup_fields.tsx";
import { TouchesField } from "../parts/touches.tsx";
import { go } from "../route.ts";
import { say } from "../words/doctor.ts";
import { isFinger, type Lock, lockName, lockOptions } from "../words/locks.ts";
import { say as sayTouches } from "../words/touches.ts";
import { openingTroubles, readMostUrgent } from "./emergency_case.tsx";
import { emergencyCardIn, type Identified, identifiedBy, IdentifiedPatient, WhoIsIt } from "./emergency_patient.tsx";
import { Later } from "./later.tsx";
import { OpenCases } from "./open_cases.tsx";
import { call, useReport } from "./operations.ts";

type Justified = Pick<DoctorInputs["emergency-open"], "reason" | "pin">;

const reasons = ["unconscious", "injury", "heart", "stroke", "breathing", "allergy", "poisoning", "confused", "other"] as const;
type Reason = (typeof reasons)[number];

// Returns the fields for reason and PIN, and what reads them. That throws if they, or anything in `lacks`, are missing.
function useJustification() {
  const [reason, setReason] = useState<Reason | "">("");
  const [pin, setPin] = useState("");
  const hasPin = useReport("status", { offline: true }).report?.has_pin ?? false;
  const read = (...lacks: (string | false)[]): Justified => {
    const missing = [...lacks, !reason && say("a_reason"), hasPin && !pin && say("a_pin")].filter((one) => one !== false);
    if (missing.length > 0) throw new Error(say("still_missing", { what: formatList(missing) }));
    return { reason, pin: pin || undefined };
  };
  const fields = (
    <>
      <Choice label={say("reason")} hint={say("who_sees_reason")} value={reason} options={reasons.map((one) => ({ value: one, label: say(one) }))} onValue={setReason} />
      {hasPin && <TextField label={say("pin")} type="password" value={pin} onValue={setPin} />}
    </>
  );
  return { read, fields };
}
type Justification = ReturnType<typeof useJustification>;

// `patient`: whose page the doctor comes from.
export function EmergencyOpen({ patient }: { patient?: string }) {
  const [who, setWho] = useState<Identified | undefined>(patient ? { patient } : undefined);
  const [isSearching, setSearching] = useState(false);
  const why = useJustification();
  const status = useReport("status", { offline: true });
  const endSearch = (found?: Identified) => {
    setWho(found);
    setSearching(false);
  };
  return (
    <Page title={say("emergency")} lead={say("emergency_why")}>
      {status.report?.has_pin === false && <Later quietly draw={({ Pin }) => <Pin hasPin={false} onChosen={status.again} />} />}
      <div class="urgent">
        {isSearching ? <SearchForm why={why} onEnd={endSearch} /> : <OpenForm who={who} why={why} onWho={setWho} onSearch={() => setSearching(true)} />}
      </div>
      <OpenCases />
    </Page>
  );
}

function SearchForm({ why, onEnd }: { why: Justification; onEnd: (found?: Identified) => void }) {
  const [lookup, setLookup] = useState<Lookup>({});
  const search = async () => {
    const { report, troubles } = await call("emergency-find", { ...lookup, ...why.read() });
    const candidates = report.candidates.map((one) => one.patient);
    if (!candidates[0]) throw new Error([say("found_nobody"), ...troubles].join("\n"));
    onEnd({ patient: candidates[0], search: { candidates, troubles } });
  };
  const back = (
    <button type="button" class="plain" onClick={() => onEnd()}>
      {say("use_card")}
    </button>
  );
  return (
    <Form send={say("search_now")} kind="danger" beside={back} onSend={search}>
      <p>{say("search_why")}</p>
      <LookupFields value={lookup} onValue={setLookup} />
      {why.fields}
    </Form>
  );
}

interface OpenInput {
  who: Identified | undefined;
  why: Justification;
  onWho: (who?: Identified) => void;
  onSearch: () => void;
}

async function keyOf(who: Identified, touches: readonly File[], finger?: Lock) {
  if (who.code) return { card: await upload(new File([who.code], "card")) };
  return { known: who.patient, finger, scan: await Promise.all(touches.map((touch) => upload(touch))) };
}

// Has the agent prepare the unlock while the doctor enters reason and PIN. The unlock itself reports any failure.
function prepare(who: Identified, touches: readonly File[] = [], finger?: Lock): void {
  keyOf(who, touches, finger)
    .then((key) => call("emergency-locks", key))
    .catch(() => {});
}

function OpenForm({ who, why, onWho, onSearch }: OpenInput) {
  const [text, setText] = useState("");
  const [touches, setTouches] = useState<File[]>([]);
  const [finger, setFinger] = useState<Lock>();
  const needsFinger = who ? !who.code : text.trim() !== "" && !emergencyCardIn(text);
  useEffect(() => {
    if (who && (who.code || touches.length > 1)) prepare(who, touches, finger);
  }, [who, touches, finger]);
  // A typed code names the patient before its secret digits begin.
  const typed = /:\d+:/.test(text) && emergencyCardIn(text)?.patient;
  useEffect(() => {
    if (typed) prepare({ patient: typed });
  }, [typed]);
  // Among namesakes a finger that does not fit is no reason to scan again.
  const adviceAfter = (reason: Error, tried: Identified): string => {
    if (reason.message.includes("--finger")) return say("still_missing", { what: say("a_finger") });
    if (tried.code || !reason.message.includes("biometrics_differ")) return reason.message;
    const candidates = tried.search?.candidates ?? [];
    if (candidates.length > 1) return say("try_next", { n: candidates.indexOf(tried.patient) + 1 });
    setTouches([]);
    return say("finger_differs");
  };
  const open = async () => {
    const justified = why.read(!who && !text.trim() && say("who_she_is"), needsFinger && touches.length === 0 && say("a_scan"));
    const named = who ?? identifiedBy(text) ?? { patient: (await call("emergency-locks", { known: text.trim() })).report.patient };
    const key = await keyOf(named, touches, finger);
    const { report, troubles } = await call("emergency-open", { ...key, ...justified, page: true }).catch((reason: Error) => {
      if (!named.code) onWho(named); // shows which fingers there are
      throw new Error(adviceAfter(reason, named));
    });
    openingTroubles.set(report.case, troubles);
    readMostUrgent(report.case, justified.pin ?? "");
    go("emergency", report.case);
  };
  return (
    <Form send={say("open_now")} kind="danger" onSend={open}>
      {who ? <IdentifiedPatient who={who} onWho={onWho} /> : <WhoIsIt text={text} onText={setText} onWho={onWho} onSearch={onSearch} />}
      {who && needsFinger && <EnrolledFingers key={who.patient} patient={who.patient} finger={finger} onFinger={setFinger} />}
      {needsFinger && <TouchesField touches={touches} wanted={2} onTouches={setTouches} judge={(input) => call("finger-touch", input)} />}
      {why.fields}
    </Form>
  );
}

// Says which finger to scan, and lets the doctor choose among several.
function EnrolledFingers({ patient, finger, onFinger }: { patient: string; finger?: Lock; onFinger: (finger?: Lock) => void }) {
  const [locks, setLocks] = useState<Lock[]>();
  const [error, setError] = useState("");
  useEffect(() => {
    call("emergency-locks", { known: patient }).then(
      ({ report }) => setLocks(report.locks ?? []),
      (reason: Error) => setError(reason.message),
    );
    return () => onFinger(undefined);
  }, [patient, onFinger]);
  if (!locks) return <Troubles of={{ error }} />;
  const fingers = locks.filter(isFinger);
  if (fingers.length > 1)
    return <Choice<Lock | ""> label={sayTouches("which_finger")} value={finger ?? ""} options={lockOptions(fingers)} onValue={(one) => onFinger(one || undefined)} />;
  if (fingers[0]) return <Notice>{say("scan_this_finger", { finger: lockName(fingers[0]) })}</Notice>;
  if (locks.includes("scan")) return <Notice>{say("only_scan_file")}</Notice>;
  return <Notice tone="warning">{say(locks.includes("card") ? "only_card" : "no_lock")}</Notice>;
}

