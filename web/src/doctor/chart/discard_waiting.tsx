// Discards a record from an emergency that no hospital has stored.
import { useState } from "preact/hooks";
import { Button, Dialog, Form } from "../../parts/index.ts";
import { say } from "../../words/chart.ts";
import { call } from "../operations.ts";

export function DiscardWaiting({ patient, record, title }: { patient: string; record: string; title: string }) {
  const [isAsking, setAsking] = useState(false);
  const close = () => setAsking(false);
  const discard = () => call("withdraw", { known: patient, record, reason: say("discard_record") }).then(close);
  return (
    <>
      <Button onPress={() => setAsking(true)}>{say("discard_record")}</Button>
      {isAsking && (
        <Dialog title={say("discard_record")} onClose={close}>
          <Form send={say("discard_record")} kind="danger" onSend={discard}>
            <p>
              <strong dir="auto">{title}</strong>
            </p>
            <p>{say("discard_waiting")}</p>
          </Form>
        </Dialog>
      )}
    </>
  );
}
