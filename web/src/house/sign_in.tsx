// How somebody signs in to the pages in a house: by his passphrase, and by a security key too if he has one.
import { useEffect, useState } from "preact/hooks";
import { storedDraftNames } from "../drafts/store.ts";
import { formatDate } from "../format.ts";
import { BeginForm, NewPassphrase } from "../parts/begin_form.tsx";
import { Button, Card, Details, Dialog, Form, List, Notice, Page, TextField, useWork, WorkNews } from "../parts/index.ts";
import { say as sayBegin } from "../words/begin.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/house.ts";
import { addFirstKey, answerQuestion, ask, begin, type House, leave, type Question, signIn } from "./calls.ts";
import { AccountLink, SignOnOffer } from "./single_sign_on.tsx";

// Somebody comes to a computer in the house: he signs in, or begins by invitation.
export function Entrance({ house }: { house: House }) {
  const [isNew, setNew] = useState(false);
  const [asked, setAsked] = useState<{ question: Question; name: string; passphrase: string }>();
  const enter = async (name: string, passphrase: string) => {
    const question = await signIn(name, passphrase);
    if (question) setAsked({ question, name, passphrase });
  };
  const start = async (invitation: string, passphrase: string) => {
    const question = await begin(invitation, passphrase);
    if (question?.enrol) setAsked({ question, name: question.enrol, passphrase });
  };
  const other = () => {
    setAsked(undefined);
    setNew(false);
  };
  if (asked) {
    const { question, name, passphrase } = asked;
    return <Touch key={question.question} house={house} question={question} again={() => enter(name, passphrase)} other={other} />;
  }
  return isNew ? <Begin onSend={start} onBack={other} /> : <SignIn house={house} onSend={enter} onNew={() => setNew(true)} />;
}

type Enter = (nameOrInvitation: string, passphrase: string) => Promise<void>;

function SignIn({ house, onSend, onNew }: { house: House; onSend: Enter; onNew: () => void }) {
  const [name, setName] = useState(house.only_reads ? house.name : "");
  const [passphrase, setPassphrase] = useState("");
  const send = () => onSend(name, passphrase);
  return (
    <Page title={say("sign_in_at")}>
      {house.ended && <Notice>{house.ended}</Notice>}
      {storedDraftNames().length > 0 && <p>{say("drafts_are_kept")}</p>}
      <Form send={say("sign_in")} onSend={send}>
        <TextField label={say("name")} hint={say("name_hint")} required autocomplete="username" value={name} onValue={setName} />
        <TextField
          label={say("passphrase")}
          type="password"
          required
          autocomplete="current-password"
          value={passphrase}
          onValue={setPassphrase}
        />
      </Form>
      <SignOnOffer house={house} />
      {house.begins && (
        <p>
          <button type="button" class="plain" onClick={onNew}>
            {sayBegin("have_invitation")}
          </button>
        </p>
      )}
    </Page>
  );
}

interface TouchInput {
  house: House;
  question: Question;
  again: () => Promise<void>; // gets another question: each is answered once
  other: () => void;
}

function Touch({ house, question, again, other }: TouchInput) {
  const work = useWork();
  const { enrol } = question;
  const present = async () => {
    const trouble = whyNoKeys(location.hostname);
    if (trouble) throw new Error(trouble);
    if (enrol) await addFirstKey({ ...(await makeKey(question, enrol, house.house, [])), name: say("key_nameless") });
    else await answerQuestion(await askKey(question));
  };
  useEffect(() => void work.run(present), []);
  return (
    <Page title={say(enrol ? "add_key" : "touch")} lead={say(enrol ? "first_key_why" : "touch_how")}>
      <WorkNews of={work} />
      <div class="actions">
        <button type="button" class="main" aria-disabled={work.isBusy} onClick={() => work.run(again)}>
          {say("ask_again")}
        </button>
        <button type="button" onClick={other}>
          {say("other_person")}
        </button>
      </div>
      <Notice title={say("no_key")}>{say("no_key_how")}</Notice>
    </Page>
  );
}

function Begin({ onSend, onBack }: { onSend: Enter; onBack: () => void }) {
  const back = (
    <button type="button" onClick={onBack}>
      {say("sign_in")}
    </button>
  );
  return (
    <Page title={sayBegin("begin")} lead={say("begin_why")}>
      <BeginForm by="invitation" onSend={onSend} beside={back} />
    </Page>
  );
}

