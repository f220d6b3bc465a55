// Somebody comes to a computer in the house: he signs in, by a security key too if he has one; or begins by invitation.
import { useEffect, useState } from "preact/hooks";
import { BeginForm } from "../parts/begin_form.tsx";
import { Form, Page, TextField, useWork, WorkNews } from "../parts/index.ts";
import { say as sayBegin } from "../words/begin.ts";
import { say } from "../words/house.ts";
import { answerQuestion, begin, type House, type Question, signIn } from "./calls.ts";
import { askKey } from "./security_key.ts";

export function Entrance({ house }: { house: House }) {
  const [isNew, setNew] = useState(false);
  return isNew ? <Begin onBack={() => setNew(false)} /> : <SignIn house={house} onNew={() => setNew(true)} />;
}

function SignIn({ house, onNew }: { house: House; onNew: () => void }) {
  const [name, setName] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [question, setQuestion] = useState<Question>();
  const send = async () => setQuestion(await signIn(name, passphrase));
  if (question) {
    const other = () => {
      setQuestion(undefined);
      setPassphrase("");
    };
    return <Touch key={question.question} question={question} again={send} other={other} />;
  }
  return (
    <Page title={say("sign_in_at", { house: house.house })}>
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
  question: Question;
  again: () => Promise<void>; // gets another question: each is answered once
  other: () => void;
}

function Touch({ question, again, other }: TouchInput) {
  const work = useWork();
  useEffect(() => void work.run(async () => answerQuestion(await askKey(question))), []);
  return (
    <Page title={say("touch")} lead={say("touch_how")}>
      <WorkNews of={work} />
      <div class="actions">
        <button type="button" class="main" aria-disabled={work.isBusy} onClick={() => work.run(again)}>
          {say("ask_again")}
        </button>
        <button type="button" onClick={other}>
          {say("other_person")}
        </button>
      </div>
    </Page>
  );
}

function Begin({ onBack }: { onBack: () => void }) {
  const back = (
    <button type="button" onClick={onBack}>
      {say("sign_in")}
    </button>
  );
  return (
    <Page title={sayBegin("begin")} lead={say("begin_why")}>
      <BeginForm by="invitation" onSend={begin} beside={back} />
    </Page>
  );
}
