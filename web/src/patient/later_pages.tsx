// The pages of every tab but Home, by the rest of their addresses. Home does not wait for them to load.
import type { Path } from "../route.ts";
import { type AccountExtras, AccountPage } from "./account.tsx";
import { AddDocumentPage } from "./add_document.tsx";
import { CareTeamPage } from "./care_team.tsx";
import { EmergencyPage, FingerPage, HiddenPage, PreviewPage } from "./emergency.tsx";
import { AnswerPage, GivePage } from "./granting.tsx";
import { HealthPage, TopicPage, topics } from "./health.tsx";
import { HistoryPage } from "./history.tsx";
import { OfferPage } from "./offer.tsx";
import { RecordPage } from "./record.tsx";
import { RecordsPage } from "./records.tsx";
import { ResultsPage } from "./results.tsx";
import { SharedRecordsPage } from "./shared_records.tsx";
import { OwnCardPage, SharingPage } from "./sharing.tsx";
import { SummaryPage } from "./summary.tsx";

export { Help } from "./help.tsx";
export { OutdatedNotice } from "./outdated_notice.tsx";

export function health([what, which]: Path) {
  if (what === "records") return which ? <RecordPage name={which} /> : <RecordsPage />;
  if (what === "results") return <ResultsPage chosen={which} />;
  if (what === "summary") return <SummaryPage />;
  if (what === "add") return <AddDocumentPage />;
  const topic = topics.find((one) => one === what);
  return topic ? <TopicPage topic={topic} /> : <HealthPage />;
}

export function sharing([what, which, offer]: Path) {
  if (what === "answer" && which) return <AnswerPage question={which} />;
  if (what === "offer" && which) return <OfferPage id={which} />;
  if (what === "records" && which) return <SharedRecordsPage grant={which} />;
  if (what === "team") return <CareTeamPage hospital={which} />;
  if (what === "history") return <HistoryPage />;
  if (what === "card") return <OwnCardPage />;
  return what === "give" ? <GivePage first={which} offer={offer} /> : <SharingPage />;
}

export function emergency([what]: Path) {
  if (what === "preview") return <PreviewPage />;
  if (what === "finger") return <FingerPage />;
  return what === "hidden" ? <HiddenPage /> : <EmergencyPage />;
}

export function account(path: Path, extras: AccountExtras) {
  return <AccountPage path={path} extras={extras} />;
}
