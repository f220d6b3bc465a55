// What happens if she is unconscious, and what happened when she was.
import { useState } from "preact/hooks";
import { inBrowser, upload } from "../api.ts";
import { Button, Card, Dialog, FileField, Form, List, Loading, Notice, Page, Tick, Troubles } from "../parts/index.ts";
import { say } from "../words/patient.ts";
import { AccessCard } from "./access_card.tsx";
import { call, type Status, useReport } from "./operations.ts";
import { PurseCard } from "./purse_card.tsx";
import { SummaryView } from "./summary.tsx";

export function EmergencyPage() {
  const { report: status, again, error } = useReport("status", { offline: true });
  const summary = useReport("summary", { offline: true });
  return (
    <Page title={say("emergency_title")} lead={say("emergency_lead")}>
      <Troubles of={{ error: error || summary.error }} />
      {!status && !error && <Loading />}
      {status && <Standing of={status} onChange={again} />}
      {status?.has_biometrics && summary.report && (
        <Card title={say("would_see")}>
          <SummaryView of={summary.report} />
        </Card>
      )}
      {status?.has_biometrics && <PurseCard identity={status.identity} />}
      <Story />
    </Page>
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
