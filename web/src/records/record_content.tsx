// What is in a record, shown in place if a browser can: for the patient by the record's name, for a doctor by the
// file's path.
import type { ComponentChildren } from "preact";
import { useCallback, useEffect, useState } from "preact/hooks";
import { content } from "../api.ts";
import { Download, useContentAddress } from "../parts/content_link.tsx";
import { Button, Loading, Notice } from "../parts/index.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/records.ts";
import { type FileText, readText } from "./documents.ts";
import { visitOf } from "./visit.ts";
import { VisitView } from "./visit_view.tsx";

interface Input {
  what: string; // "h1:1.2", or "fetched/h1-1.2.pdf"
  title: string;
  mediaType?: string; // without it the file's ending says it
}

const endings: Record<string, string> = {
  json: "application/fhir+json",
  pdf: "application/pdf",
  png: "image/png",
  jpg: "image/jpeg",
  jpeg: "image/jpeg",
  gif: "image/gif",
  webp: "image/webp",
  txt: "text/plain",
  csv: "text/csv",
  md: "text/markdown",
};

function typeByEnding(what: string): string {
  return endings[/\.([^./]+)$/.exec(what)?.[1]?.toLowerCase() ?? ""] ?? "";
}

export function RecordContent({ what, title, mediaType = typeByEnding(what) }: Input) {
  const type = mediaType.split(";")[0]!.trim().toLowerCase();
  if (isPdf(type) || isPicture(type)) return <Drawn key={what} what={what} title={title} mediaType={type} />;
  return (
    <div class="content">
      {viewOf(type, what)}
      <div class="actions">
        <Download what={what}>{sayCommon("download")}</Download>
      </div>
    </div>
  );
}

const isPdf = (type: string) => type === "application/pdf";
const isPicture = (type: string) => /^image\/(png|jpeg|gif|webp)$/.test(type);

function viewOf(type: string, what: string) {
  if (type === "application/fhir+json") return <Fetched what={what} read={readVisit} show={(visit) => <VisitView of={visit} />} />;
  if (type.startsWith("text/") && type !== "text/html") return <TextFile what={what} />;
  return <p>{say("not_shown")}</p>;
}

const readVisit = async (response: Response) => visitOf(await response.json());

// Shows what the browser draws by itself: a picture or a PDF.
function Drawn({ what, title, mediaType }: Required<Input>) {
  const [fault, setError] = useState("");
  const { address, error = fault } = useContentAddress(what);
  // A picture's address does not say why it failed: the same request does.
  const explain = () =>
    content(what).then(
      () => setError(say("picture_fault")),
      (reason: Error) => setError(reason.message),
    );
  return (
    <div class="content">
      {error ? (
        <Notice tone="warning">{error}</Notice>
      ) : !address ? (
        <Loading />
      ) : isPicture(mediaType) ? (
        <img src={address} alt={title} onError={explain} />
      ) : (
        navigator.pdfViewerEnabled && <iframe src={`${address}#navpanes=0&view=FitH`} title={title} />
      )}
      <div class="actions">
        {address && (
          <a class="button" href={address} target="_blank" rel="noreferrer">
            {say("open_alone")}
          </a>
        )}
        <Download what={what}>{sayCommon("download")}</Download>
      </div>
    </div>
  );
}

interface FetchedInput<Value> {
  what: string;
  read: (response: Response) => Promise<Value>;
  show: (value: Value) => ComponentChildren;
}

// Fetches what is in a record, and shows why that failed.
function Fetched<Value>({ what, read, show }: FetchedInput<Value>) {
  const [value, setValue] = useState<Value>();
  const [error, setError] = useState("");
  const fetchIt = useCallback(async () => {
    setError("");
    await content(what)
      .then(read)
      .then(
        (found) => setValue(() => found),
        (reason: Error) => setError(reason.message),
      );
  }, [what]);
  useEffect(() => void fetchIt(), [fetchIt]);
  if (value !== undefined) return show(value);
  if (!error) return <Loading />;
  return (
    <Notice tone="warning">
      <p>{error}</p>
      <Button onPress={fetchIt}>{sayCommon("try_again")}</Button>
    </Notice>
  );
}

const mostText = 200_000; // bytes

function TextFile({ what }: { what: string }) {
  const show = ({ text, isWhole }: FileText) => (
    <>
      <pre dir="auto" tabIndex={0}>
        {text}
      </pre>
      {!isWhole && <p class="quiet">{say("only_beginning")}</p>}
    </>
  );
  return <Fetched what={what} read={(response) => readText(response, mostText)} show={show} />;
}
