// Writes files into a patient's chart, or in place of a record that was wrong. Whose they are is said first.
import { useState } from "preact/hooks";
import type { CheckedFiles, PlannedRow, WrittenRow } from "../api_types.ts";
import { upload } from "../api.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatList, formatSize } from "../format.ts";
import { useProgress } from "../live.ts";
import { tooLong } from "../parts/form.tsx";
import { Card, Details, FileField, Form, Icon, Messages, Notice, Progress, Select, TextField, Tick } from "../parts/index.ts";
import { say } from "../words/doctor.ts";
import { say as sayLater, tell as tellLater } from "../words/doctor_later.ts";
import { whoIs } from "./card.tsx";
import type { Scope } from "./chart/scope.ts";
import { RecordTitle, usePatient } from "./names.tsx";
import { call } from "./operations.ts";
import { Signed } from "./signed.tsx";
import { WritingLimit } from "./writing_limit.tsx";

export interface ChosenFile {
  file: File;
  id: string; // what the program calls it
}

type Refusal = CheckedFiles["failed"][number];
const nameOf = ({ source }: { source: string }) => source.split(/[\\/]/).at(-1) ?? "";
const isUndecoded = (refusal: Refusal) => refusal.why.includes("--charset");

// Returns the files that can be written: all but those of which no record can be made.
export function usable(files: readonly ChosenFile[], check: CheckedFiles): ChosenFile[] {
  const failed = check.failed.map(nameOf);
  return files.filter(({ file }) => !failed.includes(file.name));
}

export interface Chosen {
  files: readonly ChosenFile[];
  check: CheckedFiles | undefined;
  isBusy: boolean;
  progress: string;
  part: number | undefined; // how much is handed over
  error: string;
  add: (files: File[]) => void;
  remove: (file: ChosenFile) => void;
  charset: string; // of texts that are not UTF-8
  undecoded: readonly ChosenFile[]; // those texts
  stateCharset: (charset: string) => void;
}

// Files that a doctor wants to write into a chart: handed to the program once, and held against the patient before
// anything is written.
function useChosenFiles(patient: string): Chosen {
  const [files, setFiles] = useState<readonly ChosenFile[]>([]);
  const [check, setCheck] = useState<CheckedFiles>();
  const [isBusy, setBusy] = useState(false);
  const [part, setPart] = useState<number>();
  const [error, setError] = useState("");
  const [charset, setCharset] = useState("");
  const [refused, setRefused] = useState<readonly Refusal[]>([]);
  const progress = useProgress(isBusy);

  const handOver = async (added: readonly File[]): Promise<ChosenFile[]> => {
    const all: ChosenFile[] = [];
    const size = added.reduce((sum, file) => sum + file.size, 1);
    let done = 0;
    for (const file of added) {
      const id = await upload(file, (one) => setPart((done + one * file.size) / size), true);
      all.push({ file, id });
      done += file.size;
    }
    setPart(undefined);
    return all;
  };
  const change = async (work: () => Promise<readonly ChosenFile[]>, stated = charset) => {
    setCharset(stated);
    setBusy(true);
    setError("");
    setCheck(undefined);
    try {
      const next = await work();
      setFiles(next);
      const input = { files: next.map((one) => one.id), charset: stated || undefined };
      const checked = next.length > 0 ? (await call("check", { ...(await whoIs(patient)), ...input })).report : undefined;
      setCheck(checked);
      if (!stated) setRefused(checked?.failed.filter(isUndecoded) ?? []);
    } catch (reason) {
      setError((reason as Error).message);
    }
    setPart(undefined);
    setBusy(false);
  };
  return {
    files,
    check,
    isBusy,
    progress: part === undefined ? progress || sayLater("checking") : sayLater("handing_over"),
    part,
    error,
    // A further file may have another character set, so the doctor chooses again.
    add: (added) => void (added.length > 0 && change(async () => [...files, ...(await handOver(added))], "")),
    remove: (file) => void change(async () => files.filter((one) => one !== file)),
    charset,
    undecoded: files.filter(({ file }) => refused.some((one) => nameOf(one) === file.name)),
    stateCharset: (stated) => void change(async () => files, stated),
  };
}

