// What the parts of the emergency page share.
import { useState } from "preact/hooks";
import { Button, Dialog, Form, Notice } from "../parts/index.ts";
import { say } from "../words/patient.ts";
import type { Status } from "./operations.ts";

export interface Setup {
  status: Status;
  onChange: () => Promise<void>;
}

// A button that first says what will stop working.
export function ConfirmedChange({ label, effect, change }: { label: string; effect: string; change: () => Promise<unknown> }) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Button kind="plain" onPress={() => setAsking(true)}>
        {label}
      </Button>
      {isAsking && (
        <Dialog title={label} onClose={() => setAsking(false)}>
          <Form send={label} kind="danger" onSend={() => change().then(() => setAsking(false))}>
            <p>{effect}</p>
          </Form>
        </Dialog>
      )}
    </>
  );
}

// Stands wherever a change is made, since a phone shows only a part of the page.
export function Pending({ status }: Pick<Setup, "status">) {
  return status.locks_pending ? (
    <Notice tone="warning" title={say("not_active")}>
      {say("not_active_why")}
    </Notice>
  ) : null;
}
