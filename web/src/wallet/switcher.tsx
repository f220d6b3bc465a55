// Says whose records are open and what waits for the others, and switches between them.
import { useState } from "preact/hooks";
import { finishWork } from "../parts/button.tsx";
import { Button, Dialog, Icon, Notice } from "../parts/index.ts";
import { say, tell } from "../words/wallet.ts";
import { addPerson, family, knownName, lock, nameOf, type Person, show, shownPerson } from "./family.ts";

// What was begun for one person ends before another is shown.
export const switchTo = (person: Person) => finishWork().then(() => show(person));
export const switchToNew = () => finishWork().then(addPerson);

function newsOf({ waiting, state, standing, steps, fault }: Person, hasChores = true): string {
  if (waiting?.emergencies) return say("emergency_waits");
  if (waiting?.requests) return say("requests_wait", { n: waiting.requests });
  if (waiting?.answers) return say("answer_waits");
  if (!hasChores) return "";
  if (standing.invitation || standing.is_code_due || standing.is_question_due || steps.includes("card")) return say("setup_waits");
  return fault || (state === "locked" && standing.has_keys) ? say("not_open") : "";
}

export function Switcher() {
  const [isOpen, setOpen] = useState(false);
  const shown = shownPerson();
  const isNamed = family.people.length > 1 || knownName(shown);
  return (
    <>
      <button type="button" class="switcher" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <Icon name="people" />
        <span>{isNamed ? tell("records_of", { name: nameOf(shown) }) : say("your_records")}</span>
        <Icon name="forward" />
      </button>
      {isOpen && (
        <Dialog title={say("whose_records")} onClose={() => setOpen(false)}>
          <div class="family-list">
            {family.people.map((person) => (
              <Button
                key={person.worker.folder}
                icon={person === shown ? "good" : undefined}
                onPress={() => (person === shown ? setOpen(false) : switchTo(person))}
              >
                <bdi>{nameOf(person, say("your_records"))}</bdi>
                <span class="hint">{person === shown ? say("open_now") : newsOf(person)}</span>
              </Button>
            ))}
          </div>
          <div class="actions">
            <Button kind="plain" onPress={switchToNew}>
              {say("add_person")}
            </Button>
            <Button kind="plain" onPress={lock}>
              {say("lock")}
            </Button>
          </div>
        </Dialog>
      )}
    </>
  );
}

export function FamilyNews({ hasChores }: { hasChores: boolean }) {
  return family.people
    .filter((person) => person !== family.shown && newsOf(person, hasChores))
    .map((person) => (
      <Notice
        key={person.worker.folder}
        tone={person.waiting?.emergencies ? "bad" : "info"}
        title={tell("news_for", { name: nameOf(person), news: newsOf(person) })}
      >
        <Button onPress={() => switchTo(person)}>{tell("switch_to", { name: nameOf(person) })}</Button>
      </Notice>
    ));
}