interface YouInput {
  house: House;
  again: () => Promise<void>;
}

// Somebody who is signed in looks after how he signs in: his security keys, and his passphrase.
export function You(input: YouInput) {
  return (
    <Page title={say("your_account")} lead={say("signs_out_itself")}>
      <Details summary={say("name")} isOpen>{say("signed_in_as", { name: input.house.name })}</Details>
      <div class="actions">
        <a class="button main" href="/">
          {say("to_pages")}
        </a>
        <Button onPress={leave}>{sayCommon("sign_out")}</Button>
      </div>
      <AccountLink {...input} />
      <Keys {...input} />
      <Passphrase />
    </Page>
  );
}

function Keys({ house, again }: YouInput) {
  const trouble = whyNoKeys(location.hostname);
  const isLast = house.keys.length === 1 && !house.requires_keys;
  return (
    <Card title={say("keys")}>
      <p>{say(house.keys.length > 0 ? "keys_asked" : "keys_why")}</p>
      {house.keys.length > 0 && (
        <List of={house.keys} keyOf={(one) => one.id} each={(one) => <Key of={one} isLast={isLast} again={again} />} />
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

function AddKey({ house, again }: YouInput) {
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

// A security key, or this computer's own fingerprint reader, is asked through the browser. Bytes go to the program as
// hexadecimal digits.
const toHex = (bytes: ArrayBuffer) => Array.from(new Uint8Array(bytes), (one) => one.toString(16).padStart(2, "0")).join("");
const fromHex = (text: string) => Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

// Says why no security key can be used on this page; empty: one can. Browsers want a name in the address, not a number.
function whyNoKeys(host: string, canAsk = "credentials" in navigator && "PublicKeyCredential" in globalThis): string {
  if (/^[\d.]+$/.test(host) || host.startsWith("[")) return say("key_needs_name", { host });
  return canAsk ? "" : say("key_unknown_here");
}

function inWords(error: unknown): Error {
  const name = error instanceof DOMException ? error.name : "";
  if (name === "NotAllowedError" || name === "AbortError") return new Error(say("key_silent"));
  if (name === "InvalidStateError") return new Error(say("key_known"));
  return error as Error;
}

const known = (ids: readonly string[] = []) => ids.map((id) => ({ type: "public-key" as const, id: fromHex(id) }));

// Has a new security key made. Returns what the program is told of it.
async function makeKey({ question }: Question, person: string, house: string, ids: readonly string[]): Promise<object> {
  const publicKey: PublicKeyCredentialCreationOptions = {
    challenge: fromHex(question),
    rp: { name: `Caduceus ${house}`, id: location.hostname },
    user: { id: new TextEncoder().encode(person), name: person, displayName: person },
    pubKeyCredParams: [-7, -8, -257].map((alg) => ({ type: "public-key", alg })), // P-256, Ed25519, RSA
    authenticatorSelection: { residentKey: "discouraged", userVerification: "required" },
    excludeCredentials: known(ids),
    attestation: "none",
  };
  const made = (await navigator.credentials.create({ publicKey }).catch((error) => {
    throw inWords(error);
  })) as PublicKeyCredential;
  const response = made.response as AuthenticatorAttestationResponse;
  return {
    question,
    client_data: toHex(response.clientDataJSON),
    authenticator_data: toHex(response.getAuthenticatorData()),
    public_key: toHex(response.getPublicKey() ?? new ArrayBuffer(0)),
  };
}

// Has a security key answer. Returns what the program is told.
async function askKey({ question, keys }: Question): Promise<object> {
  const publicKey: PublicKeyCredentialRequestOptions = {
    challenge: fromHex(question),
    rpId: location.hostname,
    allowCredentials: known(keys),
    userVerification: "required",
  };
  const found = (await navigator.credentials.get({ publicKey }).catch((error) => {
    throw inWords(error);
  })) as PublicKeyCredential;
  const response = found.response as AuthenticatorAssertionResponse;
  return {
    question,
    id: toHex(found.rawId),
    client_data: toHex(response.clientDataJSON),
    authenticator_data: toHex(response.authenticatorData),
    signature: toHex(response.signature),
  };
}
