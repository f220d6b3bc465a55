// Asks for the app's password or passkey.
import { useState } from "preact/hooks";
import { Form, TextField } from "../parts/index.ts";
import { say } from "../words/wallet.ts";
import type { Unlock } from "./family.ts";
import { unlockByPasskey } from "./passkey.ts";

export const wrongUnlock = (passkey: string) => new Error(say(passkey ? "wrong_passkey" : "wrong_password"));

// Rewords the module's refusal of a passphrase.
export const explained = (error: Error, passkey: string) => (error.message.includes("keystore_passphrase") ? wrongUnlock(passkey) : error);

export function UnlockForm({ passkey, onUnlock }: { passkey: string; onUnlock: (unlock: Unlock) => Promise<void> }) {
  const [typed, setTyped] = useState("");
  const send = async () => {
    const unlock = passkey ? await unlockByPasskey(passkey) : { passkey, passphrase: typed };
    await onUnlock(unlock).catch((error: Error) => Promise.reject(explained(error, passkey)));
  };
  return (
    <Form send={say("unlock")} onSend={send}>
      {passkey ? (
        <p>{say("passkey_how")}</p>
      ) : (
        <TextField label={say("password")} type="password" autocomplete="current-password" required value={typed} onValue={setTyped} />
      )}
    </Form>
  );
}
