// Takes an invitation or a recovery code, typed, scanned or from a file, and a new passphrase.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { textIn } from "../text_in_file.ts";
import { say } from "../words/begin.ts";
import { useWork, WorkNews } from "./button.tsx";
import { FileField, Form, TextField } from "./form.tsx";
import { ScanButton } from "./scan_button.tsx";

interface Input {
  by: "invitation" | "code";
  given?: string; // the text, if it came with the link: it is shown only once it has failed
  below?: (text: string) => ComponentChildren; // what else has to be asked, with this text
  beside?: ComponentChildren; // other buttons
  onSend: (text: string, passphrase: string) => Promise<void>;
}

export function BeginForm({ by, given = "", below, beside, onSend }: Input) {
  const [text, setText] = useState(given);
  const [isShown, setShown] = useState(!given);
  const [passphrase, setPassphrase] = useState("");
  const [repeated, setRepeated] = useState("");
  const reading = useWork();
  const read = async (file: File) => {
    const found = await textIn(file);
    if (!found) throw new Error(say("nothing_in_file"));
    setText(found);
  };
  const send = async () => {
    if (passphrase !== repeated) throw new Error(say("passphrases_differ"));
    await onSend(text, passphrase).finally(() => setShown(true));
  };
  return (
    <Form send={say(by === "code" ? "recover" : "begin")} onSend={send} beside={beside}>
      {isShown && (
        <>
          <TextField label={say(by)} hint={say(`${by}_hint`)} required rows={3} isSecret value={text} onValue={setText} />
          <div class="actions">
            <ScanButton onCode={setText}>{say("scan")}</ScanButton>
          </div>
          <FileField label={say("file")} onFiles={([file]) => file && reading.run(() => read(file))} />
          <WorkNews of={reading} />
        </>
      )}
      {below?.(text)}
      <NewPassphrase passphrase={passphrase} setPassphrase={setPassphrase} repeated={repeated} setRepeated={setRepeated} />
      <p class="hint">{say("begin_takes")}</p>
    </Form>
  );
}

interface NewPassphraseInput {
  passphrase: string;
  setPassphrase: (value: string) => void;
  repeated: string;
  setRepeated: (value: string) => void;
}

export function NewPassphrase({ passphrase, setPassphrase, repeated, setRepeated }: NewPassphraseInput) {
  const shared = { type: "password", required: true, autocomplete: "new-password" } as const;
  return (
    <>
      <TextField {...shared} label={say("new_passphrase")} hint={say("new_passphrase_hint")} value={passphrase} onValue={setPassphrase} />
      <TextField {...shared} label={say("passphrase_repeated")} value={repeated} onValue={setRepeated} />
    </>
  );
}
