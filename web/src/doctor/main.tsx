// What a doctor sees: his patients, what they let him read, and emergencies, which are one press away on every page.
import "./style.css";
import { doctorName, hospitalName } from "../names.ts";
import { Shell, start } from "../parts/index.ts";
import { say } from "../words/doctor.ts";
import { guardDrafts } from "./chart/drafts.ts";
import { Home, newAnswers, useSeen } from "./home.tsx";
import { PatientPage } from "./patient.tsx";
import { EmergencyCase } from "./emergency_case.tsx";
import { EmergencyOpen } from "./emergency_open.tsx";
import { Later } from "./later.tsx";
import { useReport } from "./operations.ts";

function ofPatient([patient, ...path]: readonly string[]) {
  return patient ? <PatientPage patient={patient} path={path} /> : undefined;
}

// "open" may be followed by a patient, and a case by a part of its chart.
function ofEmergency([id, ...path]: readonly string[]) {
  return !id || id === "open" ? <EmergencyOpen patient={path[0]} /> : <EmergencyCase id={id} path={path} />;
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
      places={[
        {
          path: "patients",
          label: say("patients"),
          icon: "people",
          waiting: answers.length,
          page: (rest) => ofPatient(rest) ?? <Home answers={answers} putAway={putAway} />,
        },
        { path: "emergency", label: say("emergency"), icon: "emergency", page: ofEmergency },
        { path: "you", label: say("you"), icon: "settings", page: () => <Later draw={({ Agent }) => <Agent />} /> },
      ]}
    />
  );
}

guardDrafts();
start(() => <Doctor />);
