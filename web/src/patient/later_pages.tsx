// The patient's pages but the first one. A phone loads them while she is busy with the first screens.
import type { ComponentChildren } from "preact";
import { EmergencyPage } from "./emergency.tsx";
import { AnswerPage, GivePage } from "./granting.tsx";
import { RecordPage } from "./record.tsx";
import { RecordsPage } from "./records.tsx";
import { SafetyPage } from "./safety.tsx";
import { SharingPage } from "./sharing.tsx";
import { SummaryPage } from "./summary.tsx";

export function records([name]: readonly string[]) {
  if (!name) return <RecordsPage />;
  return name === "summary" ? <SummaryPage /> : <RecordPage name={name} />;
}

export function sharing([what, which]: readonly string[]) {
  if (what === "answer" && which) return <AnswerPage question={which} />;
  return what === "give" ? <GivePage first={which} /> : <SharingPage />;
}

export const emergency = () => <EmergencyPage />;
export const safety = (more: ComponentChildren) => <SafetyPage more={more} />;
