// What was read by a grant, or in an emergency. It stays while the page is open, so that whoever goes back and forth
// asks no hospital again: each answer uses up a grant, and the patient sees each reading.
import { useEffect, useRef, useState } from "preact/hooks";
import { hear, useProgress } from "../live.ts";
import { Button, Icon, Notice } from "../parts/index.ts";
import { RecordContent } from "../records/record_content.tsx";
import { StatusLabel } from "../records/status.tsx";
import { useKept } from "../route.ts";
import { say } from "../words/doctor.ts";
import { RecordTitle } from "./names.tsx";
import { call, type MissingRecord, type Received, type ReceivedRecord } from "./operations.ts";
import { titled } from "./title.ts";

interface Kept {
  reading?: Received;
  isBusy: boolean;
  error: string;
}

const all = new Map<string, Kept>();
const watchers = new Set<() => void>();

export function nameOf({ hospital, place }: { hospital: string; place: string }): string {
  return `${hospital}:${place}`;
}

// Adds what a later request brought. What is missing was asked for last, and did not come.
export function join(before: Received | undefined, now: Received): Received {
  if (!before) return now;
  const records = new Map<string, ReceivedRecord>([...before.records, ...now.records].map((one) => [nameOf(one), one]));
  const missing = new Map<string, MissingRecord>([...before.missing, ...now.missing].map((one) => [nameOf(one), one]));
  return { records: [...records.values()], missing: [...missing.values()].filter((one) => !records.has(nameOf(one))) };
}

function change(key: string, to: Partial<Kept>): void {
  all.set(key, { isBusy: false, error: "", ...all.get(key), ...to });
  for (const watcher of watchers) watcher();
}

// Reads, and adds what came to what was read by the same grant, or of the same case. It goes on when its page is left.
export async function read(key: string, work: () => Promise<Received>): Promise<void> {
  if (all.get(key)?.isBusy) return;
  change(key, { isBusy: true, error: "" });
  try {
    const now = await work();
    change(key, { reading: join(all.get(key)?.reading, now) });
  } catch (error) {
    change(key, { error: (error as Error).message });
  }
  change(key, { isBusy: false });
  hear({ news: 0 }); // the chart is asked for again, since it has more records now
}

export function useReading(key: string): Kept & { progress: string } {
  const [, draw] = useState(0);
  useEffect(() => {
    const watcher = () => draw((n) => n + 1);
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  }, []);
  const kept = all.get(key) ?? { isBusy: false, error: "" };
  return { ...kept, progress: useProgress(kept.isBusy) };
}

function newestFirst(records: readonly ReceivedRecord[]): ReceivedRecord[] {
  return [...records].sort((a, b) => titled(b.title).date.localeCompare(titled(a.title).date));
}

interface SideBySideInput {
  of: readonly ReceivedRecord[];
  patient: string;
  first?: readonly ReceivedRecord[]; // the newest of these is open at first
}

// Records that came: by title, the newest first, and as many open beside each other as he wants to compare.
export function SideBySide({ of, patient, first = [] }: SideBySideInput) {
  const records = newestFirst(of);
  const hospitals = new Set(records.map((record) => record.hospital));
  const [open, setOpen] = useKept<readonly string[]>("open records", newestFirst(first).slice(0, 1).map(nameOf));
  const pressed = useRef(""); // what he opened last: its heading gets the focus
  const toggle = (name: string) => {
    const isOpen = open.includes(name);
    pressed.current = isOpen ? "" : name;
    setOpen(isOpen ? open.filter((one) => one !== name) : [...open, name]);
    if (isOpen) document.getElementById(`title-${name}`)?.focus();
  };
  if (records.length === 0) return null;
  return (
    <div class="beside">
      {(records.length > 1 || !records.some((record) => open.includes(nameOf(record)))) && (
        <ul class="chooser" aria-label={say("records")}>
          {records.map((record) => (
            <li key={nameOf(record)}>
              <button
                type="button"
                id={`title-${nameOf(record)}`}
                aria-pressed={open.includes(nameOf(record))}
                onClick={() => toggle(nameOf(record))}
              >
                <span>
                  <RecordTitle text={record.title} />
                  {hospitals.size > 1 && <span class="quiet"> · {record.hospital}</span>}
                  <StatusLabel status={record.status} />
                </span>
              </button>
            </li>
          ))}
        </ul>
      )}
      <div class="panes">
        {records
          .filter((record) => open.includes(nameOf(record)))
          .map((record) => (
            <RecordPane
              key={nameOf(record)}
              of={record}
              patient={patient}
              isNew={pressed.current === nameOf(record)}
              close={records.length > 1 ? () => toggle(nameOf(record)) : undefined}
            />
          ))}
      </div>
    </div>
  );
}

interface PaneInput {
  of: ReceivedRecord;
  patient: string;
  isNew?: boolean; // its heading gets the focus
  close?: () => void;
}

export function RecordPane({ of, patient, isNew, close }: PaneInput) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (isNew) heading.current?.focus();
  }, []);
  const { title } = titled(of.title);
  return (
    <section class="pane">
      <div class="heading">
        <h2 tabIndex={-1} ref={heading}>
          <RecordTitle text={of.title} />
        </h2>
        {close && (
          <button type="button" class="plain" aria-label={say("close_record", { title })} onClick={close}>
            <Icon name="close" />
          </button>
        )}
      </div>
      <p class="quiet">
        {of.hospital} · {say(of.verified ? "verified" : "not_verified")}
      </p>
      <RecordContent
        what={of.file.replace(/^\/+/, "")}
        title={title}
        status={of.status}
        statusText={of.status_text}
        interpret={() => call("show", { known: patient, record: nameOf(of), offline: true })}
      />
    </section>
  );
}

interface MissingInput {
  of: readonly MissingRecord[];
  again?: (records: string[]) => unknown; // asks for these once more
  about?: (record: MissingRecord) => string; // what is known of it nevertheless
}

// Names each record that did not come, and why. One reason may be that of many.
export function Missing({ of, again, about }: MissingInput) {
  if (of.length === 0) return null;
  const reasons = [...new Set(of.map((one) => one.why))];
  const mayCome = of.filter((one) => one.reason !== "record_erased");
  return (
    <Notice tone="warning" title={say("missing", { n: of.length })}>
      {reasons.map((why) => {
        const records = of.filter((one) => one.why === why);
        return (
          <div key={why}>
            <p dir="auto">{why}</p>
            <ul class="items">
              {records.map((one) => (
                <li key={nameOf(one)}>
                  <RecordTitle text={one.title} />
                  <span class="quiet"> · {one.hospital}</span>
                  {about?.(one) && <strong dir="auto"> {about(one)}</strong>}
                </li>
              ))}
            </ul>
          </div>
        );
      })}
      {again && mayCome.length > 0 && <Button onPress={() => again(mayCome.map(nameOf))}>{say("try_missing")}</Button>}
    </Notice>
  );
}
