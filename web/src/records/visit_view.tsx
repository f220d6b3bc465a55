// Draws a visit. Results stand in tables; whatever is too high or too low says so in words and colour.
import { useEffect, useRef, useState } from "preact/hooks";
import { formatSize } from "../format.ts";
import { Details, Facts, Guard, Icon } from "../parts/index.ts";
import { save } from "../save.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/records.ts";
import { type Attachment, wordsOf } from "./documents.ts";
import type { Entry } from "./entry.ts";
import type { SectionName, Visit } from "./visit.ts";

export function VisitView({ of: visit }: { of: Visit }) {
  const isEmpty = visit.sections.length + visit.more.length === 0;
  return (
    <div class="visit">
      <Facts of={visit.facts} />
      {isEmpty && <p class="quiet">{say("nothing_there")}</p>}
      {visit.sections.map(({ name, entries }) => (
        <section key={name}>
          <h2>{say(name)}</h2>
          <Entries of={entries} section={name} />
        </section>
      ))}
      <Folded name="more" of={visit.more} />
      <Folded name="billing" of={visit.billing} />
    </div>
  );
}

function Folded({ name, of: entries }: { name: "more" | "billing"; of: Entry[] }) {
  if (entries.length === 0) return null;
  return (
    <Details summary={say(name, { n: entries.length })}>
      <Entries of={entries} />
    </Details>
  );
}

const isResult = (entry: Entry) => entry.value !== undefined;

function Entries({ of: entries, section }: { of: Entry[]; section?: SectionName }) {
  const results = entries.filter(isResult);
  return (
    <>
      {results.length > 0 && <Results of={results} />}
      <ul class="entries">
        {entries
          .filter((entry) => !isResult(entry))
          .map((entry, i) => (
            <li key={i} class={section === "allergies" && !entry.isOver ? "alert" : ""}>
              <Guard>
                <EntryView of={entry} />
              </Guard>
            </li>
          ))}
      </ul>
    </>
  );
}

function EntryView({ of: entry }: { of: Entry }) {
  return (
    <>
      <h3 class={entry.isOver ? "over" : ""}>
        <bdi>{entry.title}</bdi>
        {entry.standing && <span class="standing"> {entry.standing}</span>}
      </h3>
      {entry.facts && <Facts of={entry.facts} />}
      {entry.notes?.map((note) => (
        <p class="written" dir="auto">
          {note}
        </p>
      ))}
      {!!entry.parts?.length && <Entries of={entry.parts} />}
      {entry.attachments?.map((file) => (
        <AttachmentView of={file} />
      ))}
    </>
  );
}

function Results({ of: results }: { of: Entry[] }) {
  const hasUsual = results.some((one) => one.usual || one.parts?.some((part) => part.usual));
  return (
    <table class="results">
      <thead>
        <tr>
          <th scope="col">{say("test")}</th>
          <th scope="col">{say("value")}</th>
          {hasUsual && <th scope="col">{say("usual")}</th>}
        </tr>
      </thead>
      <tbody>
        {results.flatMap((one) => [
          <Row of={one} hasUsual={hasUsual} />,
          ...(one.parts ?? []).map((part) => <Row of={part} hasUsual={hasUsual} isPart />),
        ])}
      </tbody>
    </table>
  );
}

function Row({ of: result, hasUsual, isPart }: { of: Entry; hasUsual: boolean; isPart?: boolean }) {
  return (
    <tr class={isPart ? "part" : ""}>
      <th scope="row" dir="auto" class={result.isOver ? "over" : ""}>
        {result.title}
        {result.standing && <span class="standing"> {result.standing}</span>}
        {result.notes?.map((note) => (
          <span class="hint">{note}</span>
        ))}
      </th>
      <td class={result.flag ? "flagged" : ""}>
        <bdi>{result.value}</bdi>
        {result.flag && <span class="flag">{say(result.flag)}</span>}
      </td>
      {hasUsual && <td class="quiet">{result.usual}</td>}
    </tr>
  );
}

// A file that lies within a record. Pages may show nothing from such an address, so a picture is painted.
function AttachmentView({ of: file }: { of: Attachment }) {
  const words = wordsOf(file);
  if (words)
    return (
      <p class="written" dir="auto">
        {words}
      </p>
    );
  if (!file.bytes) return <p class="quiet">{say("elsewhere", { title: file.title })}</p>;
  return (
    <div class="content">
      {/^image\/(png|jpeg|gif|webp)$/.test(file.type) && <Painted file={file} />}
      <Save file={file} bytes={file.bytes} />
    </div>
  );
}

function Painted({ file }: { file: Attachment }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    const paint = async () => {
      const picture = await createImageBitmap(new Blob([file.bytes!], { type: file.type }));
      if (!canvas.current) return;
      canvas.current.width = picture.width;
      canvas.current.height = picture.height;
      canvas.current.getContext("2d")?.drawImage(picture, 0, 0);
    };
    paint().catch(() => setFailed(true));
  }, [file.bytes]);
  return hasFailed ? <p>{say("picture_fault")}</p> : <canvas ref={canvas} role="img" aria-label={file.title} />;
}

// Offers bytes that the page has as a file.
function Save({ file, bytes }: { file: Attachment; bytes: Uint8Array<ArrayBuffer> }) {
  return (
    <button type="button" class="usual" onClick={() => save(new Blob([bytes], { type: "application/octet-stream" }), file.title)}>
      <Icon name="download" />
      <span>
        {sayCommon("download")}: <bdi>{file.title}</bdi> ({formatSize(bytes.length)})
      </span>
    </button>
  );
}
