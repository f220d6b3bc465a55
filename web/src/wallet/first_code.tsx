// The recovery sheet of the first run. A browser may remove what it stores, so no record is shown before the hospitals have an
// encrypted backup, and the patient has shown that they kept its code.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button, Form, Loading, Page, TextField, Troubles, useWork, WorkNews } from "../parts/index.ts";
import { call, type Recovery } from "../patient/operations.ts";
import { RecoveryPaper } from "../patient/recovery_card.tsx";
import { save } from "../save.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/wallet.ts";
import { CopyButton } from "./copy_button.tsx";
import { knownName, type Person, redraw, type Standing } from "./family.ts";
import { ask } from "./program.ts";

export function FirstCode({ person }: { person: Person }) {
  const onKept = async () => {
    person.standing = (await ask<Standing>("code-written")).report;
    redraw();
  };
  return <KeepCode person={person} lead={say("code_first_why")} onKept={onKept} />;
}

interface Input {
  person: Person;
  lead: string;
  onKept: () => Promise<void>;
  children?: ComponentChildren;
}

// Shows the shown person's code, and goes on once its end has been typed.
export function KeepCode({ person, lead, onKept, children }: Input) {
  const [recovery, setRecovery] = useState<Recovery>();
  const [isChecking, setChecking] = useState(false);
  const [error, setError] = useState("");
  const draw = () =>
    call("recovery", {}).then(
      ({ report, troubles }) => (report.places.length > 0 ? setRecovery(report) : setError(troubles.join(" ") || say("no_module"))),
      (reason: Error) => setError(reason.message),
    );
  useEffect(() => void draw(), []);

  if (recovery && isChecking) return <Check code={recovery.code} onKept={onKept} onBack={() => setChecking(false)} />;
  const advice = say("sheet_advice", { link: `${location.origin}/wallet` });
  const sheet = [recovery?.code, knownName(person), advice].filter(Boolean).join("\n\n");
  return (
    <Page title={say("code_first")} lead={lead}>
      {recovery ? (
        <>
          <RecoveryPaper of={recovery}>
            <Button icon="download" onPress={() => save(new Blob([`${sheet}\n`], { type: "text/plain" }), "caduceus-recovery.txt")}>
              {say("save")}
            </Button>
            <CopyButton text={sheet}>{say("copy")}</CopyButton>
          </RecoveryPaper>
          <Button kind="main" onPress={() => setChecking(true)}>
            {say("code_kept")}
          </Button>
        </>
      ) : error ? (
        <>
          <Troubles of={{ error }} />
          <Button onPress={draw}>{sayCommon("try_again")}</Button>
        </>
      ) : (
        <Loading />
      )}
      {children}
    </Page>
  );
}

// Forgives case, spaces, full-width characters, and letters that look like digits.
const folded = (text: string) =>
  text
    .normalize("NFKC")
    .toUpperCase()
    .replace(/O/g, "0")
    .replace(/[IL]/g, "1")
    .replace(/[^0-9A-Z]/g, "");

function Check({ code, onKept, onBack }: { code: string; onKept: () => Promise<void>; onBack: () => void }) {
  const [typed, setTyped] = useState("");
  const work = useWork();
  const isRight = (text: string) => folded(text).includes(folded(code).slice(-8));
  const take = (text: string) => {
    setTyped(text);
    if (isRight(text)) void work.run(onKept);
  };
  const send = () => (isRight(typed) ? onKept() : Promise.reject(new Error(say("check_wrong"))));
  return (
    <Page title={say("check_title")} lead={say("check_why")}>
      <Form send={say("continue")} onSend={send} beside={<Button onPress={onBack}>{say("check_back")}</Button>}>
        <TextField label={say("check_field")} hint={say("check_hint")} required isSecret value={typed} onValue={take} />
      </Form>
      <WorkNews of={work} />
    </Page>
  );
}
