// What is in a record, shown in place if a browser can: for the patient by the record's name, for a doctor by the
// file's path.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { content } from "../api.ts";
import { Download, useContentAddress } from "../parts/content_link.tsx";
import { Button, Loading, Messages, Notice } from "../parts/index.ts";
import { say as sayCommon } from "../words/common.ts";
import { language } from "../words/language.ts";
import { say } from "../words/records.ts";
import type { Shown } from "./chart.ts";
import { type FileText, readText, withoutMarkup } from "./documents.ts";
import { DrawnFile, opensOutside } from "./drawn_file.tsx";
import { bareType, isDrawn, typeByEnding } from "./file_types.ts";
import { RecordView } from "./record_view.tsx";
import { type StatusInput, StatusNotice } from "./status.tsx";

interface FileInput {
  what: string; // "h1:1.2", or "fetched/h1-1.2.pdf"
  title: string;
  mediaType?: string; // without it the file's ending says it
}

interface Input extends FileInput, StatusInput {
  interpret: () => Promise<{ report: Shown }>; // asks the program to show the record; called for FHIR only
  offersDownload?: boolean;
}

export function RecordContent({ what, title, mediaType = typeByEnding(what), interpret, offersDownload = true, ...status }: Input) {
  const type = bareType(mediaType);
  const notice = <StatusNotice {...status} />;
  if (isDrawn(type))
    return (
      <>
        {notice}
        {opensOutside(type) ? (
          <div class="actions">
            <Download kind="main" what={what}>
              {say("open_pdf")}
            </Download>
          </div>
        ) : (
          <Drawn key={what} what={what} title={title} mediaType={type} />
        )}
      </>
    );
  return (
    <div class="content">
      {type === "application/fhir+json" ? (
        <Fetched
          key={`${what} ${status.status} ${language()}`}
          load={interpret}
          show={({ report }) => <RecordView of={report} correctionAddress={status.correctionAddress} />}
          meanwhile={notice}
        />
      ) : (
        <>
          {notice}
          {type.startsWith("text/") ? <TextFile what={what} /> : <p>{say("not_shown")}</p>}
        </>
      )}
      {offersDownload && (
        <div class="actions">
          <Download what={what}>{sayCommon("download")}</Download>
        </div>
      )}
    </div>
  );
}

// Shows what the browser draws by itself: a picture or a PDF.
function Drawn({ what, title, mediaType }: Required<FileInput>) {
  const [fault, setError] = useState("");
  const { address, error = fault } = useContentAddress(what);
  // A picture's address does not say why it failed: the same request does.
  const explain = () =>
    content(what).then(
      () => setError(say("picture_fault")),
      (reason: Error) => setError(reason.message),
    );
  const download = <Download what={what}>{sayCommon("download")}</Download>;
  return <DrawnFile address={address} title={title} type={mediaType} error={error} onPictureFault={explain} download={download} />;
}

interface FetchedInput<Value> {
  load: () => Promise<Value>;
  show: (value: Value) => ComponentChildren;
  meanwhile?: ComponentChildren; // is shown until there is a value
}

// Loads a value once for each `key`, and shows why that failed. A large record comes from its hospital, so news does
// not load it again.
function Fetched<Value>({ load, show, meanwhile }: FetchedInput<Value>) {
  const [value, setValue] = useState<Value>();
  const [error, setError] = useState("");
  const fetchIt = async () => {
    setError("");
    await load().then(
      (found) => setValue(() => found),
      (reason: Error) => setError(reason.message),
    );
  };
  useEffect(() => void fetchIt(), []);
  if (value !== undefined) return show(value);
  return (
    <>
      {meanwhile}
      {error ? (
        <Notice tone="warning">
          <Messages of={[error]} />
          <Button onPress={fetchIt}>{sayCommon("try_again")}</Button>
        </Notice>
      ) : (
        <Loading />
      )}
    </>
  );
}

const mostText = 200_000; // bytes

// A web page is saved as a text file, so neither its name nor its media type need say what it is.
const isWebPage = (text: string) => /^\s*<.*<\/?(html|body|div|p|table)\b/is.test(text.slice(0, 20_000));

function TextFile({ what }: { what: string }) {
  const show = ({ text, isWhole }: FileText) =>
    text === undefined ? (
      <p>{say("not_shown")}</p>
    ) : (
      <>
        <pre dir="auto" tabIndex={0}>
          {isWebPage(text) ? withoutMarkup(text) : text}
        </pre>
        {!isWhole && <p class="quiet">{say("only_beginning")}</p>}
      </>
    );
  return <Fetched key={what} load={async () => readText(await content(what), mostText)} show={show} />;
}
