// The ways into an empty folder: a front desk's code, a recovery code, or a backup file.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { CodeField } from "../parts/begin_form.tsx";
import { Button, Details, Form, Notice, Page } from "../parts/index.ts";
import { say as sayBegin } from "../words/begin.ts";
import { say } from "../words/wallet.ts";
import { isInstalled } from "./browser.ts";
import { bareCode, deskCode, setDeskCode } from "./desk_code.ts";
import { family, hasBegun, removeOpenPerson, type Standing, show, shownPerson, withHospital } from "./family.ts";
import { InvitationPage } from "./invitation_page.tsx";
import { Later } from "./later.tsx";
import { NewUnlock } from "./new_unlock.tsx";
import { ask, isAtWork } from "./program.ts";
import { RemovePerson } from "./remove_person.tsx";

type Way = "invitation" | "code" | "file";

export function Entrance() {
  const person = shownPerson();
  const other = family.people.find((one) => one !== person && one.standing.has_keys);
  const isForgotten = !!other && !family.unlock;
  const [way, setWay] = useState<Way>(isForgotten ? "code" : "invitation");
  const [usedCode, setUsedCode] = useState<string>();
  const code = [deskCode, bareCode(person.standing.invitation)].find((one) => one && one !== usedCode);
  useEffect(() => (code && !isForgotten ? setWay("invitation") : undefined), [code]);
  const onUsed = () => {
    setUsedCode(code);
    setWay("code");
  };
  const cancel = async () => {
    if (isAtWork()) throw new Error(say("still_working"));
    setDeskCode("");
    await (other && hasBegun(person) ? show(other) : removeOpenPerson());
  };
  const labels = { invitation: sayBegin("have_invitation"), code: sayBegin("have_code"), file: say("have_file") };
  const offered: Way[] = way === "invitation" ? ["code"] : [way === "code" ? "file" : "code", "invitation"];
  const otherWays = (
    <>
      <div class="other-ways">
        {offered.map((one) => (
          <Button key={one} kind="plain" onPress={() => setWay(one)}>
            {labels[one]}
          </Button>
        ))}
        {other && (
          <Button kind="plain" onPress={cancel}>
            {say("cancel")}
          </Button>
        )}
      </div>
      {other && hasBegun(person) && <RemovePerson />}
      <Trust />
    </>
  );

  if (way === "file") return <Later draw={(pages) => <pages.RestorePage>{otherWays}</pages.RestorePage>} />;
  if (way === "code") return <RecoveryPage isUsed={!!usedCode}>{otherWays}</RecoveryPage>;
  if (!code) return <AskForCode>{otherWays}</AskForCode>;
  return (
    <InvitationPage key={code} code={code} onUsed={onUsed}>
      {otherWays}
    </InvitationPage>
  );
}

function AskForCode({ children }: { children: ComponentChildren }) {
  const [text, setText] = useState("");
  return (
    <Page title={say(family.unlock ? "add_person" : "welcome")} lead={say(family.unlock ? "add_person_how" : "welcome_how")}>
      {family.people.length === 1 && isInstalled() && <Notice>{say("empty_app")}</Notice>}
      <Form send={say("continue")} onSend={() => setDeskCode(text)}>
        <CodeField by="invitation" text={text} setText={setText} />
      </Form>
      {children}
    </Page>
  );
}

function RecoveryPage({ isUsed, children }: { isUsed: boolean; children: ComponentChildren }) {
  const [text, setText] = useState("");
  const recover = async (passphrase: string) => {
    const code = text.trim().split(/\n\s*\n/)[0]; // a saved sheet goes on with advice
    return ask<Standing>("recover", await withHospital(code ?? ""), passphrase);
  };
  return (
    <Page title={sayBegin("recover")} lead={sayBegin("recover_why")}>
      {isUsed && <Notice title={say("used")}>{say("used_why")}</Notice>}
      <NewUnlock send={sayBegin("recover")} steps={[]} enter={recover}>
        <CodeField by="code" text={text} setText={setText} />
      </NewUnlock>
      <p class="hint">{say("no_code")}</p>
      {children}
    </Page>
  );
}

export function Trust() {
  return (
    <Details summary={say("trust")}>
      <p>{say("trust_why", { host: location.host })}</p>
      <p>
        <code>{WALLET_HASH}</code>
      </p>
    </Details>
  );
}