// `corrects`: the place of the record that these take the place of.
export function Write({ scope, corrects }: { scope: Scope; corrects?: string }) {
  const { patient } = scope;
  const { name } = usePatient(patient);
  const chosen = useChosenFiles(patient);
  const [attempt, setAttempt] = useState(0); // the same file may be chosen again
  const [written, setWritten] = useState<WrittenRow[]>();
  const add = (files: File[]) => {
    setAttempt(attempt + 1);
    chosen.add(files);
  };
  const title = corrects ? sayLater("correct_of", { name }) : sayLater("write_of", { name });
  if (written) return <Done title={title} scope={scope} records={written} />;
  return (
    <Card title={title}>
      <WritingLimit key={patient} patient={patient} isBegun={chosen.files.length > 0}>
        <p class="quiet">{say(corrects ? "correct_why" : "write_why")}</p>
        <FileField key={attempt} label={say("files")} hint={sayLater("files_hint")} multiple={!corrects} onFiles={add} />
        {chosen.isBusy && <Progress text={chosen.progress} part={chosen.part} />}
        {chosen.error && <Notice tone="bad"><Messages of={[chosen.error]} /></Notice>}
        <Files of={chosen} />
        <Charset of={chosen} />
        {chosen.check && <Checked chosen={chosen} check={chosen.check} patient={patient} corrects={corrects} onWritten={setWritten} />}
      </WritingLimit>
    </Card>
  );
}

function Files({ of }: { of: Chosen }) {
  return (
    <ul class="files">
      {of.files.map((one) => (
        <li key={one.id}>
          <span>
            <bdi>{one.file.name}</bdi> <span class="quiet">{formatSize(one.file.size)}</span>
          </span>
          <button type="button" class="plain" aria-label={sayLater("take_out", { file: one.file.name })} onClick={() => of.remove(one)}>
            <Icon name="close" />
          </button>
        </li>
      ))}
    </ul>
  );
}

// Asks only once a text was refused for its character set.
function Charset({ of }: { of: Chosen }) {
  if (!of.charset && of.undecoded.length === 0) return null;
  const options = [
    { value: "", label: "UTF-8" },
    { value: "windows-1252", label: sayLater("charset_western") },
    { value: "GB18030", label: sayLater("charset_chinese") },
    { value: "Big5", label: sayLater("charset_traditional") },
  ];
  return (
    <>
      <Select label={sayLater("charset")} hint={sayLater("charset_hint")} options={options} value={of.charset} onValue={of.stateCharset} />
      {of.check?.samples.map((one, i) => (
        <p key={i}>
          <span class="quiet">{tellLater("charset_sample", { file: nameOf(one) })}</span> <bdi>{one.text}</bdi>
        </p>
      ))}
    </>
  );
}

// Says whose the files are.
function Whose({ of }: { of: CheckedFiles }) {
  const found = of.person || of.names[0];
  if (!of.fits && of.names.length > 1) return <Notice tone="bad">{tellLater("several_people", { names: formatList(of.names) })}</Notice>;
  if (!of.fits || of.warnings.length > 0)
    return (
      <Notice tone={of.fits ? "warning" : "bad"} title={sayLater("another_person")}>
        {found && <p>{tellLater("files_are_of", { person: found })}</p>}
        <Messages of={of.fits ? of.warnings : [of.why]} />
      </Notice>
    );
  if (of.records.length === 0) return null;
  if (of.names.length === 0) return <Notice>{of.name ? tellLater("no_name_in_files", { name: of.name }) : sayLater("no_name_at_all")}</Notice>;
  return <Notice tone="good">{of.name ? tellLater("hers", { name: found }) : tellLater("named_now", { name: found })}</Notice>;
}

function kindOf(record: PlannedRow): string {
  if (record.resources > 0) return sayLater("entries", { n: record.resources });
  const [kind = ""] = record.media_type.split("/");
  if (record.media_type === "application/pdf") return "PDF";
  return kind === "image" ? sayLater("picture") : kind === "text" ? say("text") : say("file");
}

function Planned({ of }: { of: readonly PlannedRow[] }) {
  return (
    <ul class="items">
      {of.map((record, i) => (
        <li key={i}>
          <RecordTitle text={record.title} />
          <span class="quiet">
            {" "}
            · {kindOf(record)}, {formatSize(record.size)}
          </span>
        </li>
      ))}
    </ul>
  );
}

