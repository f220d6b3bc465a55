// What happens if she is unconscious, and what happened when she was.
import { useState } from "preact/hooks";
import { inBrowser, upload } from "../api.ts";
import { Button, Details, Dialog, FileField, Form, List, Loading, Notice, Page, Qr, qrPath, Tick, Troubles } from "../parts/index.ts";
import { ChartView } from "../records/chart_view.tsx";
import { save } from "../save.ts";
import { say } from "../words/patient.ts";
import { AccessCard } from "./accesses.tsx";
import { Exclusions } from "./exclusions.tsx";
import { call, type Status, useReport } from "./operations.ts";
import { OwnNameField, useOwnName } from "./own_name.tsx";
import { recordAddress } from "./summary.tsx";

export function EmergencyPage() {
  const { report: status, again, error } = useReport("status", { offline: true });
  return (
    <Page title={say("emergency_title")} lead={say("emergency_lead")}>
      <Troubles of={{ error }} />
      {!status && !error && <Loading />}
      {status && <Standing of={status} onChange={again} />}
      {status?.has_biometrics && (
        <Details summary={say("would_see")}>
          <Preview />
        </Details>
      )}
      {status && <Exclusions hospitals={status.hospitals} />}
      {status?.has_biometrics && <PurseCard identity={status.identity} />}
      <Story />
    </Page>
  );
}

function Preview() {
  const { report: chart, error } = useReport("summary", { offline: true, emergency: true });
  return (
    <>
      <Troubles of={{ error }} />
      {chart ? <ChartView of={chart} sourceAddress={recordAddress} /> : !error && <Loading />}
    </>
  );
}

function Standing({ of: status, onChange }: { of: Status; onChange: () => Promise<void> }) {
  const [isScanning, setScanning] = useState(false);
  const missing = status.not_in_index;
  const scan = inBrowser ? (
    <p>{say("scan_elsewhere")}</p>
  ) : (
    <Button kind={status.has_biometrics ? "usual" : "main"} onPress={() => setScanning(true)}>
      {say(status.has_biometrics ? "set_up_again" : "set_up")}
    </Button>
  );
  return (
    <>
      {!status.has_biometrics && (
        <Notice tone="warning" title={say("would_see_nothing")}>
          {!inBrowser && <p>{say("needs_scan")}</p>}
          {scan}
        </Notice>
      )}
      {status.has_biometrics && missing > 0 && (
        <Notice tone="warning" title={say("not_found_yet", { n: missing })}>
          <p>{say("not_found_yet_why")}</p>
          <Button onPress={() => call(inBrowser ? "sync" : "publish", {}).then(onChange)}>{say("add_now")}</Button>
        </Notice>
      )}
      {status.enrol_again && (
        <Notice tone="warning" title={say("enrol_again")}>
          <p>{say("enrol_again_why")}</p>
          {scan}
        </Notice>
      )}
      {status.has_biometrics && !status.enrol_again && (
        <Notice tone="good">
          <p>{say("is_set_up")}</p>
          {status.guarded_together && <p>{say("guarded_together")}</p>}
          {scan}
        </Notice>
      )}
      {isScanning && <ScanDialog hospitals={status.hospitals} onClose={() => setScanning(false)} onDone={onChange} />}
    </>
  );
}

interface ScanInput {
  hospitals: string[];
  onClose: () => void;
  onDone: () => Promise<void>;
}

function ScanDialog({ hospitals, onClose, onDone }: ScanInput) {
  const [files, setFiles] = useState<File[]>([]);
  const [holders, setHolders] = useState(hospitals.slice(0, 3));
  const enrol = async () => {
    if (holders.length === 0) throw new Error(say("choose_hospital"));
    const scan = await Promise.all(files.map((file) => upload(file)));
    await call("biometrics-enrol", { scan, holder: holders });
    onClose();
    await onDone();
  };
  return (
    <Dialog title={say("set_up")} onClose={onClose}>
      <p>{say("needs_scan")}</p>
      <Form send={say("set_up")} onSend={enrol}>
        <FileField label={say("scan_file")} multiple required onFiles={setFiles} />
        <fieldset>
          <legend>{say("scan_holders")}</legend>
          <p class="hint">{say("scan_holders_why")}</p>
          {hospitals.map((name) => (
            <Tick
              key={name}
              label={name}
              isTicked={holders.includes(name)}
              onTick={(isTicked) => setHolders(isTicked ? [...holders, name] : holders.filter((one) => one !== name))}
            />
          ))}
        </fieldset>
      </Form>
    </Dialog>
  );
}

