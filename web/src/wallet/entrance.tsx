// The ways into the wallet in this browser: an invitation, her passphrase, or her recovery code.
import { useEffect, useState } from "preact/hooks";
import { BeginForm } from "../parts/begin_form.tsx";
import { Button, Details, Dialog, Form, Loading, Messages, Notice, Page, TextField } from "../parts/index.ts";
import { call, type Recovery } from "../patient/operations.ts";
import { RecoveryPaper } from "../patient/recovery_card.tsx";
import { say as sayBegin } from "../words/begin.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/wallet.ts";
import { ask } from "./program.ts";

export interface Standing {
  invitation: string; // with which she has begun, and not come to the end
  has_keys: boolean;
  is_code_due: boolean;
}

interface Input {
  standing: Standing;
  invited: string; // what came with the link
  onOpen: (standing: Standing) => void;
}

export function Entrance({ standing, invited, onOpen }: Input) {
  const [isLost, setLost] = useState(false);
  const [typed, setTyped] = useState("");
  const enter = async (how: string, text: string, passphrase: string) => {
    if (how !== "open" && [...passphrase].length < 8) throw new Error(say("too_short"));
    const { report } = await ask<Standing>(how, text, passphrase).catch((error: Error) => {
      throw error.message.includes("keystore_passphrase") ? new Error(say("wrong_passphrase")) : error;
    });
    void navigator.storage.persist?.();
    onOpen(report);
  };
  const recover = async (code: string, passphrase: string) => {
    const here = await fetch("hospital.json").catch(() => undefined);
    if (!here?.ok) throw new Error(say("no_module"));
    await enter("recover", `${code} ${((await here.json()) as { records: string }).records}`, passphrase);
  };

  // The hospitals' keys are checked while she types. What is wrong with them is said when she opens.
  useEffect(() => void ask("prepare").catch(() => {}), []);

  const begun = standing.invitation;
  if (standing.has_keys)
    return (
      <Page title={say("open_title")} lead={begun && say("interrupted")}>
        {invited && !begun && <Notice>{say("has_wallet")}</Notice>}
        <Form send={say("open")} onSend={() => enter(begun ? "start" : "open", begun, typed)}>
          <TextField label={say("passphrase")} type="password" autocomplete="current-password" required value={typed} onValue={setTyped} />
        </Form>
        <Details summary={say("forgotten")}>
          <Forget />
        </Details>
        <Trust />
      </Page>
    );
  const otherWay = <Button onPress={() => setLost(!isLost)}>{sayBegin(isLost ? "have_invitation" : "have_code")}</Button>;
  return (
    <Page key={isLost} title={sayBegin(isLost ? "recover" : "welcome")} lead={isLost ? sayBegin("recover_why") : say("welcome")} actions={otherWay}>
      {begun && !isLost && <Notice>{say("interrupted")}</Notice>}
      {isLost ? (
        <BeginForm by="code" onSend={recover} />
      ) : (
        <BeginForm by="invitation" given={invited || begun} onSend={(text, passphrase) => enter("start", text, passphrase)} />
      )}
      <Trust />
    </Page>
  );
}

// Erases the wallet, so that a recovery code can take its place.
export function Forget() {
  const [isAsked, setAsked] = useState(false);
  return (
    <>
      <p>{say("forget_why")}</p>
      <Button onPress={() => setAsked(true)}>{say("forget")}</Button>
      {isAsked && (
        <Dialog title={say("forget")} onClose={() => setAsked(false)}>
          <p>{say("forget_sure")}</p>
          <Button kind="danger" onPress={() => ask("forget").then(() => location.reload())}>
            {say("forget")}
          </Button>
        </Dialog>
      )}
    </>
  );
}

function Trust() {
  return (
    <Details summary={say("trust")}>
      <p>{say("trust_why", { host: location.host })}</p>
      <p>
        <code>{WALLET_HASH}</code>
      </p>
    </Details>
  );
}

// A browser may remove what it keeps. So she sees no record before hospitals have a sealed backup, and she has its code.
export function FirstCode({ onWritten }: { onWritten: (standing: Standing) => void }) {
  const [recovery, setRecovery] = useState<Recovery>();
  const [error, setError] = useState("");
  const draw = () =>
    call("recovery", {}).then(
      ({ report, troubles }) => (report.places.length > 0 ? setRecovery(report) : setError(troubles.join(" "))),
      (reason: Error) => setError(reason.message),
    );
  useEffect(() => void draw(), []);
  return (
    <Page title={say("code_first")} lead={say("code_first_why")}>
      {recovery ? (
        <RecoveryPaper of={recovery}>
          <Button onPress={async () => onWritten((await ask<Standing>("code-written")).report)}>{say("code_written")}</Button>
        </RecoveryPaper>
      ) : error ? (
        <Notice tone="warning">
          <Messages of={[error]} />
          <Button onPress={draw}>{sayCommon("try_again")}</Button>
        </Notice>
      ) : (
        <Loading />
      )}
    </Page>
  );
}
