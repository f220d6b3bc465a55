// Erases the shown person's records from this device, after a question.
import { useState } from "preact/hooks";
import { Button, Dialog, Notice } from "../parts/index.ts";
import { say } from "../words/wallet.ts";
import { family, knownName, nameOf, removeOpenPerson, shownPerson } from "./family.ts";
import { unlockAgain } from "./unlock_again.tsx";

export function RemovePerson({ onConfirmed = removeOpenPerson }: { onConfirmed?: () => Promise<void> }) {
  const [isAsked, setAsked] = useState(false);
  const person = shownPerson();
  const { status } = person;
  const title = knownName(person) || family.people.length > 1 ? say("remove_named", { name: nameOf(person) }) : say("remove_records");
  const remove = async () => {
    if (person.state !== "open" || (await unlockAgain())) await onConfirmed();
  };
  return (
    <>
      <Button onPress={() => setAsked(true)}>{title}</Button>
      {isAsked && (
        <Dialog title={title} onClose={() => setAsked(false)}>
          <p>{say("remove_why")}</p>
          {status && (!status.recoverable || status.unsent > 0 || status.locks_pending) && (
            <Notice tone="warning">{say("remove_unsaved")}</Notice>
          )}
          <Button kind="danger" onPress={remove}>
            {say("remove")}
          </Button>
        </Dialog>
      )}
    </>
  );
}
