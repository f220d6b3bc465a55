// The admin console, for a hospital's clerks and privacy officers.
import "./style.css";
import type { ComponentChildren } from "preact";
import { keepDrafts } from "../drafts/use_draft.tsx";
import { watchSession } from "../house/session_watch.tsx";
import { hospitalName } from "../names.ts";
import { Loading, Page, Shell, start } from "../parts/index.ts";
import { say as sayAudit } from "../words/audit.ts";
import { say } from "../words/desk.ts";
import { type OperationName, useAccount, useMay } from "./account.ts";
import { Emergencies, useOpenEmergencies } from "./emergencies.tsx";
import { Log } from "./log.tsx";
import { Later } from "./later.ts";
import { useReport } from "./operations.ts";
import { PatientPage, Patients } from "./patients.tsx";
import { Records } from "./records.tsx";
import { Today } from "./today.tsx";
import { OrderPage } from "./orders.tsx";
import { StaffLog } from "./staff_log.tsx";
import { staffWord } from "../words/staff_actions.ts";

function IfAllowed({ operation, children }: { operation: OperationName; children: ComponentChildren }) {
  const isAllowed = useMay(operation);
  if (!useAccount()) return <Loading />;
  return isAllowed ? children : <Page title={say("not_your_role")} lead={say("not_your_role_why")} up={["today"]} />;
}

const needing = (operation: OperationName, page: ComponentChildren) => <IfAllowed operation={operation}>{page}</IfAllowed>;

function ofToday([what, id]: readonly string[]) {
  if (what === "order" && id) return <OrderPage key={id} id={id} />;
  return what === "members" ? <Later draw={({ Members }) => <Members />} /> : <Today />;
}

const ofLog = ([what, patient]: readonly string[]) =>
  what === "staff" ? needing("staff-log", <StaffLog patient={patient} />) : needing("log", <Log patient={what} />);

function ofPatients([what, patient]: readonly string[]) {
  if (!what) return <Patients />;
  if (what === "paper") return needing("enrol-on-paper", <Later draw={({ EnrolOnPaper }) => <EnrolOnPaper key={patient} patient={patient} />} />);
  if (what === "finger") return needing("finger-code", <Later draw={({ TakeFinger }) => <TakeFinger />} />);
  if (what !== "invite" && what !== "readmit") return <PatientPage patient={what} />;
  return needing("invite", <Later key={patient} draw={(pages) => (patient ? <pages.InviteRegistered patient={patient} /> : <pages.InvitePatient />)} />);
}

function Desk() {
  const account = useAccount();
  const toReview = useOpenEmergencies().report?.emergencies.length ?? 0;
  const { report } = useReport("disputes", {});
  const open = report?.disputes.filter((one) => !one.answered).length ?? 0;
  const errors = useReport("error-reports", {}).report?.reports.length ?? 0;
  const orders = useReport("orders", {}).report?.orders.filter((one) => one.may_approve || one.objected).length ?? 0;
  const isHidden = !useMay("log");
  const who = account && (
    <>
      <bdi>{account.person ?? hospitalName(account.identity)}</bdi>
      {account.person && <span class="hint">{staffWord("role", account.role ?? "")}</span>}
    </>
  );
  return (
    <Shell
      who={who}
      places={[
        { path: "today", label: say("today"), icon: "hospital", waiting: open + toReview + errors + orders, page: ofToday },
        { path: "emergencies", label: sayAudit("emergencies"), icon: "emergency", isHidden, page: () => needing("emergencies", <Emergencies />) },
        { path: "patients", label: say("patients"), icon: "people", page: ofPatients },
        { path: "doctors", label: say("doctors"), icon: "safety", page: ([what]) => (what === "invite" ? needing("invite", <Later draw={({ InviteDoctor }) => <InviteDoctor />} />) : <Later draw={({ Doctors }) => <Doctors />} />) },
        { path: "records", label: say("records"), icon: "records", page: () => <Records /> },
        { path: "log", label: say("log"), icon: "eye", isHidden, page: ofLog },
      ]}
    />
  );
}

start(() => <Desk />);
watchSession();
keepDrafts();
