// Test results and measurements: the latest of each, and one of them over time.
import type { ComponentChildren } from "preact";
import type { ResultSeries } from "../api_types.ts";
import { hospitalName } from "../names.ts";
import { Details, Empty, Loading, Page, Troubles } from "../parts/index.ts";
import { Warnings, whenOf } from "../records/line.tsx";
import { Panels } from "../records/panels.tsx";
import { latestToneOf, toneOf, Value } from "../records/result_value.tsx";
import { ChartSources, SourceAlert } from "../records/sources.tsx";
import { Sparkline, Trend } from "../records/trend.tsx";
import { addressOf } from "../route.ts";
import { say } from "../words/health.ts";
import { say as sayRecords, tell as tellRecords } from "../words/records.ts";
import { Menu, MenuLink, Section } from "./menu.tsx";
import { recordAddress, useChart, useReport } from "./operations.ts";
import { isRecentlyFlagged, newestFirst, shortValue } from "./result_list.ts";

function useResults() {
  const held = useReport("results", { offline: true });
  const { report: chart, needsNetwork } = useChart();
  const whole = useReport("results", needsNetwork ? {} : undefined);
  const results = whole.report ?? held.report;
  return { results, all: results?.series, error: held.error, chart };
}

// Addresses stay in the browser's history after the app locks, so they name a record and a position instead of a test.
function keyOf(series: ResultSeries, all: readonly ResultSeries[]): string {
  const origin = (one: ResultSeries) => one.values.at(-1)?.record;
  const ids = all.filter((one) => origin(one) === origin(series)).map((one) => one.id);
  return `${origin(series)}-${ids.sort().indexOf(series.id)}`;
}

function Latest({ title, all, shows }: { title: string; all: ResultSeries[]; shows: (series: ResultSeries) => boolean }) {
  const shown = newestFirst(all.filter(shows));
  if (shown.length === 0) return null;
  return (
    <Section title={title}>
      <Menu>
        {shown.map((one) => (
          <MenuLink
            key={one.id}
            href={addressOf("health", "results", keyOf(one, all))}
            title={one.plain_name}
            tone={latestToneOf(one)}
            hint={whenOf(one.latest)}
          >
            <span class="measured">
              <span>
                <Value of={{ ...one.latest, value: shortValue(one) }} tone={latestToneOf(one)} />
              </span>
              <Sparkline of={one} />
            </span>
            <Warnings of={one.warnings} />
          </MenuLink>
        ))}
      </Menu>
    </Section>
  );
}

// A search that finds no result needs the warnings too: a silent feed may be the reason.
export function MatchingResults({ search }: { search: string }) {
  const { results, chart } = useResults();
  const matches = (one: ResultSeries) => one.search_words.toLowerCase().includes(search.toLowerCase());
  if (!results) return null;
  return (
    <>
      <Latest title={say("results")} all={results.series} shows={matches} />
      {chart && <SourceAlert of={chart} />}
    </>
  );
}

export function ResultsPage({ chosen }: { chosen?: string }) {
  const { results, all, error, chart } = useResults();
  const series = chosen && all?.find((one) => keyOf(one, all) === chosen);
  const limits = chart && <ChartSources of={chart} />;
  if (series) return <OverTime of={series} limits={limits} />;
  const kindOf = (one: ResultSeries) => (one.is_vital_sign ? "measurements" : "laboratory");
  const kinds = [...new Set(newestFirst(all?.filter((one) => !isRecentlyFlagged(one)) ?? []).map(kindOf))];
  return (
    <Page title={say("results")} up={["health"]}>
      <Troubles of={{ error }} />
      {!all && !error && <Loading />}
      {all?.length === 0 && <Empty title={say("none_recorded")} />}
      {all && <Latest title={say("flagged_lately")} all={all} shows={isRecentlyFlagged} />}
      {all &&
        kinds.map((kind) => (
          <Latest key={kind} title={say(kind)} all={all} shows={(one) => !isRecentlyFlagged(one) && kindOf(one) === kind} />
        ))}
      {results && results.panels.length > 0 && (
        <Details summary={sayRecords("by_date")}>
          <Panels
            of={results}
            sourceAddress={recordAddress}
            seriesAddress={(one) => addressOf("health", "results", keyOf(one, results.series))}
          />
        </Details>
      )}
      {limits}
    </Page>
  );
}

function OverTime({ of: series, limits }: { of: ResultSeries; limits: ComponentChildren }) {
  const otherNames = [series.name, ...series.other_names].filter((name) => name !== series.plain_name);
  return (
    <Page title={series.plain_name} up={["health", "results"]}>
      <section class="card">
        <p class="latest">
          <Value of={series.latest} />
          <span class="hint">{whenOf(series.latest)}</span>
        </p>
        <Warnings of={series.warnings} />
        {series.latest.flag && <p>{say(toneOf(series.latest) === "danger" ? "critical_advice" : "flagged_advice")}</p>}
        {series.values.length > 1 && <Trend of={{ ...series, name: series.plain_name }} />}
      </section>
      {otherNames.length > 0 && (
        <Details summary={say("recorded_as")}>
          {otherNames.map((name) => (
            <p dir="auto">{name}</p>
          ))}
        </Details>
      )}
      <Section title={say("all_values")}>
        <Menu>
          {series.values.map((one) => (
            <MenuLink href={recordAddress(one.record)} title={whenOf(one)} tone={toneOf(one)} hint={hospitalName(one.hospital)}>
              <Value of={one} />
              {one.range && <span class="contents">{tellRecords("range_is", { range: one.range })}</span>}
            </MenuLink>
          ))}
        </Menu>
      </Section>
      {limits}
    </Page>
  );
}
