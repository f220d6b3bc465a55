// Adding a photo, a PDF or an export to one's own records.
import { type ComponentChildren, render } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { upload } from "../api.ts";
import type { PatientInputs } from "../api_types.ts";
import { hospitalName } from "../names.ts";
import {
  Button,
  Choice,
  Dialog,
  FileField,
  Form,
  Loading,
  Messages,
  Notice,
  Page,
  TextField,
  Tick,
  Troubles,
  Whose,
} from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/submissions.ts";
import { call, recordAddress, useReport } from "./operations.ts";
import { asJpeg, drawPhoto, isHeic } from "./photo.ts";

const isZip = async (file: File) => (await file.slice(0, 4).text()) === "PK\x03\x04";

async function unpacked(file: File): Promise<File> {
  if (!(await isZip(file))) return file;
  const { unpack } = await import("./unpack.ts").catch(() => Promise.reject(new Error(say("export_offline"))));
  const files = await unpack(file, async (list) => (await call("document-pick", { file: await upload(list) })).report.picked);
  if (!files) throw new Error(say("export_damaged"));
  return files;
}

// The program decides which files it takes. A picture that it refuses is converted, if this browser can read it.
async function addDocument(chosen: File, about: Omit<PatientInputs["document-add"], "file">) {
  const send = async (file: File, isConverted = false) => ({
    ...(await call("document-add", { ...about, file: await upload(file) })),
    isConverted,
  });
  try {
    return await send(await unpacked(chosen));
  } catch (error) {
    if (!/document_(type|size|damaged)/.test((error as Error).message)) throw error;
    const jpeg = (await isZip(chosen)) ? undefined : await asJpeg(chosen);
    if (jpeg) return send(jpeg, true);
    throw (await isHeic(chosen)) ? new Error(say("document_heic")) : error;
  }
}

type Added = Awaited<ReturnType<typeof addDocument>>;

// The patient may have left the form during a long upload, and must not believe that a refused allergy was added.
function showOverAnyPage(title: string, content: ComponentChildren): void {
  const holder = document.body.appendChild(document.createElement("div"));
  const close = () => {
    render(null, holder);
    holder.remove();
  };
  render(
    <Dialog title={title} onClose={close}>
      {content}
    </Dialog>,
    holder,
  );
}

export function AddDocumentPage() {
  const [added, setAdded] = useState<Added>();
  return (
    <Page key={!added} title={say("add_document")} lead={!added && say("add_document_lead")} up={["health"]}>
      {added ? <Result of={added} again={() => setAdded(undefined)} /> : <DocumentForm onAdded={setAdded} />}
    </Page>
  );
}

function Outcome({ of: { report, lines, isConverted } }: { of: Added }) {
  return (
    <>
      <Notice tone="good">
        <Whose />
        <Messages of={lines.slice(0, 1)} />
        {isConverted && <p>{say("document_converted")}</p>}
      </Notice>
      <Troubles of={{ troubles: report.warnings }} />
    </>
  );
}

function Result({ of, again }: { of: Added; again: () => void }) {
  const { report } = of;
  return (
    <>
      <Outcome of={of} />
      <div class="actions">
        {report.place && (
          <a
            class="button main"
            href={report.records > 1 ? addressOf("health", "records") : recordAddress(`${report.hospital}:${report.place}`)}
          >
            {say(report.records > 1 ? "export_open" : "document_open")}
          </a>
        )}
        <Button onPress={again}>{say("document_another")}</Button>
      </div>
    </>
  );
}

function DocumentForm({ onAdded }: { onAdded: (added: Added) => void }) {
  const hospitals = useReport("status", { offline: true }).report?.hospitals;
  const [file, setFile] = useState<File>();
  const [title, setTitle] = useState("");
  const [date, setDate] = useState("");
  const [chosen, setChosen] = useState<string>();
  const [exclude, setExclude] = useState(false);
  const [otherName, setOtherName] = useState<boolean>(); // undefined until the hospital has found one
  const isLeft = useRef(false);
  useEffect(
    () => () => {
      isLeft.current = true;
    },
    [],
  );
  if (!hospitals) return <Loading />;
  const hospital = chosen ?? hospitals[0];
  if (!hospital) return <Notice>{say("document_no_hospital")}</Notice>;
  const today = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
  const options = hospitals.map((value) => ({ value, label: hospitalName(value) }));
  const finish = (added: Added) => (isLeft.current ? showOverAnyPage(title, <Outcome of={added} />) : onAdded(added));
  const send = (one: File) =>
    addDocument(one, { hospital, title, date: date || today, exclude, "other-name": otherName }).then(finish, (error: Error) => {
      if (error.message.includes("document_name")) setOtherName(false);
      if (isLeft.current) showOverAnyPage(say("document_failed", { title }), <Troubles of={{ error: error.message }} />);
      throw error;
    });
  const choose = ([one]: File[]) => {
    setFile(one);
    setOtherName(undefined);
  };
  return (
    <Form send={say("document_send")} onSend={() => file && send(file)}>
      <FileField
        label={say("document_file")}
        hint={say("document_file_hint")}
        accept="image/*,application/pdf,.zip,.xml,.json,.ndjson,.cda,.ccd,.ccda"
        required
        onFiles={choose}
      />
      {file?.type.startsWith("image/") && <Preview key={file} file={file} />}
      <TextField
        label={say("document_title")}
        hint={say("document_title_hint")}
        required
        mostBytes={240}
        value={title}
        onValue={setTitle}
      />
      <TextField label={say("document_date")} type="date" required={false} max={today} value={date} onValue={setDate} />
      <Choice label={say("document_hospital")} value={hospital} options={options} onValue={setChosen} />
      <p class="quiet">{say("document_who_sees")}</p>
      <Tick label={say("document_hide")} hint={say("document_hide_hint")} isTicked={exclude} onTick={setExclude} />
      {otherName !== undefined && <Tick label={say("export_other_name")} isTicked={otherName} onTick={setOtherName} />}
    </Form>
  );
}

function Preview({ file }: { file: File }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => {
    if (canvas.current) void drawPhoto(file, canvas.current, 240).then(setDrawn);
  }, [file]);
  return (
    <div role="img" aria-label={say("document_preview")} hidden={!isDrawn}>
      <canvas ref={canvas} />
    </div>
  );
}
