// Takes an invitation or a recovery code, typed, scanned or from a file, and a new passphrase.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { textIn } from "../text_in_file.ts";
import { say } from "../words/begin.ts";
import { useWork, WorkNews } from "./button.tsx";
import { FileField, Form, TextField } from "./form.tsx";
import { ScanButton } from "./scan_button.tsx";

type Term = "passphrase" | "password"; // patients read "password"

interface Input {
  by: "invitation" | "code";
  given?: string; // the text, if it came with the link: it is shown only once it has failed
  below?: (text: string) => ComponentChildren; // what else has to be asked, with this text
  beside?: ComponentChildren; // other buttons
  term?: Term;
  onSend: (text: string, passphrase: string) => Promise<void>;
}

export function CodeField({ by, text, setText }: { by: Input["by"]; text: string; setText: (text: string) => void }) {
  const reading = useWork();
  const read = async (file: File) => {
    const found = await textIn(file);
    if (!found) throw new Error(say("nothing_in_file"));
    setText(found);
  };
  return (
    <>
      <TextField label={say(by)} hint={say(`${by}_hint`)} required rows={3} isSecret value={text} onValue={setText} />
      <div class="actions">
        <ScanButton onCode={setText}>{say("scan")}</ScanButton>
      </div>
      <FileField label={say("file")} onFiles={([file]) => file && reading.run(() => read(file))} />
      <WorkNews of={reading} />
    </>
  );
}

export function BeginForm({ by, given = "", below, beside, term, onSend }: Input) {
  const [text, setText] = useState(given);
  const [isShown, setShown] = useState(!given);
  const [passphrase, setPassphrase] = useState("");
  const [repeated, setRepeated] = useState("");
  const send = async () => {
    if (passphrase !== repeated) throw new Error(say("passphrases_differ"));
    await onSend(text, passphrase).finally(() => setShown(true));
  };
  return (
    <Form send={say(by === "code" ? "recover" : "begin")} onSend={send} beside={beside}>
      {isShown && <CodeField by={by} text={text} setText={setText} />}
      {below?.(text)}
      <NewPassphrase term={term} passphrase={passphrase} setPassphrase={setPassphrase} repeated={repeated} setRepeated={setRepeated} />
      <p class="hint">{say("begin_takes")}</p>
    </Form>
  );
}

interface NewPassphraseInput {
  term?: Term;
  passphrase: string;
  setPassphrase: (value: string) => void;
  repeated: string;
  setRepeated: (value: string) => void;
}

export function NewPassphrase({ term = "passphrase", passphrase, setPassphrase, repeated, setRepeated }: NewPassphraseInput) {
  const shared = { type: "password", required: true, autocomplete: "new-password" } as const;
  return (
    <>
      <TextField {...shared} label={say(`new_${term}`)} hint={say("new_passphrase_hint")} value={passphrase} onValue={setPassphrase} />
      <TextField {...shared} label={say("passphrase_repeated")} value={repeated} onValue={setRepeated} />
    </>
  );
}
