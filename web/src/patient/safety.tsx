// What keeps her from losing her records.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { formatAge, formatList, formatTime } from "../format.ts";
import { hospitalName, memberName } from "../names.ts";
import { Download } from "../parts/content_link.tsx";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Card, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { say } from "../words/patient.ts";
import { call, isSafe, type Status, useReport } from "./operations.ts";
import { RecoveryCard } from "./recovery_card.tsx";

interface Input {
  of: Status;
  onChange: () => Promise<void>;
}

// Each card is one way to lose nothing.
const cards = [RecoveryCard, BackupCard, NewsCard];

export function SafetyPage({ more }: { more?: ComponentChildren }) {
  const { report: status, again, error } = useReport("status", { offline: true });
  return (
    <Page title={say("safety_title")}>
      <Troubles of={{ error }} />
      {!status && !error && <Loading />}
      {status && cards.map((One, i) => <One key={i} of={status} onChange={again} />)}
      {status && status.hospitals.length > 0 && <HospitalsCard hospitals={status.hospitals} />}
      {more}
    </Page>
  );
}

// Names a backup by its time: an older one stays as it is.
function backupName(now: Date): string {
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString();
  return `caduceus-${local.slice(0, 19).replace("T", "-").replaceAll(":", "")}.backup`;
}

function BackupCard({ of: status, onChange }: Input) {
  const [made, setMade] = useState("");
  const { last_backup: last, not_in_backup: lacking } = status;
  const isWhole = last !== null && lacking.length === 0;
  const isUrgent = !isSafe(status);
  const backUp = async () => {
    const name = backupName(new Date());
    await call("backup", { out: name });
    setMade(name);
    await onChange();
  };
  return (
    <Card
      title={say("backup_title")}
      tone={isWhole ? "good" : isUrgent ? "warning" : undefined}
      actions={
        <Button kind={isUrgent ? "main" : "usual"} onPress={backUp}>
          {say("backup_now")}
        </Button>
      }
    >
      {last === null && <p>{say(isUrgent ? "backup_none" : "backup_spare")}</p>}
      {last !== null && <p>{say("backup_last", { time: formatTime(last), age: formatAge(last) })}</p>}
      {isWhole && <p>{say("backup_good")}</p>}
      {last !== null && lacking.length > 0 && <p>{say("backup_lacks", { names: formatList(lacking.map(memberName)) })}</p>}
      <p class="hint">{say("backup_open")}</p>
      {made && (
        <Notice tone="good">
          <p>{say("backup_made")}</p>
          <Download kind="main" what={made}>
            {say("backup_save")}
          </Download>
        </Notice>
      )}
    </Card>
  );
}

function HospitalsCard({ hospitals }: { hospitals: readonly string[] }) {
  return (
    <Card title={say("your_hospitals")}>
      {hospitals.map((hospital) => (
        <div key={hospital}>
          <strong dir="auto">{hospitalName(hospital)}</strong>
          <HospitalContact hospital={hospital} />
        </div>
      ))}
    </Card>
  );
}

function NewsCard({ of: status, onChange }: Input) {
  const { last_sync: last } = status;
  return (
    <Card title={say("current_title")} actions={<Button onPress={() => call("sync", {}).then(onChange)}>{say("fetch_now")}</Button>}>
      <p>{last === null ? say("current_never") : say("current_as_of", { time: formatTime(last) })}</p>
    </Card>
  );
}
