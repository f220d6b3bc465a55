// The records and stays of all hospitals, the newest first, and the search in their contents.
import { useEffect, useState } from "preact/hooks";
import type { ChartStay, TimelineRecord } from "../../api_types.ts";
import { formatClock, formatDate, formatDay } from "../../format.ts";
import { localDay, utcOffset } from "../../local_time.ts";
import { doctorName, hospitalName } from "../../names.ts";
import { List, Loading, Notice, Select, TextField, Troubles } from "../../parts/index.ts";
import { OriginMark } from "../../records/origin.tsx";
import { StatusLabel } from "../../records/status.tsx";
import { daysOf } from "../../records/visits.tsx";
import { useKept } from "../../route.ts";
import { say } from "../../words/chart.ts";
import { useReport } from "../operations.ts";
import { NewMark } from "./news.tsx";
import type { Scope } from "./scope.ts";
import { timelineRows } from "./timeline_rows.ts";

const own = "/own"; // no hospital has this name

export function Timeline({ scope }: { scope: Scope }) {
  const [text, setText] = useKept("search", "");
  const [from, setFrom] = useKept("from", "");
  const [search, setSearch] = useState(text.trim());
  useEffect(() => {
    const pause = setTimeout(() => setSearch(text.trim()), 250);
    return () => clearTimeout(pause);
  }, [text]);
  const [most, setMost] = useKept("most", 500);
  const hospitals = useReport("timeline", { ...scope.input, most: 500 }).report?.hospitals ?? [];
  const only = {
    ...(search && { search, "utc-offset": utcOffset() }),
    ...(from === own ? { own: true } : { hospital: from || undefined }),
  };
  const { report, error } = useReport("timeline", { ...scope.input, most, ...only });
  const records = report?.records;
  const older = report?.older ?? 0;
  const stays = report?.stays.filter((one) => !from || one.hospital === from) ?? [];
  const rows = timelineRows(stays, records ?? []);
  const options = [
    { value: "", label: say("all_hospitals") },
    { value: own, label: say("your_records") },
    ...hospitals.map((value) => ({ value, label: hospitalName(value) })),
  ];
  return (
    <>
      <div class="filters">
        <TextField label={say("search")} type="search" value={text} onValue={setText} />
        <Select label={say("show")} value={from} options={options} onValue={setFrom} />
      </div>
      <Troubles of={{ error }} />
      {!!report?.not_searched && <Notice tone="warning">{say("not_searched", { n: report.not_searched })}</Notice>}
      {records ? (
        <section class="panel timeline">
          <div class="heading">
            <h2 aria-live="polite">{say("records", { n: records.length + older })}</h2>
          </div>
          <List
            of={rows}
            step={40}
            keyOf={(one) => ("stay" in one ? `stay ${one.stay.id}` : one.record.record)}
            each={(one) =>
              "stay" in one ? <Stay of={one.stay} records={one.records} scope={scope} /> : <Row of={one.record} scope={scope} />
            }
            onMore={older > 0 ? () => setMost(2 * most) : undefined}
          />
        </section>
      ) : (
        !error && <Loading />
      )}
    </>
  );
}

export const titleOf = (record: TimelineRecord) => (record.content === "notice" ? say("withdrawal") : record.title || say("untitled"));
export const dayOf = (record: TimelineRecord) => (record.date ? formatDay(localDay(record)) : say("undated"));
const authorOf = (doctor: string, employer?: string) =>
  employer ? say("author_of", { doctor: doctorName(doctor), hospital: hospitalName(employer) }) : doctorName(doctor);
export const originOf = ({ hospital, origin, doctor, doctor_of }: TimelineRecord) =>
  [hospitalName(hospital), origin === "doctor" && doctor && authorOf(doctor, doctor_of)].filter(Boolean).join(" · ");

function Stay({ of: stay, records, scope }: { of: ChartStay; records: readonly TimelineRecord[]; scope: Scope }) {
  // Whoever comes back from one of its records finds the stay open.
  const [isOpen, setOpen] = useKept(`stay ${stay.id}`, false);
  const newRecord = records.find((one) => scope.newRecords?.has(one.record));
  const cells = (
    <>
      <span class="quiet">{daysOf(stay) || say("undated")}</span>
      <span>
        <bdi class="headline">{stay.title}</bdi> <span class="label">{say("stay")}</span>{" "}
        {records.length > 0 && <span class="count">{say("records", { n: records.length })}</span>}{" "}
        {newRecord && <NewMark record={newRecord.record} scope={scope} />}
        <span class="hint" dir="auto">
          {stay.diagnoses.join(" · ")}
        </span>
      </span>
      <span class="hint">{hospitalName(stay.hospital)}</span>
    </>
  );
  if (records.length === 0)
    return (
      <a class="stay" href={scope.source(stay.record)}>
        {cells}
      </a>
    );
  return (
    <details class="stay" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{cells}</summary>
      {isOpen && (
        <List name={`in ${stay.id}`} of={records} step={100} keyOf={(one) => one.record} each={(one) => <Row of={one} scope={scope} />} />
      )}
    </details>
  );
}

function Row({ of: record, scope }: { of: TimelineRecord; scope: Scope }) {
  return (
    <a href={scope.source(record.record)}>
      <span class="quiet">
        {dayOf(record)}
        {record.written && formatDate(record.written) === dayOf(record) && <span class="hint">{formatClock(record.written)}</span>}
      </span>
      <span>
        <bdi class="headline">{titleOf(record)}</bdi>
        <StatusLabel status={record.status} /> <OriginMark origin={record.origin} /> <NewMark record={record.record} scope={scope} />
        {record.is_own && <span class="label">{say(record.is_delivered ? "yours" : "waits_for_hospital")}</span>}{" "}
        {record.is_sensitive && <span class="label">{say("sensitive")}</span>}{" "}
        {record.content === "not_fetched" && <span class="label warning">{say("not_fetched")}</span>}
        {record.excerpts.map((one) => (
          <mark dir="auto">{one}</mark>
        ))}
        {record.excerpts.length === 0 && (
          <span class="hint" dir="auto">
            {[record.contents, record.status === "withdrawn" && record.status_text].filter(Boolean).join(" · ")}
          </span>
        )}
      </span>
      <span class="hint">{originOf(record)}</span>
    </a>
  );
}
