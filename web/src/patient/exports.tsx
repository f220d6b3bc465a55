// Saves a backup file.
import { useState } from "preact/hooks";
import { inBrowser } from "../api.ts";
import { formatList, formatTime } from "../format.ts";
import { memberName } from "../names.ts";
import { Download } from "../parts/content_link.tsx";
import { Button, Card, Dialog, Form, Notice, TextField } from "../parts/index.ts";
import { save } from "../save.ts";
import { say } from "../words/exports.ts";
import { call, useReport } from "./operations.ts";

export function Exports() {
  const { report: status, again } = useReport("status", { offline: true });
  const last = status?.last_backup;
  const lacking = status?.not_in_backup ?? [];
  return (
    <Card title={say("backup_title")}>
      <p>{say("backup_why")}</p>
      {last && <p>{say("backup_last", { time: formatTime(last) })}</p>}
      {last && lacking.length > 0 && <p>{say("backup_lacks", { names: formatList(lacking.map(memberName)) })}</p>}
      {inBrowser ? <BackupWithPassword onMade={again} /> : <BackupOnComputer />}
    </Card>
  );
}

// Names a backup by its time, so that an older one stays as it is.
function backupName(now = new Date()): string {
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString();
  return `caduceus-${local.slice(0, 19).replace("T", "-").replaceAll(":", "")}.backup`;
}

function BackupOnComputer() {
  const [made, setMade] = useState("");
  const backUp = async () => {
    const name = backupName();
    await call("backup", { out: name });
    setMade(name);
  };
  return (
    <>
      <Button onPress={backUp}>{say("backup_now")}</Button>
      {made && (
        <Notice tone="good">
          <p>{say("backup_ready")}</p>
          <Download kind="main" what={made}>
            {say("backup_save")}
          </Download>
        </Notice>
      )}
    </>
  );
}

// The app may be unlocked by a passkey, which cannot open a file on another device.
function BackupWithPassword({ onMade }: { onMade: () => Promise<void> }) {
  const [stage, setStage] = useState<"asking" | "saved">();
  const backUp = async (password: string) => {
    if (!inBrowser || !(await save(await inBrowser.backupFile(password), backupName()))) return;
    setStage("saved");
    await onMade();
  };
  return (
    <>
      <Button onPress={async () => (await inBrowser?.unlockAgain()) && setStage("asking")}>{say("backup_now")}</Button>
      {stage === "saved" && <Notice tone="good">{say("backup_saved")}</Notice>}
      {stage === "asking" && (
        <Dialog title={say("backup_title")} onClose={() => setStage(undefined)}>
          <FilePassword onChosen={backUp} />
        </Dialog>
      )}
    </>
  );
}

function FilePassword({ onChosen }: { onChosen: (password: string) => Promise<void> }) {
  const [password, setPassword] = useState("");
  const [repeated, setRepeated] = useState("");
  const send = async () => {
    if ([...password].length < 8) throw new Error(say("password_short"));
    if (password !== repeated) throw new Error(say("passwords_differ"));
    await onChosen(password);
  };
  const field = { type: "password", autocomplete: "off", required: true } as const;
  return (
    <Form send={say("backup_save")} onSend={send}>
      <TextField {...field} label={say("password_for_file")} hint={say("password_advice")} value={password} onValue={setPassword} />
      <TextField {...field} label={say("password_again")} value={repeated} onValue={setRepeated} />
    </Form>
  );
}