// Tells what was done in her emergencies, the newest first.
function Story() {
  const { report, again } = useReport("accesses", { offline: true });
  const emergencies = report?.accesses.filter((one) => one.kind !== "consented").sort((a, b) => b.time - a.time) ?? [];
  const disputes = new Map(report?.disputes.map((one) => [one.htxu, one]));
  return (
    <section class="year">
      <h2>{say("story")}</h2>
      {report && emergencies.length === 0 && <p class="quiet">{say("story_none")}</p>}
      {emergencies.length > 0 && <Notice>{say("story_after")}</Notice>}
      <List
        of={emergencies}
        keyOf={(one) => `${one.time} ${one.hospital} ${one.htxu}`}
        each={(one) => <AccessCard of={one} dispute={disputes.get(one.htxu ?? "")} onChange={again} />}
      />
    </section>
  );
}

// A card that tells a doctor how to find her records: on paper, and as a picture for the lock screen.
function PurseCard({ identity }: { identity: string }) {
  const name = useOwnName();
  return (
    <section class="year on-paper">
      <h2>{say("purse_title")}</h2>
      <p class="quiet">{say("purse_why")}</p>
      <OwnNameField />
      <div class="paper-card">
        <Qr text={identity} />
        <div>
          <h3>{say("purse_head")}</h3>
          {name && (
            <p>
              <strong dir="auto">{name}</strong>
            </p>
          )}
          <p>{say("purse_text")}</p>
          <p class="hint">{identity}</p>
        </div>
      </div>
      <div class="actions">
        <Button icon="print" onPress={() => print()}>
          {say("print_card")}
        </Button>
        <Button icon="download" onPress={() => paint(identity, name).then((picture) => save(picture, "caduceus.png"))}>
          {say("save_picture")}
        </Button>
      </div>
    </section>
  );
}

// Breaks a text into lines that fit.
function lines(context: CanvasRenderingContext2D, text: string, width: number): string[] {
  const all = [""];
  for (const part of text.match(/\p{Script=Han}|[^\s\p{Script=Han}]+\s*|\s+/gu) ?? []) {
    if (context.measureText(all.at(-1) + part).width > width) all.push("");
    all[all.length - 1] += part;
  }
  return all;
}

// Paints the card for a phone held upright. Its upper third is left to the clock.
async function paint(identity: string, name: string): Promise<Blob> {
  const [width, height, margin] = [1080, 1920, 120];
  const canvas = document.createElement("canvas");
  canvas.width = width;
  canvas.height = height;
  const context = canvas.getContext("2d")!;
  const rectangle = (colour: string, ...place: [number, number, number, number]) => {
    context.fillStyle = colour;
    context.fillRect(...place);
  };
  rectangle("#0d6354", 0, 0, width, height);
  context.fillStyle = "#fff";
  context.textAlign = "center";
  let y = 700;
  const write = (text: string, size: number) => {
    context.font = `600 ${size}px system-ui, sans-serif`;
    for (const line of lines(context, text, width - 2 * margin)) {
      context.fillText(line, width / 2, y);
      y += size * 1.35;
    }
  };
  write(say("purse_head"), 72);
  if (name) write(name, 52);
  write(say("purse_text"), 40);

  const code = qrPath(identity);
  const size = 560;
  context.translate((width - size) / 2, y);
  rectangle("#fff", 0, 0, size, size);
  context.scale(size / code.size, size / code.size);
  context.fillStyle = "#000";
  context.fill(new Path2D(code.path));
  return new Promise((resolve, reject) => canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error())), "image/png"));
}
