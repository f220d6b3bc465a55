// What a doctor sees: his patients, what they let him read, and emergencies, which are one press away on every page.
import "./style.css";
import type { ComponentChildren } from "preact";
import { keepDrafts } from "../drafts/use_draft.tsx";
import { isLaunched } from "../framing.ts";
import { watchSession } from "../house/session_watch.tsx";
import { doctorName, hospitalName } from "../names.ts";
import { Page, Shell, start } from "../parts/index.ts";
import { say } from "../words/doctor.ts";
import { agentOf } from "./chart/drafts.ts";
import { Home, newAnswers, useSeen } from "./home.tsx";
import { PatientPage } from "./patient.tsx";
import { EmergencyCase } from "./emergency_case.tsx";
import { EmergencyOpen } from "./emergency_open.tsx";
import { Later } from "./later.tsx";
import { useReport } from "./operations.ts";
import { onlyReads, watchSignIn } from "./reader.ts";

function ofPatient([patient, ...path]: readonly string[]) {
  return patient ? <PatientPage patient={patient} path={path} /> : undefined;
}

// "open" may be followed by a patient, and a case by a part of its chart.
function ofEmergency([id, ...path]: readonly string[]) {
  return !id || id === "open" ? <EmergencyOpen patient={path[0]} /> : <EmergencyCase id={id} path={path} />;
}

// Shows a browser that only reads the way to the passphrase, instead of the page.
function withPassphrase(place: "emergency" | "you", page: (rest: readonly string[]) => ComponentChildren) {
  return (rest: readonly string[]) =>
    onlyReads ? (
      <Page title={say(place)}>
        <Later draw={({ NeedsPassphrase }) => <NeedsPassphrase then={[place, ...rest]} />} />
      </Page>
    ) : (
      page(rest)
    );
}

function Doctor() {
  const { report: status } = useReport("status", { offline: true });
  const { report } = useReport("grants", { offline: true, brief: true });
  const [seen, putAway] = useSeen();
  const answers = newAnswers(report?.grants ?? [], report?.questions ?? [], seen, Date.now());
  const who = status && `${doctorName(status.identity)} · ${hospitalName(status.hospital)}`;
  return (
    <Shell
      who={who}
      isBare={isLaunched}
      places={[
        {
          path: "patients",
          label: say("patients"),
          icon: "people",
          waiting: answers.length,
          page: (rest) => ofPatient(rest) ?? (isLaunched ? <Later draw={({ NoList }) => <NoList />} /> : <Home answers={answers} putAway={putAway} />),
        },
        { path: "emergency", label: say("emergency"), icon: "emergency", page: withPassphrase("emergency", ofEmergency) },
        { path: "you", label: say("you"), icon: "settings", page: withPassphrase("you", () => <Later draw={({ Agent }) => <Agent />} />) },
        { path: "launch", label: "", icon: "people", isHidden: true, page: ([ticket]) => <Later draw={({ FindPatient }) => <FindPatient ticket={ticket} />} /> },
        { path: "number", label: "", icon: "people", isHidden: true, page: ([number]) => <Later draw={({ FindPatient }) => <FindPatient number={number} />} /> },
      ]}
    />
  );
}

watchSignIn(start(() => <Doctor />));
watchSession();
keepDrafts(agentOf);
