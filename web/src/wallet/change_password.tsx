// Gives the app on this device a new password, or a passkey.
import { useEffect, useState } from "preact/hooks";
import { Button, Form, Notice, TextField } from "../parts/index.ts";
import { say } from "../words/keys.ts";
import { say as sayWallet } from "../words/wallet.ts";
import { leavePage } from "./address.ts";
import { family, lock, nameOf, type Unlock } from "./family.ts";
import { createPasskey, mayUsePasskey } from "./passkey.ts";
import { decidePassword, stagePassword } from "./password_change.ts";
import { unlockAgain } from "./unlock_again.tsx";

async function change(choose: () => Promise<Unlock>): Promise<void> {
  const closed = family.people.find((one) => one.state !== "open" || one.fault);
  if (closed) throw new Error(say("password_needs_all", { name: nameOf(closed) }));
  if (!(await unlockAgain())) return;
  const { passphrase, passkey } = await choose();
  const folders = family.people.map((one) => one.worker);
  const label = await stagePassword(folders, passphrase, passkey);
  leavePage();
  await decidePassword(folders, label).finally(lock); // the next start settles it, and says how
}

export function ChangePassword() {
  const [password, setPassword] = useState("");
  const [repeated, setRepeated] = useState("");
  const [offersPasskey, setOffersPasskey] = useState(false);
  useEffect(() => void mayUsePasskey().then(setOffersPasskey), []);
  const send = async () => {
    if ([...password].length < 8) throw new Error(sayWallet("too_short"));
    if (password !== repeated) throw new Error(say("passwords_differ"));
    await change(async () => ({ passkey: "", passphrase: password }));
  };
  const field = { type: "password", autocomplete: "new-password", required: true } as const;
  return (
    <>
      <p>{say("password_why")}</p>
      <Form send={say("change_password")} onSend={send}>
        <TextField {...field} label={say("next_password")} hint={sayWallet("new_password_hint")} value={password} onValue={setPassword} />
        <TextField {...field} label={say("repeat_password")} value={repeated} onValue={setRepeated} />
      </Form>
      {offersPasskey && <Button onPress={() => change(createPasskey)}>{sayWallet("use_passkey")}</Button>}
      <Notice>{say("password_elsewhere")}</Notice>
    </>
  );
}
