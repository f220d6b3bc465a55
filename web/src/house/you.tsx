// Somebody who is signed in looks after how he signs in: his security keys, and his passphrase.
import { useState } from "preact/hooks";
import { formatDate } from "../format.ts";
import { Button, Card, Details, Dialog, Form, List, Notice, Page, TextField } from "../parts/index.ts";
import { NewPassphrase } from "../parts/begin_form.tsx";
import { say as sayBegin } from "../words/begin.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/house.ts";
import { ask, type House, leave, type Question } from "./calls.ts";
import { makeKey, whyNoKeys } from "./security_key.ts";

interface Input {
  house: House;
  again: () => Promise<void>;
}

export function You(input: Input) {
  return (
    <Page title={say("signed_in_as", { name: input.house.name })} lead={say("signs_out_itself")}>
      <div class="actions">
        <a class="button main" href="/">
          {say("to_pages")}
        </a>
        <Button onPress={leave}>{sayCommon("sign_out")}</Button>
      </div>
      <Keys {...input} />
      <Passphrase />
    </Page>
  );
}

function Keys({ house, again }: Input) {
  const trouble = whyNoKeys(location.hostname);
  return (
    <Card title={say("keys")}>
      <p>{say(house.keys.length > 0 ? "keys_asked" : "keys_why")}</p>
      {house.keys.length > 0 && (
        <List of={house.keys} keyOf={(one) => one.id} each={(one) => <Key of={one} isLast={house.keys.length === 1} again={again} />} />
      )}
      {trouble ? (
        <Notice>{trouble}</Notice>
      ) : (
        <Details summary={say("add_key")}>
          <AddKey house={house} again={again} />
        </Details>
      )}
    </Card>
  );
}

function AddKey({ house, again }: Input) {
  const [name, setName] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const add = async () => {
    const question = await ask<Question>("/new-key", passphrase);
    const ids = house.keys.map((one) => one.id);
    const made = await makeKey(question, house.name, house.house, ids);
    await ask("/add-key", { ...made, name: name.trim() || say("key_nameless") });
    await again();
  };
  return (
    <Form send={say("add_key")} onSend={add}>
      <TextField label={say("key_name")} hint={say("key_name_hint")} required={false} value={name} onValue={setName} />
      <Confirm value={passphrase} onValue={setPassphrase} />
    </Form>
  );
}

// Who only finds a page open changes nothing about signing in.
function Confirm(input: { value: string; onValue: (value: string) => void }) {
  return <TextField {...input} label={say("passphrase")} type="password" required autocomplete="current-password" />;
}

interface KeyInput {
  of: House["keys"][number];
  isLast: boolean;
  again: () => Promise<void>;
}

function Key({ of, isLast, again }: KeyInput) {
  const [isAsking, setAsking] = useState(false);
  const [passphrase, setPassphrase] = useState("");
  const remove = async () => {
    await ask(`/remove-key?id=${of.id}`, passphrase);
    setAsking(false);
    await again();
  };
  return (
    <div class="key">
      <span dir="auto">
        {say("key_added", { name: of.name, date: formatDate(of.added) })}
        {of.host !== location.hostname && <span class="hint">{say("key_elsewhere", { host: of.host })}</span>}
      </span>
      <Button onPress={() => setAsking(true)}>{say("remove_key")}</Button>
      {isAsking && (
        <Dialog title={say("remove_key_of", { name: of.name })} onClose={() => setAsking(false)}>
          <Form send={say("remove_key")} kind="danger" onSend={remove}>
            {isLast && <p>{say("remove_last")}</p>}
            <Confirm value={passphrase} onValue={setPassphrase} />
          </Form>
        </Dialog>
      )}
    </div>
  );
}

function Passphrase() {
  const [before, setBefore] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [repeated, setRepeated] = useState("");
  const change = async () => {
    if (passphrase !== repeated) throw new Error(sayBegin("passphrases_differ"));
    await ask("/passphrase", `${before}\n${passphrase}`);
    location.assign("/");
  };
  return (
    <Card>
      <Details summary={say("change_passphrase")}>
        <Form send={say("change_passphrase")} onSend={change}>
          <p>{say("change_why")}</p>
          <TextField
            label={say("passphrase_now")}
            type="password"
            required
            autocomplete="current-password"
            value={before}
            onValue={setBefore}
          />
          <NewPassphrase passphrase={passphrase} setPassphrase={setPassphrase} repeated={repeated} setRepeated={setRepeated} />
        </Form>
      </Details>
    </Card>
  );
}