function LeftOut({ of }: { of: CheckedFiles }) {
  const all = [...of.failed, ...of.refused];
  if (all.length === 0) return null;
  return (
    <Details summary={sayLater("left_out", { n: all.length })} isOpen={of.failed.length > 0}>
      <ul class="items">
        {all.map((one, i) => (
          <li key={i}>
            <bdi>{nameOf(one)}</bdi>: <span dir="auto">{isUndecoded(one) ? sayLater("charset_needed") : one.why}</span>
          </li>
        ))}
      </ul>
    </Details>
  );
}

interface CheckedInput {
  chosen: Chosen;
  check: CheckedFiles;
  patient: string;
  corrects?: string;
  onWritten: (records: WrittenRow[]) => void;
}

function Checked({ chosen, check, patient, corrects, onWritten }: CheckedInput) {
  const [isSure, setSure] = useState(false);
  const draft = useDraft(["write", patient, corrects, ...chosen.files.map((one) => one.file.name)].join(" "));
  const [name, setName] = draft.field("name", "");
  const [title, setTitle] = draft.field("title", "");
  const [date, setDate] = draft.field("date", "");
  const [keywords, setKeywords] = draft.field("keywords", "");
  const files = usable(chosen.files, check);
  const fresh = check.records.filter((record) => corrects || !record.before);
  const before = check.records.filter((record) => !fresh.includes(record));
  const isAlone = fresh.length === 1 && files.length === 1 && fresh[0]!.resources === 0; // it does not say itself what it is

  const write = async () => {
    if (!check.fits && !isSure) throw new Error(sayLater("say_that_hers"));
    const keyword = keywords
      .split(/[,，、;；\n]/)
      .map((one) => one.trim())
      .filter(Boolean);
    const long = keyword.find((one) => tooLong(one, 64));
    if (long) throw new Error(sayLater("long_keyword", { keyword: long }));
    const words = isAlone ? { title: title || undefined, date: date || undefined, keyword: keyword.length > 0 ? keyword : undefined } : {};
    const input = {
      ...(await whoIs(patient)),
      files: files.map((one) => one.id),
      "patient-name": name || undefined,
      yes: isSure || undefined,
      charset: chosen.charset || undefined,
      ...words,
    };
    const { report } = await (corrects ? call("correct", { ...input, record: corrects }) : call("write", input));
    onWritten(report.records);
  };
  return (
    <>
      <Whose of={{ ...check, warnings: check.warnings.filter((one) => !check.hold_warnings.includes(one)) }} />
      {check.hold_warnings.length > 0 && <Notice tone="warning">{check.hold_warnings.join(" ")}</Notice>}
      {before.length > 0 && (
        <Details summary={sayLater("written_before", { n: before.length })}>
          <Planned of={before} />
        </Details>
      )}
      <LeftOut of={check} />
      {corrects && fresh.length > 1 && <Notice tone="warning">{sayLater("one_record_only", { n: fresh.length })}</Notice>}
      {fresh.length > 0 && !(corrects && fresh.length > 1) && (
        <Form send={say(corrects ? "correct_now" : "write_now", { n: fresh.length })} draft={draft} onSend={write}>
          <h2>{sayLater("will_be_written", { n: fresh.length })}</h2>
          <Planned of={fresh} />
          {isAlone && (
            <TextField label={say("title")} hint={say("title_hint")} required={false} mostBytes={200} value={title} onValue={setTitle} />
          )}
          {isAlone && <TextField label={say("date")} type="date" required={false} value={date} onValue={setDate} />}
          {isAlone && (
            <TextField label={sayLater("keywords")} hint={sayLater("keywords_hint")} required={false} value={keywords} onValue={setKeywords} />
          )}
          {!check.name && check.names.length === 0 && (
            <TextField
              label={sayLater("her_name")}
              hint={sayLater("her_name_hint")}
              required={false}
              mostBytes={256}
              value={name}
              onValue={setName}
            />
          )}
          {!check.fits && <Tick label={sayLater("hers_nevertheless")} isTicked={isSure} onTick={setSure} />}
        </Form>
      )}
    </>
  );
}

function Done({ title, scope, records }: { title: string; scope: Scope; records: readonly WrittenRow[] }) {
  return (
    <Card title={title}>
      <Signed patient={scope.patient} records={records}>{say("written_now", { n: records.length })}</Signed>
      <ul class="items">
        {records.map((one) => (
          <li key={one.htxm}>
            <RecordTitle text={one.title} />
          </li>
        ))}
      </ul>
      <div class="actions">
        <a class="button main" href={scope.address("timeline")}>
          {sayLater("to_patient")}
        </a>
      </div>
    </Card>
  );
}
