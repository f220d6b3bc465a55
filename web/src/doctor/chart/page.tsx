// A patient's chart: the banner that stays, one line on completeness, tabs, and beside them the form that is being filled in.
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import type { DoctorSummary } from "../../api_types.ts";
import { formatDay, formatTime } from "../../format.ts";
import { hospitalName } from "../../names.ts";
import { Button, Details, Icon, Loading, Troubles } from "../../parts/index.ts";
import { ChartView, Footnotes } from "../../records/chart_view.tsx";
import { Glance } from "../../records/glance.tsx";
import { Warnings } from "../../records/line.tsx";
import { addressOf, type Path, scrollBack } from "../../route.ts";
import { say, tell } from "../../words/chart.ts";
import { say as sayCommon } from "../../words/common.ts";
import { Later } from "../later.tsx";
import { usePatient } from "../names.tsx";
import { call, useReport } from "../operations.ts";
import { useReading } from "../reading.tsx";
import { openForm } from "./drafts.ts";
import { Drafts, FormPanel } from "./forms.tsx";
import { useNewRecords } from "./news.tsx";
import { Results } from "./results.tsx";
import type { Scope } from "./scope.ts";
import { Sources } from "./source.tsx";
import { Summary } from "./summary.tsx";
import { Timeline } from "./timeline.tsx";

interface Input {
  scope: Scope;
  path: Path; // below the chart's address
  basis: string; // what was asked for, or when
  news: ComponentChildren; // what is being fetched, or did not come
  access: ComponentChildren; // the tab on the doctor's right to read
}

const tabs = ["summary", "results", "timeline", "all", "access"] as const;

export function ChartPage({ scope: given, path: [tab = "summary", ...rest], basis, news, access }: Input) {
  const { report, error } = useReport("chart", { ...given.input, brief: true });
  const chart = error ? undefined : report?.summary;
  const { patient } = given;
  const { isBusy, pages } = useReading("case" in given.input ? given.input.case : patient);
  const scope = { ...given, newRecords: useNewRecords(patient, chart, isBusy || !!pages), corrections: chart?.corrections };
  const { isKnown } = usePatient(patient);
  const content = () => {
    if (tab === "access") return access;
    if (tab === "ask")
      return <Later draw={({ Ask }) => <Ask patient={patient} done={() => location.assign(addressOf("patients", patient))} />} />;
    if (tab === "write" || tab === "correct") return <Later draw={({ Write }) => <Write patient={patient} corrects={rest[0]} />} />;
    if (!chart) return !error && <Loading />;
    if (tab === "results") return <Results scope={scope} chosen={rest[0]} />;
    if (tab === "timeline") return <Timeline scope={scope} />;
    if (tab === "record") return <Sources scope={scope} records={rest} />;
    return tab === "all" ? <WholeChart scope={scope} /> : <Summary of={chart} scope={scope} />;
  };
  return (
    <div class="page patient-chart">
      <Banner of={chart} scope={scope} />
      {chart && (chart.read > 0 || !chart.is_complete) && <Completeness of={chart} basis={basis} />}
      {chart && <Freshness of={chart} scope={scope} />}
      <Troubles of={{ error }} />
      {news}
      <div class="toolbar no-print">
        <ul class="tabs" aria-label={say("parts")}>
          {tabs.map((one) => (
            <li key={one}>
              <a href={scope.address(one)} aria-current={one === (tab === "record" ? "timeline" : tab) ? "page" : undefined}>
                {say(one)}
              </a>
            </li>
          ))}
        </ul>
        <div class="actions">
          <Button kind="main" icon="write" onPress={() => openForm(patient, "note")}>
            {say("note")}
          </Button>
          {isKnown && (
            <a class="button" href={scope.address("ask")}>
              {say("ask")}
            </a>
          )}
          {isKnown && (
            <a class="button" href={scope.address("write")}>
              {say("add_files")}
            </a>
          )}
        </div>
      </div>
      <Drafts scope={scope} />
      <div class="workspace">
        <FormPanel scope={scope} chart={chart} />
        <div class={`tab tab-${tab}`}>
          {content()}
          {chart && (tab === "results" || tab === "timeline") && <Footnotes of={chart} />}
        </div>
      </div>
    </div>
  );
}

// The program's sentences beside it on paper are in UTC.
const nowInUtc = () => `${new Date().toISOString().slice(0, 16).replace("T", " ")} UTC`;

