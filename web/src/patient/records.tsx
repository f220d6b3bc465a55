// All records by year, and the search in their contents.
import { useEffect, useRef, useState } from "preact/hooks";
import { formatDay } from "../format.ts";
import { localDay, utcOffset } from "../local_time.ts";
import { Button, Empty, Loading, Notice, Page, TextField, Troubles } from "../parts/index.ts";
import { useKept } from "../route.ts";
import { say as sayLater } from "../words/later_records.ts";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/health.ts";
import { Section } from "./menu.tsx";
import { described, type HeldRecord, useReport } from "./operations.ts";
import { RecordList } from "./record_list.tsx";
import { ConfidentialHint } from "./representative.tsx";

const pageSize = 40;

// Returns the text once typing has paused, since a search reads every record.
export function useQuery(text: string): string {
  const [query, setQuery] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setQuery(text), 300);
    return () => clearTimeout(timer);
  }, [text]);
  return text && query.trim();
}

export function RecordsPage() {
  const [text, setText] = useKept("search", "");
  const search = useQuery(text);
  return (
    <Page title={say("all_records")} up={["health"]}>
      <TextField label={say("search")} type="search" value={text} onValue={setText} />
      <RecordsByYear key={search} search={search} />
      <p class="hint">{sayLater("later")}</p>
      <ConfidentialHint />
    </Page>
  );
}

export function NoRecords() {
  return (
    <Empty title={say("no_records")}>
      <p>{say("no_records_why")}</p>
    </Empty>
  );
}

// Keeps the order of the records.
function byYear(records: readonly HeldRecord[]): [year: string, records: HeldRecord[]][] {
  const years = new Set(records.map((record) => localDay(record).slice(0, 4)));
  return [...years].map((year) => [year, records.filter((record) => localDay(record).startsWith(year))]);
}

export function RecordsByYear({ search }: { search: string }) {
  const [newest, setNewest] = useKept("most", pageSize);
  const { report, error } = useReport("records", { ...described, newest, ...(search && { search, "utc-offset": utcOffset() }) });
  const shown = useRef(report); // stays while older records load
  shown.current = report ?? shown.current;
  if (!shown.current) return error ? <Troubles of={{ error }} /> : <Loading />;
  const { records, not_searched: unsearched } = shown.current;
  return (
    <>
      {records.length === 0 && (search ? <Empty title={tell("nothing_found", { text: search })}><p>{say("try_other_words")}</p></Empty> : <NoRecords />)}
      {shown.current.is_approximate && <Notice>{tell("similar_spelling", { text: search })}</Notice>}
      {unsearched > 0 && <p class="hint">{say("not_searched", { n: unsearched })}</p>}
      {byYear(records).map(([year, some]) => (
        <Section key={year} title={formatDay(year)}>
          <RecordList of={some} />
        </Section>
      ))}
      <Troubles of={{ error }} />
      {!report && !error && <Loading />}
      {records.length === newest && <Button onPress={() => setNewest(newest + 5 * pageSize)}>{sayCommon("show_older")}</Button>}
    </>
  );
}
