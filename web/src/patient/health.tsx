// The Health tab: the chart by the topics that a patient looks for.
import type { ChartSection } from "../api_types.ts";
import { Empty, type IconName, Loading, Page, TextField, Troubles } from "../parts/index.ts";
import type { Chart } from "../records/chart.ts";
import { ChartView } from "../records/chart_view.tsx";
import { Labels, Warnings } from "../records/line.tsx";
import { SourceAlert, SourcesLine } from "../records/sources.tsx";
import { addressOf, useKept } from "../route.ts";
import { say } from "../words/health.ts";
import { say as sayLater } from "../words/later_records.ts";
import { say as sayPatient } from "../words/patient.ts";
import { Menu, MenuLink, Section } from "./menu.tsx";
import { MissingNumbers } from "./missing_numbers.tsx";
import { described, recordAddress, useChart, useReport } from "./operations.ts";
import { NamedRecords, RecordList } from "./record_list.tsx";
import { NoRecords, RecordsByYear, useQuery } from "./records.tsx";
import { MatchingResults } from "./results.tsx";

const icons = {
  alerts: "warning",
  allergies: "safety",
  medicines: "medicine",
  conditions: "heart",
  results: "results",
  vaccinations: "syringe",
  documents: "records",
  other: "hospital",
} satisfies Record<string, IconName>;
type Topic = keyof typeof icons;
export const topics = Object.keys(icons) as Topic[];

// A section without a page does not compile.
const topicOf: Record<ChartSection["key"], Topic> = {
  alerts: "alerts",
  directives: "alerts",
  implants: "alerts",
  pregnancy: "alerts",
  allergies: "allergies",
  past_allergies: "allergies",
  medicines: "medicines",
  paused_medicines: "medicines",
  stopped_medicines: "medicines",
  planned_medicines: "medicines",
  past_medicines: "medicines",
  problems: "conditions",
  past_problems: "conditions",
  results: "results",
  vital_signs: "results",
  immunizations: "vaccinations",
  documents: "documents",
  not_understood: "other",
  procedures: "other",
  other_entries: "other",
};

const sectionsOf = (chart: Chart, topic: Topic) => chart.sections.filter(({ key }) => topicOf[key] === topic);
const isCurrentList = ({ key }: ChartSection) => key === "allergies" || key === "medicines" || key === "problems";

export function HealthPage() {
  const [text, setText] = useKept("search", "");
  const search = useQuery(text);
  return (
    <Page title={sayPatient("health")}>
      <TextField label={say("search")} type="search" value={text} onValue={setText} />
      {search && <MatchingResults search={search} />}
      {search ? <RecordsByYear key={search} search={search} /> : <Overview />}
      <p class="hint">{sayLater("later")}</p>
    </Page>
  );
}

function Overview() {
  const recent = useReport("records", { ...described, newest: 5 });
  const { report: chart, error } = useChart();
  return (
    <>
      <Troubles of={{ error: error || recent.error }} />
      {chart && <Warnings of={chart.patient.warnings} />}
      {chart && <SourceAlert of={chart} />}
      <MissingNumbers />
      <Menu>
        {topics.map((topic) => (
          <TopicLink key={topic} topic={topic} chart={chart} />
        ))}
      </Menu>
      <Menu>
        <MenuLink href={addressOf("health", "records")} icon="search" title={say("all_records")} />
        <MenuLink href={addressOf("health", "summary")} icon="print" title={sayPatient("summary_title")} hint={say("summary_hint")} />
        <MenuLink href={addressOf("health", "add")} icon="camera" title={say("add_document")} />
      </Menu>
      {recent.report?.records.length === 0 ? (
        <NoRecords />
      ) : (
        <Section title={say("latest_records")}>
          {recent.report ? <RecordList of={recent.report.records} /> : !recent.error && <Loading />}
        </Section>
      )}
    </>
  );
}

// Names only allergies, since somebody may be looking over their shoulder.
function TopicLink({ topic, chart }: { topic: Topic; chart?: Chart }) {
  const lines = chart ? sectionsOf(chart, topic).flatMap(({ key }) => (topic === "alerts" || key === "allergies" ? chart[key] : [])) : [];
  if (topic === "alerts" && lines.length === 0) return null;
  const named = topic === "allergies" ? lines.slice(0, 3) : [];
  const more = lines.length - named.length;
  return (
    <MenuLink
      href={addressOf("health", topic)}
      icon={icons[topic]}
      title={say(topic)}
      hint={named.length > 0 && more > 0 && say("and_more", { n: more })}
    >
      {named.map((line) => (
        <span class="contents">
          <bdi>{line.headline}</bdi>
          <Labels of={line} />
          {line.warnings.length > 0 && <span class="tag warning">{say("has_warning")}</span>}
        </span>
      ))}
    </MenuLink>
  );
}

function TopicContent({ topic, chart }: { topic: Topic; chart: Chart }) {
  const sections = sectionsOf(chart, topic).map((one): ChartSection => {
    const title = isCurrentList(one) ? say("current") : one.key === "immunizations" ? say("recorded") : one.title;
    return { ...one, title, rank: one.rank === "more" && one.key !== "other_entries" ? "main" : one.rank };
  });
  const files = topic === "documents" ? chart.left_out.filter((one) => one.reason === "document") : [];
  const stays = topic === "other" ? chart.stays : [];
  const visits = chart.visits.filter((one) => topic === "other" || (topic === "conditions" && one.diagnoses.length > 0));
  const isEmpty = files.length + stays.length + visits.length === 0 && sections.every((one) => chart[one.key].length === 0 && !one.empty);
  return (
    <>
      <SourceAlert of={chart} />
      {isEmpty && <Empty title={say("none_recorded")} />}
      {files.length > 0 && <NamedRecords names={files.map((one) => one.record)} />}
      <ChartView of={{ ...chart, sections, stays, visits, left_out: [], set_aside: [] }} hasHead={false} sourceAddress={recordAddress} />
      <SourcesLine of={chart} />
    </>
  );
}

export function TopicPage({ topic }: { topic: Topic }) {
  const { report: chart, error } = useChart();
  return (
    <Page title={say(topic)} up={["health"]}>
      <Troubles of={{ error }} />
      {chart ? <TopicContent topic={topic} chart={chart} /> : !error && <Loading />}
    </Page>
  );
}