// Says for each hospital how recent the chart is, and what is new or can still be retrieved.
function Freshness({ of: chart, scope }: { of: DoctorSummary; scope: Scope }) {
  const hospitals = chart.hospitals
    .filter((one) => one.follows.length > 0 || one.cutoff !== null || one.as_of !== null)
    .map(({ hospital, as_of, follows, cutoff, is_behind }) => {
      const known = { hospital: hospitalName(hospital), time: formatTime(as_of ?? 0) };
      if (is_behind && as_of !== null) return say("hospital_behind", known);
      if (follows.length === 0 && cutoff === null) return say("hospital_as_of", known);
      return say(as_of === null ? "hospital_silent" : follows.length > 0 ? "hospital_follows" : "hospital_fixed", known);
    });
  const retrieve = async () => {
    const all = new Set<string>();
    for (let hasMore = true; hasMore; ) {
      const { report, troubles } = await call("refresh", { known: scope.patient, documents: true, page: true });
      for (const one of troubles) all.add(one);
      hasMore = report.has_more;
    }
    if (all.size > 0) throw new Error([...all].join("\n"));
  };
  const changed = scope.newRecords?.size ?? 0;
  return (
    <>
      {hospitals.length > 0 && (
        <p class="hint" dir="auto">
          {hospitals.join(" · ")}
        </p>
      )}
      {(changed > 0 || chart.retrievable > 0) && (
        <div class="actions no-print">
          {changed > 0 && <strong role="status">{say("new_since_look", { n: changed })}</strong>}
          {chart.retrievable > 0 && <Button onPress={retrieve}>{say("retrieve_shared", { n: chart.retrievable })}</Button>}
        </div>
      )}
    </>
  );
}

function Banner({ of: chart, scope }: { of?: DoctorSummary; scope: Scope }) {
  const listed = usePatient(scope.patient);
  const name = chart?.patient.name || listed.name;
  const born = chart?.patient.birth_date || listed.born;
  const cutoff = chart?.cutoff?.text;
  const limits = [cutoff, chart?.following].filter(Boolean).join(" ");
  const banner = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    scrollBack();
    banner.current?.querySelector("h1")?.focus({ preventScroll: true });
    // What gets the focus must not scroll under the banner.
    const { style } = document.documentElement;
    const watcher = new ResizeObserver(() => style.setProperty("--banner", `${banner.current?.offsetHeight ?? 0}px`));
    if (banner.current) watcher.observe(banner.current);
    return () => watcher.disconnect();
  }, []);
  useEffect(() => {
    document.title = `${[name, born, say("chart")].filter(Boolean).join(" · ")} · Caduceus`;
    const headSheets = () =>
      document.documentElement.style.setProperty(
        "--sheet",
        JSON.stringify([name, born || scope.patient, say("printed", { time: nowInUtc() }), limits].filter(Boolean).join(" · ")),
      );
    addEventListener("beforeprint", headSheets);
    return () => {
      removeEventListener("beforeprint", headSheets);
      document.documentElement.style.removeProperty("--sheet");
    };
  }, [name, born, limits, say("chart")]);
  // What an open emergency brought is in the chart by consent, too.
  const cases = useReport("emergency-cases", { offline: true, brief: true }).report?.cases;
  const isEmergency = "case" in scope.input || cases?.some((one) => one.patient === scope.patient);
  return (
    <div class={isEmergency ? "patient-banner emergency" : "patient-banner"} ref={banner}>
      <div class="identity">
        <h1 tabIndex={-1} dir="auto">
          {name}
        </h1>
        {chart && (
          <p>
            {[born ? say("born", { day: formatDay(born) }) : say("no_birth_date"), chart.patient.age, chart.patient.sex]
              .filter(Boolean)
              .join(" · ")}
          </p>
        )}
        {chart?.patient.record_numbers.map(([hospital, number]) => (
          <small key={hospital} class="quiet">
            {tell("record_number", { number, hospital: hospitalName(hospital) })}
          </small>
        ))}
        {isEmergency && <span class="label danger">{say("emergency_access")}</span>}
      </div>
      {cutoff && <p class="caution">{cutoff}</p>}
      {chart && <Warnings of={chart.patient.warnings} />}
      {chart && chart.read > 0 && chart.read === chart.own && <p class="caution">{say("only_own")}</p>}
      {chart &&
        (chart.read > 0 || chart.unread_allergies.length + chart.unread_keywords.length > 0 ? (
          <Glance of={chart} sourceAddress={scope.source} />
        ) : (
          <p class="caution">{say("allergies_unknown")}</p>
        ))}
    </div>
  );
}

// Each fault has a line. The consent's scope is always there, so it must not look like one. The fold explains the rest.
function Completeness({ of: chart, basis }: { of: DoctorSummary; basis: string }) {
  const elsewhere = [chart.cutoff?.text, chart.following, ...chart.patient.warnings];
  const line = (
    <>
      <Icon name="info" />
      <span dir="auto">
        {say("made_of", { n: chart.read })} {chart.following || `${basis} ${say("may_have_others")}`}
      </span>
    </>
  );
  return (
    <div class="completeness">
      <Warnings of={chart.gaps.filter((one) => !elsewhere.includes(one))} />
      <Details summary={line}>
        {chart.following && <p dir="auto">{basis}</p>}
        {chart.completeness
          .filter((one) => !chart.gaps.includes(one))
          .map((one) => (
            <p key={one} dir="auto">
              {one}
            </p>
          ))}
      </Details>
    </div>
  );
}

function WholeChart({ scope }: { scope: Scope }) {
  const { report, error } = useReport("chart", scope.input);
  if (!report || error) return error ? <Troubles of={{ error }} /> : <Loading />;
  return (
    <>
      <div class="actions">
        <Button icon="print" onPress={() => print()}>
          {sayCommon("print")}
        </Button>
      </div>
      <ChartView of={report.summary} sourceAddress={scope.source} hasHead={false} />
    </>
  );
}
