// The admin console, for a hospital's clerks and privacy officers.
import "./style.css";
import type { ComponentChildren } from "preact";
import { hospitalName } from "../names.ts";
import { Loading, Page, Shell, start } from "../parts/index.ts";
import { say as sayAudit } from "../words/audit.ts";
import { say } from "../words/desk.ts";
import { useAccount } from "./account.ts";
import { InviteDoctor, InvitePatient, InviteRegistered } from "./admission.tsx";
import { Doctors } from "./doctors.tsx";
import { Emergencies, useOpenEmergencies } from "./emergencies.tsx";
import { TakeFinger } from "./finger.tsx";
import { Log } from "./log.tsx";
import { Members } from "./members.tsx";
import { useReport } from "./operations.ts";
import { PatientPage, Patients } from "./patients.tsx";
import { Records } from "./records.tsx";
import { Today } from "./today.tsx";

function ForClerks({ children }: { children: ComponentChildren }) {
  const account = useAccount();
  if (!account) return <Loading />;
  return account.read_only ? <Page title={say("not_your_role")} lead={say("not_your_role_why")} up={["today"]} /> : children;
}

const forClerks = (page: ComponentChildren) => <ForClerks>{page}</ForClerks>;

const ofToday = ([what]: readonly string[]) => (what === "members" ? <Members /> : <Today />);

function ofPatients([what, patient]: readonly string[]) {
  if (!what) return <Patients />;
  if (what === "finger") return forClerks(<TakeFinger />);
  if (what !== "invite" && what !== "readmit") return <PatientPage patient={what} />;
  return forClerks(patient ? <InviteRegistered key={patient} patient={patient} /> : <InvitePatient />);
}

function Desk() {
  const account = useAccount();
  const toReview = useOpenEmergencies().report?.emergencies.length ?? 0;
  const { report } = useReport("disputes", {});
  const open = report?.disputes.filter((one) => !one.answered).length ?? 0;
  const errors = useReport("error-reports", {}).report?.reports.length ?? 0;
  const who = account && (
    <>
      <bdi>{account.person ?? hospitalName(account.identity)}</bdi>
      {account.read_only && <span class="hint">{say("privacy_officer")}</span>}
    </>
  );
  return (
    <Shell
      who={who}
      places={[
        { path: "today", label: say("today"), icon: "hospital", waiting: open + toReview + errors, page: ofToday },
        { path: "emergencies", label: sayAudit("emergencies"), icon: "emergency", page: () => <Emergencies /> },
        { path: "patients", label: say("patients"), icon: "people", page: ofPatients },
        { path: "doctors", label: say("doctors"), icon: "safety", page: ([what]) => (what === "invite" ? forClerks(<InviteDoctor />) : <Doctors />) },
        { path: "records", label: say("records"), icon: "records", page: () => <Records /> },
        { path: "log", label: say("log"), icon: "eye", page: ([patient]) => <Log patient={patient} /> },
      ]}
    />
  );
}

start(() => <Desk />);
