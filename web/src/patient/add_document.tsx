// Adding a photo or PDF to one's own records.
import { useEffect, useRef, useState } from "preact/hooks";
import { upload } from "../api.ts";
import type { PatientInputs } from "../api_types.ts";
import { hospitalName } from "../names.ts";
import { Button, Choice, FileField, Form, Loading, Messages, Notice, Page, TextField } from "../parts/index.ts";
import { say } from "../words/submissions.ts";
import { call, recordAddress, useReport } from "./operations.ts";
import { asJpeg, drawPhoto, isHeic } from "./photo.ts";

// The program decides which files it takes. A picture that it refuses is converted, if this browser can read it.
async function addDocument(chosen: File, about: Omit<PatientInputs["document-add"], "file">) {
  const send = async (file: File) => ({
    ...(await call("document-add", { ...about, file: await upload(file) })),
    isConverted: file !== chosen,
  });
  try {
    return await send(chosen);
  } catch (error) {
    if (!/document_(type|size)/.test((error as Error).message)) throw error;
    const jpeg = await asJpeg(chosen);
    if (jpeg) return send(jpeg);
    throw (await isHeic(chosen)) ? new Error(say("document_heic")) : error;
  }
}

type Added = Awaited<ReturnType<typeof addDocument>>;

export function AddDocumentPage() {
  const [added, setAdded] = useState<Added>();
  return (
    <Page key={!added} title={say("add_document")} lead={!added && say("add_document_lead")} up={["health"]}>
      {added ? <Result of={added} again={() => setAdded(undefined)} /> : <DocumentForm onAdded={setAdded} />}
    </Page>
  );
}

function Result({ of: { report, lines, isConverted }, again }: { of: Added; again: () => void }) {
  return (
    <>
      <Notice tone="good">
        <Messages of={lines.slice(0, 1)} />
        {isConverted && <p>{say("document_converted")}</p>}
      </Notice>
      <div class="actions">
        {report.place && (
          <a class="button main" href={recordAddress(`${report.hospital}:${report.place}`)}>
            {say("document_open")}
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
  if (!hospitals) return <Loading />;
  const hospital = chosen ?? hospitals[0];
  if (!hospital) return <Notice>{say("document_no_hospital")}</Notice>;
  const today = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
  const options = hospitals.map((value) => ({ value, label: hospitalName(value) }));
  return (
    <Form send={say("document_send")} onSend={() => file && addDocument(file, { hospital, title, date: date || today }).then(onAdded)}>
      <FileField
        label={say("document_file")}
        hint={say("document_file_hint")}
        accept="image/*,application/pdf"
        required
        onFiles={([one]) => setFile(one)}
      />
      {file && <Preview key={file} file={file} />}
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
