// What a doctor sees: his patients, what they let him read, and emergencies, which are one press away on every page.
import "./style.css";
import { Shell, start } from "../parts/index.ts";
import { say } from "../words/doctor.ts";
import { Agent } from "./agent.tsx";
import { ChartPage, SourcePage } from "./chart.tsx";
import { Home, newAnswers, useSeen } from "./home.tsx";
import { Ask, PatientPage } from "./patient.tsx";
import { EmergencyCase } from "./emergency_case.tsx";
import { EmergencyOpen } from "./emergency_open.tsx";
import { GrantPage } from "./grant.tsx";
import { plainName } from "./identity.ts";
import { useReport } from "./operations.ts";
import { Write } from "./write.tsx";

function ofPatient([patient, what, id]: readonly string[]) {
  if (!patient) return undefined;
  if (what === "ask") return <Ask patient={patient} />;
  if (what === "write") return <Write patient={patient} />;
  if (what === "correct" && id) return <Write patient={patient} corrects={id} />;
  if (what === "read" && id) return <GrantPage patient={patient} id={id} />;
  if (what === "chart" && id)
    return <SourcePage scope={{ known: patient }} patient={patient} record={id} up={["patients", patient, "chart"]} />;
  if (what === "chart") return <ChartPage patient={patient} />;
  return <PatientPage patient={patient} />;
}

// "open" may be followed by a patient, and a case by one of its records.
function ofEmergency([id, which]: readonly string[]) {
  return !id || id === "open" ? <EmergencyOpen patient={which} /> : <EmergencyCase id={id} record={which} />;
}

function Doctor() {
  const { report: status } = useReport("status", { offline: true });
  const { report } = useReport("grants", { offline: true });
  const [seen, putAway] = useSeen();
  const answers = newAnswers(report?.grants ?? [], report?.questions ?? [], seen, Date.now());
  const who = status && `${plainName(status.identity)} · ${plainName(status.hospital)}`;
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
        { path: "you", label: say("you"), icon: "settings", page: () => <Agent /> },
      ]}
    />
  );
}

start(() => <Doctor />);
