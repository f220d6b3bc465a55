// What the parts of the emergency page share.
import { useState } from "preact/hooks";
import { Button, Dialog, Form } from "../parts/index.ts";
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
