// Her records by year, the newest first.
import { useState } from "preact/hooks";
import { formatDay } from "../format.ts";
import { directory, doctorName, hospitalName, plainId } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Details, Empty, Form, Icon, type IconName, Loading, Notice, Page, Select, TextField, Troubles } from "../parts/index.ts";
import { addressOf, useKept } from "../route.ts";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/patient.ts";
import { call, type HeldRecord, isCurrent, nameOfRecord, useReport } from "./operations.ts";

export const kinds = ["visit", "results", "letter", "picture", "other"] as const;
export type Kind = (typeof kinds)[number];

const iconOf: Record<Kind, IconName> = {
  visit: "hospital",
  results: "results",
  letter: "write",
  picture: "picture",
  other: "records",
};

const byResource: Record<string, Kind> = {
  Encounter: "visit",
  DiagnosticReport: "results",
  Observation: "results",
  Composition: "letter",
  DocumentReference: "letter",
};

// Sorts records as a person would: by what they look like.
export function kindOf(record: HeldRecord): Kind {
  if (record.kind) return byResource[record.kind] ?? "other";
  if (record.media_type.startsWith("image/")) return "picture";
  return /^(text\/|application\/(pdf|msword|rtf|vnd))/.test(record.media_type) ? "letter" : "other";
}

const few = 40;
export const recent = { offline: true, newest: few };
const every = { offline: true };

export function RecordsPage() {
  const [text, setText] = useKept("search", "");
  const [most, setMost] = useKept("most", few); // that are drawn
  const first = useReport("records", recent);
  const whole = useReport("records", most > few || text ? every : undefined);
  const records = whole.report?.records ?? first.report?.records;
  const found = records && search(newestFirst(records), text);
  const rest = (found?.length ?? 0) - most;
  const isCut = !whole.report && records?.length === few;
  return (
    <Page
      title={say("records_title")}
      actions={
        <a class="button" href={addressOf("records", "summary")}>
          <Icon name="records" />
          {say("summary")}
        </a>
      }
    >
      <TextField label={say("search")} type="search" value={text} onValue={setText} />
      <Troubles of={{ error: first.error || whole.error }} />
      {!found && !first.error && <Loading />}
      {records?.length === 0 && (
        <Empty title={say("no_records")}>
          <p>{say("no_records_why")}</p>
        </Empty>
      )}
      {found && <Timeline of={found.slice(0, most)} />}
      {text && found?.length === 0 && (
        <Empty title={tell("nothing_found", { text })}>
          <p>{say("search_inside")}</p>
        </Empty>
      )}
      {(rest > 0 || isCut) && (
        <button type="button" class="usual" onClick={() => setMost(most + 5 * few)}>
          {rest > 0 ? sayCommon("show_more", { n: rest }) : sayCommon("show_older")}
        </button>
      )}
      <OtherHospital />
    </Page>
  );
}

// Finds records that have all the words.
export function search(records: readonly HeldRecord[], text: string): HeldRecord[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  return records.filter((record) => {
    const has = `${record.title} ${record.heading} ${record.date} ${record.doctor} ${doctorName(record.doctor)} ${hospitalName(record.hospital)}`.toLowerCase();
    return words.every((word) => has.includes(word));
  });
}

export function newestFirst(records: readonly HeldRecord[]): HeldRecord[] {
  return [...records].sort((a, b) => b.date.localeCompare(a.date) || b.written - a.written);
}

// Groups by year, the newest first.
export function byYear(records: readonly HeldRecord[]): [year: string, records: HeldRecord[]][] {
  const years = new Map<string, HeldRecord[]>();
  for (const record of newestFirst(records)) {
    const year = record.date.slice(0, 4);
    if (!years.has(year)) years.set(year, []);
    years.get(year)!.push(record);
  }
  return [...years];
}

function Timeline({ of: records }: { of: HeldRecord[] }) {
  return (
    <>
      {byYear(records).map(([year, some]) => (
        <section key={year} class="year">
          <h2>{formatDay(year)}</h2>
          <ul class="entries">
            {some.map((record) => (
              <li key={nameOfRecord(record)}>
                <RecordLine of={record} />
              </li>
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function RecordLine({ of: record }: { of: HeldRecord }) {
  const correction = record.status === "withdrawn" ? say("withdrawn") : record.status === "corrected" ? say("replaced") : "";
  const note = record.state === "erased" ? say("erased") : correction;
  return (
    <a class="line" href={addressOf("records", nameOfRecord(record))}>
      <Icon name={iconOf[kindOf(record)]} />
      <span>
        <strong class={isCurrent(record) ? "" : "over"} dir="auto">
          {record.heading}
        </strong>
        <span class="hint">
          {formatDay(record.date)} · {tell("by_doctor", { doctor: doctorName(record.doctor), hospital: hospitalName(record.hospital) })}
          {note && ` · ${note}`}
          {record.excluded && ` · ${say("excluded")}`}
        </span>
      </span>
      <Icon name="forward" />
    </a>
  );
}

function OtherHospital() {
  const [hospital, setHospital] = useState("");
  const [known, setKnown] = useState("");
  const members = directory.hospitals.filter((one) => one.is_member).map((one) => plainId(one.hospital));
  const options = ["", ...members].map((value) => ({ value, label: hospitalName(value) })).sort((a, b) => a.label.localeCompare(b.label));
  const connect = async () => {
    await call("visit", { hospital });
    setKnown(hospital);
  };
  return (
    <Details summary={say("other_hospital")}>
      <p>{say("other_hospital_why")}</p>
      {known && <Notice tone="good">{tell("connected", { hospital: hospitalName(known) })}</Notice>}
      <Form send={say("connect")} onSend={connect}>
        <Select label={say("hospital_name")} value={hospital} options={options} onValue={setHospital} required />
        <HospitalContact hospital={hospital} />
      </Form>
    </Details>
  );
}
