// Finds a record as people name it: by patient, doctor, day or title. One is erased on order, and then for good.
import { useState } from "preact/hooks";
import type { HospitalRecordRow as KeptRecord } from "../api_types.ts";
import { formatDate, formatSize, formatTime } from "../format.ts";
import { plainName } from "../doctor/identity.ts";
import { titled } from "../doctor/title.ts";
import { Button, Details, Dialog, Facts, Form, List, Loading, Notice, Page, TextField, Tick, Troubles } from "../parts/index.ts";
import { RecordAuthor } from "../records/origin.tsx";
import { addressOf, useKept } from "../route.ts";
import { say, tell } from "../words/desk.ts";
import { useMayChange } from "./account.ts";
import { PatientCell } from "./cells.tsx";
import { DoctorSelect } from "./filters.tsx";
import { call, useReport } from "./operations.ts";
import { nameAndBirth, nameIn, type People, usePeople, whoIsMeant } from "./people.ts";
import { Badge, Table } from "./table.tsx";

interface Search {
  patient?: string;
  doctor?: string;
  since?: string;
  title?: string;
}

export function Records() {
  const people = usePeople();
  const doctors = useReport("doctors", {}).report?.doctors.map((one) => one.doctor) ?? [];
  const [typed, setTyped] = useKept<Search>("typed", {});
  const [search, setSearch] = useKept<Search>("search", {});
  const set = (part: Search) => setTyped({ ...typed, ...part });
  const meant = whoIsMeant(people, search.patient ?? "").filter((one) => !one.replaced_by);
  const patient = meant.length === 1 ? meant[0]!.patient : search.patient?.trim();
  return (
    <Page title={say("records")}>
      <Form send={say("find")} onSend={() => setSearch(typed)}>
        <div class="filters">
          <TextField label={say("patient")} type="search" value={typed.patient ?? ""} onValue={(value) => set({ patient: value })} />
          <DoctorSelect among={doctors} value={typed.doctor ?? ""} onValue={(value) => set({ doctor: value })} />
          <TextField label={say("in_title")} type="search" value={typed.title ?? ""} onValue={(value) => set({ title: value })} />
          <TextField label={say("since")} type="date" value={typed.since ?? ""} onValue={(value) => set({ since: value })} />
        </div>
      </Form>
      {meant.length > 1 ? (
        <section>
          <h2>{say("which_patient")}</h2>
          <List
            of={meant}
            keyOf={(one) => one.patient}
            each={(one) => (
              <a class="row" href={addressOf("patients", one.patient)}>
                <strong dir="auto">{nameAndBirth(people, one.patient)}</strong>
                <span class="quiet">{say("count", { n: one.records })}</span>
              </a>
            )}
          />
        </section>
      ) : (
        <FoundRecords search={{ ...search, patient }} people={people} />
      )}
    </Page>
  );
}

const step = 50;

export function FoundRecords({ search, people }: { search: Search; people: People }) {
  const [most, setMost] = useKept("most", step);
  const given = Object.fromEntries(Object.entries(search).filter(([, value]) => value)) as Search;
  const { report, again, ...rest } = useReport("records", { ...given, newest: most });
  const [doomed, setDoomed] = useState<KeptRecord>();
  if (!report) return rest.error ? <Troubles of={rest} /> : <Loading />;
  const isAll = report.records.length < most;
  return (
    <section>
      <h2>{say(Object.keys(given).length > 0 ? "found_records" : "newest_records", { n: report.records.length })}</h2>
      <Troubles of={rest} />
      <RecordTable of={report.records} people={people} erase={setDoomed} />
      {!isAll && <Button onPress={() => setMost(most + step * 4)}>{say("older_records")}</Button>}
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

function RecordTable({ of, people, erase }: { of: readonly KeptRecord[]; people: People; erase: (record: KeptRecord) => void }) {
  const mayChange = useMayChange();
  const eraser = (one: KeptRecord) =>
    !one.erased && (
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
        [say("title"), (one) => (one.erased ? <Erased of={one} /> : <bdi>{one.title || say("untitled")}</bdi>)],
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
  const [reason, setReason] = useState("");
  const [isAsked, setAsked] = useState(false);
  const [isSure, setSure] = useState(false);
  const erase = async () => {
    if (!isSure) throw new Error(say("tick_first"));
    await call("erase", { record: record.htxm, reason });
    close(true);
  };
  return (
    <Dialog title={say(isAsked ? "erase_really" : "erase_title")} onClose={() => close(false)}>
      <Facts
        of={[
          [say("title"), titleOf(record)],
          [say("patient"), nameIn(people, record.patient)],
          [say("doctor"), <RecordAuthor of={record} />],
          [say("written"), formatTime(record.written)],
          [say("reason"), isAsked && reason],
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
        <Form send={say("erase_now")} kind="danger" onSend={erase}>
          <Notice tone="bad">{say("erase_for_good")}</Notice>
          <Tick label={tell("right_record", { name: nameIn(people, record.patient) })} isTicked={isSure} onTick={setSure} />
        </Form>
      ) : (
        <Form send={say("go_on")} onSend={() => setAsked(true)}>
          <TextField
            label={say("on_whose_order")}
            hint={say("on_whose_order_hint")}
            required
            mostBytes={256}
            value={reason}
            onValue={setReason}
          />
        </Form>
      )}
    </Dialog>
  );
}
