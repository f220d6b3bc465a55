// What a clerk at a hospital's desk sees.
import "./style.css";
import { plainName } from "../doctor/identity.ts";
import { Shell, start } from "../parts/index.ts";
import { say } from "../words/desk.ts";
import { InviteDoctor, InvitePatient, Readmit, WhoLostAll } from "./admission.tsx";
import { Doctors } from "./doctors.tsx";
import { TakeFinger } from "./finger.tsx";
import { Log } from "./log.tsx";
import { Members } from "./members.tsx";
import { useReport } from "./operations.ts";
import { PatientPage, Patients } from "./patients.tsx";
import { Records } from "./records.tsx";
import { Today } from "./today.tsx";

const ofToday = ([what]: readonly string[]) => (what === "members" ? <Members /> : <Today />);

function ofPatients([what, patient]: readonly string[]) {
  if (!what) return <Patients />;
  if (what === "invite") return <InvitePatient />;
  if (what === "finger") return <TakeFinger />;
  if (what !== "readmit") return <PatientPage patient={what} />;
  return patient ? <Readmit patient={patient} /> : <WhoLostAll />;
}

function Desk() {
  const { report: status } = useReport("status", {});
  const { report } = useReport("disputes", {});
  const open = report?.disputes.filter((one) => !one.answered).length;
  return (
    <Shell
      who={status && plainName(status.identity)}
      places={[
        { path: "today", label: say("today"), icon: "hospital", waiting: open, page: ofToday },
        { path: "patients", label: say("patients"), icon: "people", page: ofPatients },
        { path: "doctors", label: say("doctors"), icon: "safety", page: ([what]) => (what === "invite" ? <InviteDoctor /> : <Doctors />) },
        { path: "records", label: say("records"), icon: "records", page: () => <Records /> },
        { path: "log", label: say("log"), icon: "eye", page: () => <Log /> },
      ]}
    />
  );
}

start(() => <Desk />);
