// Every access to the patient's records, the newest first.
import { Card, Empty, List, Loading, Page, Troubles } from "../parts/index.ts";
import { useKept } from "../route.ts";
import { say } from "../words/patient.ts";
import { AccessCard, Completeness } from "./accesses.tsx";
import { EarlierGaps, useHasEarlierGaps } from "./earlier_keys.tsx";
import { EmergencyAccess, recentAccesses, useHistory } from "./emergency_access.tsx";
import { linkUseWords } from "./outside_news.tsx";
import { StaffActivity } from "./staff_activity.tsx";

export function HistoryPage() {
  const [newest, setNewest] = useKept("newest", recentAccesses);
  const { report, again, error, emergencies, consented } = useHistory(newest);
  const hasGaps = useHasEarlierGaps();
  const cutAt = report?.accesses[newest - 1]?.time ?? 0;
  const entries = [
    ...consented.map((one) => ({ time: one.time, id: `${one.time} ${one.grant}`, card: <AccessCard of={one} /> })),
    ...(report?.link_uses ?? []).map(linkUseWords).map(({ time, title, hint }, i) => ({
      time,
      id: `link ${i}`,
      card: (
        <Card title={title}>
          <p class="hint">{hint}</p>
        </Card>
      ),
    })),
    ...emergencies.map((one) => ({ time: one.whole.time, id: one.id, card: <EmergencyAccess of={one} /> })),
  ]
    .filter((one) => one.time >= cutAt)
    .sort((a, b) => b.time - a.time);
  return (
    <Page title={say("accesses_title")} up={["sharing"]}>
      <Completeness onAsked={again} maxAge={60_000} />
      <EarlierGaps />
      <StaffActivity />
      <Troubles of={{ error }} />
      {!report && !error && <Loading />}
      {report && entries.length === 0 && !hasGaps && (
        <Empty title={say("nobody_read")}>
          <p>{say("nobody_read_why")}</p>
        </Empty>
      )}
      <List of={entries} keyOf={(one) => one.id} each={(one) => one.card} onMore={cutAt ? () => setNewest(newest * 5) : undefined} />
    </Page>
  );
}
