// The patient's pages.
import type { ComponentChildren } from "preact";
import { Shell } from "../parts/index.ts";
import { say } from "../words/patient.ts";
import { AccessesPage } from "./accesses.tsx";
import { AnswerPage } from "./answer.tsx";
import { EmergencyPage } from "./emergency.tsx";
import { GivePage } from "./give.tsx";
import { useReport } from "./operations.ts";
import { useOwnName } from "./own_name.tsx";
import { RecordPage } from "./record.tsx";
import { RecordsPage } from "./records.tsx";
import { SafetyPage } from "./safety.tsx";
import { SharingPage } from "./sharing.tsx";
import { SummaryPage } from "./summary.tsx";

function records([name]: readonly string[]) {
  if (!name) return <RecordsPage />;
  return name === "summary" ? <SummaryPage /> : <RecordPage name={name} />;
}

function sharing([what, which]: readonly string[]) {
  if (what === "answer" && which) return <AnswerPage question={which} />;
  return what === "give" ? <GivePage first={which} /> : <SharingPage />;
}

// `news` stands above every page, and `safety` is one more card of that page.
export function PatientPages({ news, safety }: { news?: ComponentChildren; safety?: ComponentChildren }) {
  const waiting = useReport("requests", { offline: true }).report?.requests.length;
  return (
    <Shell
      who={useOwnName()}
      news={news}
      places={[
        { path: "accesses", label: say("accesses"), icon: "eye", waiting, page: () => <AccessesPage /> },
        { path: "records", label: say("records"), icon: "records", page: records },
        { path: "sharing", label: say("sharing"), icon: "share", page: sharing },
        { path: "emergency", label: say("emergency"), icon: "emergency", page: () => <EmergencyPage /> },
        { path: "safety", label: say("safety"), icon: "safety", page: () => <SafetyPage more={safety} /> },
      ]}
    />
  );
}
