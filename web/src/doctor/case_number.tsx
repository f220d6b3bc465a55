// Gives an open emergency the number of the case in the hospital's own systems.
import { useEffect, useState } from "preact/hooks";
import { useDraft } from "../drafts/use_draft.tsx";
import { Button, Dialog, Form, Notice, TextField } from "../parts/index.ts";
import { say } from "../words/handover.ts";
import { call } from "./operations.ts";

export function CaseNumber({ id }: { id: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onPress={() => setOpen(true)}>{say("case_number")}</Button>
      {isOpen && (
        <Dialog title={say("case_number")} onClose={() => setOpen(false)}>
          <CaseNumberForm id={id} />
        </Dialog>
      )}
    </>
  );
}

function CaseNumberForm({ id }: { id: string }) {
  const draft = useDraft(`case-number ${id}`);
  const [typed, setTyped] = draft.field("number", "");
  const [kept, setKept] = useState("");
  const send = async (number?: string) => setKept((await call("emergency-case-number", { case: id, number })).report.number);
  useEffect(() => {
    send().catch(() => undefined); // saving shows the same error
  }, [id]);
  return (
    <Form send={say("case_number_save")} draft={draft} onSend={() => send(typed)}>
      {kept && <Notice tone="good">{say("case_number_kept", { number: kept })}</Notice>}
      <TextField mostBytes={64} label={say("case_number_field")} value={typed} onValue={setTyped} required />
    </Form>
  );
}
