// Finds a record as people name it: by patient, doctor, day or title. One is erased on order, and then for good.
import { useState } from "preact/hooks";
import type { HospitalRecordRow as KeptRecord } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatDate, formatSize, formatTime } from "../format.ts";
import { plainName } from "../doctor/identity.ts";
import { titled } from "../doctor/title.ts";
import { Details, Dialog, Facts, Form, Loading, Notice, Page, TextField, Tick, Troubles } from "../parts/index.ts";
import { useSettled } from "../parts/search_field.tsx";
import { RecordAuthor } from "../records/origin.tsx";
import { useKept } from "../route.ts";
import { say, tell } from "../words/desk.ts";
import { useAccount, useMay } from "./account.ts";
import { PatientCell } from "./cells.tsx";
import { awaitsPatient, DoctorSelect, PatientSearch } from "./filters.tsx";
import { call, useReport } from "./operations.ts";
import { PageButtons, pageRows, usePaging } from "./paging.tsx";
import { nameIn, type People, usePeople } from "./people.ts";
import { Badge, Table } from "./table.tsx";
import { ChangeForm } from "./order_status.tsx";
import { say as sayOrders } from "../words/orders.ts";

interface Search {
  patient?: string;
  doctor?: string;
  since?: string;
  title?: string;
}

export function Records() {
  const people = usePeople();
  const doctors = useReport("doctors", {}).report?.doctors.map((one) => one.doctor) ?? [];
  const [search, setSearch] = useKept("search", { patient: "", doctor: "", title: "", since: "" });
  const set = (part: Search) => setSearch({ ...search, ...part });
  const title = useSettled(search.title);
  return (
    <Page title={say("records")}>
      <div class="filters">
        <DoctorSelect among={doctors} value={search.doctor} onValue={(doctor) => set({ doctor })} />
        <TextField label={say("in_title")} type="search" value={search.title} onValue={(value) => set({ title: value })} />
        <TextField label={say("since")} type="date" value={search.since} onValue={(since) => set({ since })} />
        <PatientSearch people={people} value={search.patient} onValue={(patient) => set({ patient })} />
      </div>
      {!awaitsPatient(search) && <FoundRecords search={{ ...search, title }} people={people} />}
    </Page>
  );
}

export function FoundRecords({ search, people }: { search: Search; people: People }) {
  const paging = usePaging(search);
  const given = Object.fromEntries(Object.entries(search).filter(([, value]) => value)) as Search;
  const { report, again, ...rest } = useReport("records", { ...given, newest: pageRows, quick: true, cursor: paging.cursors.at(-1) });
  const [doomed, setDoomed] = useState<KeptRecord>();
  if (!report) return rest.error ? <Troubles of={rest} /> : <Loading />;
  const rows = report.records.length;
  const counted = report.next || paging.cursors.length > 0 ? "page_records" : "found_records";
  return (
    <section>
      <h2>{say(Object.keys(given).length + paging.cursors.length > 0 ? counted : "newest_records", { n: rows })}</h2>
      <Troubles of={rest} />
      {(rows > 0 || !report.next) && <RecordTable of={report.records} people={people} erase={setDoomed} />}
      <PageButtons {...paging} next={report.next} rows={rows} />
      {doomed && (
        <Erase
          record={doomed}
          people={people}
          close={(isDone) => {
            setDoomed(undefined);
            if (isDone) void again();
          }}
        />
      )}
    </section>
  );
}

function titleOf(record: KeptRecord): string {
  return titled(record.title).title || say("untitled");
}

function Erased({ of }: { of: KeptRecord }) {
  return (
    <>
      <Badge>{say("erased")}</Badge>
      {of.erased_at && <bdi class="hint">{`${formatTime(of.erased_at)}: ${of.erased_because}`}</bdi>}
    </>
  );
}

function Title({ of }: { of: KeptRecord }) {
  return (
    <>
      <bdi>{of.title || say("untitled")}</bdi> {of.hidden && <Badge tone="warning">{sayOrders("hidden")}</Badge>}
      {of.damaged && <Badge tone="warning">{sayOrders("damaged")}</Badge>}
      {of.hidden && <span class="hint">{sayOrders("undo_where")}</span>}
    </>
  );
}

function RecordTable({ of, people, erase }: { of: readonly KeptRecord[]; people: People; erase: (record: KeptRecord) => void }) {
  const mayChange = useMay("erase");
  const mayErase = (one: KeptRecord) => !one.erased && !one.hidden && plainName(one.doctor) !== "desk";
  const eraser = (one: KeptRecord) =>
    mayErase(one) && (
      <button type="button" class="plain" aria-label={say("erase_this", { title: titleOf(one) })} onClick={() => erase(one)}>
        {say("erase")}
      </button>
    );
  return (
    <Table
      name={say("records")}
      of={of}
      keyOf={(one) => one.htxm}
      step={Infinity}
      empty={say("no_records")}
      columns={[
        [say("title"), (one) => (one.erased ? <Erased of={one} /> : <Title of={one} />)],
        [say("patient"), (one) => <PatientCell patient={one.patient} people={people} />],
        [say("doctor"), (one) => <RecordAuthor of={one} />],
        [say("written"), (one) => formatDate(one.written), "short"],
        [say("size"), (one) => !one.erased && formatSize(one.size), "short"],
        mayChange && [say("action"), eraser, "action"],
      ]}
    />
  );
}

// Asks twice: first on whose order, then whether it is the right record.
function Erase({ record, people, close }: { record: KeptRecord; people: People; close: (isDone: boolean) => void }) {
  const draft = useDraft(`erase ${record.htxm}`);
  const [reason, setReason] = draft.field("reason", "");
  const [givenReason, giveReason] = useState("");
  const isAsked = givenReason !== "";
  const [isSure, setSure] = useState(false);
  const role = useAccount()?.role;
  const erase = async () => {
    if (!isSure) throw new Error(say("tick_first"));
    return call("erase", { record: record.htxm, reason: givenReason });
  };
  return (
    <Dialog title={say(isAsked ? "erase_really" : "erase_title")} onClose={() => close(false)}>
      <Facts
        of={[
          [say("title"), titleOf(record)],
          [say("patient"), nameIn(people, record.patient)],
          [say("doctor"), <RecordAuthor of={record} />],
          [say("written"), formatTime(record.written)],
          [say("reason"), givenReason],
        ]}
      />
      <Details summary={say("numbers")}>
        <Facts
          of={[
            [say("number"), plainName(record.patient)],
            [say("record_number"), record.place],
          ]}
        />
      </Details>
      {isAsked ? (
        <ChangeForm send={sayOrders("order_erasure")} kind="danger" draft={draft} onSend={erase} onDone={() => close(true)}>
          <Notice tone="bad">
            <p>{sayOrders("erase_at_once")}</p>
            <p>{sayOrders(role === "clerk" ? "erase_if_approved" : "erase_later")}</p>
          </Notice>
          <Tick label={tell("right_record", { name: nameIn(people, record.patient) })} isTicked={isSure} onTick={setSure} />
        </ChangeForm>
      ) : (
        <Form send={say("go_on")} onSend={() => giveReason(reason)}>
          <TextField
            label={say("on_whose_order")}
            hint={say("on_whose_order_hint")}
            required
            mostBytes={256}
            value={reason}
            onValue={setReason}
          />
          {draft.note}
        </Form>
      )}
    </Dialog>
  );
}
