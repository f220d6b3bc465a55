// A patient's chart: the banner that stays, one line on its sources, tabs, and beside them the form that is being filled in.
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { ChartAlert, DoctorSummary } from "../../api_types.ts";
import { formatDay, formatTime } from "../../format.ts";
import { withPlainDates } from "../../local_time.ts";
import { hospitalName, plainId } from "../../names.ts";
import { Button, Loading, Troubles } from "../../parts/index.ts";
import { Glance } from "../../records/glance.tsx";
import { Warnings } from "../../records/line.tsx";
import { ChartSources, SourcesLine } from "../../records/sources.tsx";
import { addressOf, type Path, scrollBack } from "../../route.ts";
import { say, tell } from "../../words/chart.ts";
import { Later } from "../later.tsx";
import { usePatient } from "../names.tsx";
import { call, useReport } from "../operations.ts";
import { onlyReads } from "../reader.ts";
import { useReading } from "../reading.tsx";
import { openForm } from "./drafts.ts";
import { Drafts, FormPanel } from "./forms.tsx";
import { useNewRecords } from "./news.tsx";
import type { Scope } from "./scope.ts";
import { Summary } from "./summary.tsx";
import { Timeline } from "./timeline.tsx";

interface Input {
  scope: Scope;
  path: Path; // below the chart's address
  news: (loaded?: DoctorSummary) => ComponentChildren; // what is being fetched, or did not come; it gets no chart while that is loading
  retry?: ComponentChildren; // the button of an alert that advises to try again
  access: ComponentChildren; // the tab on the doctor's right to read
}

const tabs = ["summary", "results", "timeline", "all", "access"] as const;

// A chart is loading from its first page until it has been asked for again after its last one.
function useIsLoading(isFetching: boolean, again: () => Promise<void>): boolean {
  const [isOutdated, setOutdated] = useState(isFetching);
  useLayoutEffect(() => {
    let isLatest = true;
    if (isFetching) setOutdated(true);
    else if (isOutdated) void again().then(() => isLatest && setOutdated(false));
    return () => {
      isLatest = false;
    };
  }, [isFetching, again]);
  return isFetching || isOutdated;
}

export function ChartPage({ scope: given, path: [tab = "summary", ...rest], news, retry, access }: Input) {
  const { report, error, again } = useReport("chart", { ...given.input, brief: true });
  const chart = error ? undefined : report?.summary;
  const { patient } = given;
  const { isBusy, isAsking, pages } = useReading("case" in given.input ? given.input.case : patient);
  const scope = { ...given, newRecords: useNewRecords(patient, chart, isBusy || !!pages), corrections: chart?.corrections };
  const isLoading = useIsLoading(isBusy || !!pages || (!!isAsking && !!chart?.waiting), again);
  const { isKnown } = usePatient(patient);
  // Until the hospitals' first answer, an empty chart cannot tell whether one of them is down, or a consent is missing.
  const [asked, setAsked] = useState("");
  const isFirstListing = asked !== patient && !("case" in given.input) && !error && !chart?.read;
  useEffect(() => {
    if (isFirstListing && isAsking === false) void again().then(() => setAsked(patient));
  }, [isFirstListing, isAsking, patient]);
  const content = () => {
    if (tab === "access")
      return (
        <>
          {access}
          <Later quietly draw={({ AboutCharts }) => <AboutCharts following={chart?.following} />} />
        </>
      );
    if (tab === "ask")
      return <Later draw={({ Ask }) => <Ask patient={patient} done={() => location.assign(addressOf("patients", patient))} />} />;
    if (onlyReads && (tab === "write" || tab === "correct" || error))
      return <Later draw={({ NeedsPassphrase }) => <NeedsPassphrase then={["patients", patient]} />} />;
    if (tab === "write" || tab === "correct") return <Later draw={({ Write }) => <Write scope={scope} corrects={rest[0]} />} />;
    if (!chart || isFirstListing) return !error && <Loading />;
    if (tab === "results") return <Later draw={({ Results }) => <Results scope={scope} chosen={rest[0]} />} />;
    if (tab === "timeline") return <Timeline scope={scope} />;
    if (tab === "record") return <Later draw={({ Sources }) => <Sources scope={scope} records={rest} />} />;
    return tab === "all" ? <Later draw={({ WholeChart }) => <WholeChart scope={scope} />} /> : <Summary of={chart} scope={scope} />;
  };
  return (
    <div class="page patient-chart" data-records={chart?.read}>
      <Banner of={chart} scope={scope} />
      {chart && !isFirstListing && isLoading && <SourcesLine of={withoutAlert(chart)} />}
      {chart && !isFirstListing && !isLoading && (
        <ChartSources of={chart} button={(action) => (action === "retry" ? retry : <AlertButton action={action} scope={scope} />)} />
      )}
      {chart && !isFirstListing && <NewRecords of={chart} scope={scope} />}
      <Troubles of={{ error }} />
      {!isFirstListing && news(isLoading ? undefined : chart)}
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
          <a class="button" href={scope.address("write")}>
            {say("add_files")}
          </a>
        </div>
      </div>
      {!onlyReads && <Drafts scope={scope} />}
      <div class="workspace">
        {!onlyReads && <FormPanel scope={scope} chart={chart} />}
        <div class={`tab tab-${tab}`}>{content()}</div>
      </div>
    </div>
  );
}

