// The patient's app, as `caduceus patient serve` serves it.
import "./style.css";
import { useEffect, useState } from "preact/hooks";
import { speakToPatient } from "../audience.ts";
import { Loading, Notice, start } from "../parts/index.ts";
import { say } from "../words/patient.ts";
import { subject } from "../words/table.ts";
import { HelpDialog } from "./help_dialog.tsx";
import { type LaterPages, PatientPages } from "./pages.tsx";
import { useRepresented } from "./representative.tsx";

function App() {
  const [later, setLater] = useState<LaterPages>();
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => void import("./later_pages.tsx").then(setLater, () => setFailed(true)), []);
  subject.name = useRepresented();
  return (
    <>
      <PatientPages later={later} news={hasFailed && <Notice tone="warning">{say("reload")}</Notice>} />
      <HelpDialog>{later ? <later.Help isUnlocked /> : <Loading />}</HelpDialog>
    </>
  );
}

speakToPatient();
start(() => <App />);