// Nothing has failed while the missing records may still arrive, so the grey line says what the chart lacks.
function withoutAlert({ sources }: DoctorSummary) {
  return { sources: { ...sources, line: [sources.line, sources.alert?.text].filter(Boolean).join(" ") } };
}

function AlertButton({ action, scope }: { action: ChartAlert["action"]; scope: Scope }) {
  if (action === "unlock_again")
    return (
      <a class="button no-print" href={addressOf("emergency")}>
        {say("unlock_again")}
      </a>
    );
  if ("case" in scope.input || action !== "ask_consent") return null;
  return (
    <a class="button no-print" href={scope.address("ask")}>
      {say("ask_again")}
    </a>
  );
}

// Says what is new, or can still be retrieved.
function NewRecords({ of: chart, scope }: { of: DoctorSummary; scope: Scope }) {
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
  if (changed + chart.retrievable === 0) return null;
  return (
    <div class="actions no-print">
      {changed > 0 && <strong role="status">{say("new_since_look", { n: changed })}</strong>}
      {chart.retrievable > 0 && <Button onPress={retrieve}>{say("retrieve_shared", { n: chart.retrievable })}</Button>}
    </div>
  );
}

function Banner({ of: chart, scope }: { of?: DoctorSummary; scope: Scope }) {
  const listed = usePatient(scope.patient);
  const name = chart?.patient.name || listed.name;
  const born = chart?.patient.birth_date || listed.born;
  const home = useReport("status", { offline: true }).report?.hospital ?? "";
  const numbers = chart?.patient.record_numbers.filter(([hospital]) => plainId(hospital) === plainId(home));
  // Every printed sheet says what the chart lacks.
  const limits = withPlainDates(chart?.is_complete ? chart.sources.line : (chart?.gaps.join(" ") ?? ""));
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
        JSON.stringify(
          [name, born ? formatDay(born) : scope.patient, say("printed", { time: formatTime(Date.now()) }), limits]
            .filter(Boolean)
            .join(" · "),
        ),
      );
    addEventListener("beforeprint", headSheets);
    return () => {
      removeEventListener("beforeprint", headSheets);
      document.documentElement.style.removeProperty("--sheet");
    };
  }, [name, born, limits, say("chart")]);
  // What an open emergency brought is in the chart by consent, too.
  const cases = useReport("emergency-cases", onlyReads ? undefined : { offline: true, brief: true }).report?.cases;
  const isEmergency = "case" in scope.input || cases?.some((one) => one.patient === scope.patient && one.state === "open");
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
        {numbers?.map(([hospital, number]) => (
          <small key={hospital} class="quiet">
            {tell("record_number", { number, hospital: hospitalName(hospital) })}
          </small>
        ))}
        {isEmergency && <span class="label danger">{say("emergency_access")}</span>}
      </div>
      {chart && <Warnings of={chart.patient.warnings} />}
      {chart &&
        (chart.read > 0 || chart.unread_allergies.length + chart.unread_keywords.length > 0 ? (
          <Glance of={chart} sourceAddress={scope.source} />
        ) : (
          <p>{say("allergies_unknown")}</p>
        ))}
    </div>
  );
}
