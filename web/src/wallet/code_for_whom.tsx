// A front desk's code has reached an app that is in use: asks whom it is for.
import { useEffect } from "preact/hooks";
import { plainId } from "../names.ts";
import { Button, Loading, Page, Troubles } from "../parts/index.ts";
import { DeskCodePage } from "../patient/hospitals.tsx";
import { say, tell } from "../words/wallet.ts";
import { setDeskCode } from "./desk_code.ts";
import { family, nameOf, type Person } from "./family.ts";
import { usePreview } from "./invitation_page.tsx";
import { switchTo, switchToNew } from "./switcher.tsx";

let chosen: { code: string; person: Person } | undefined; // outlives the switch to that person

function finish(): void {
  chosen = undefined;
  setDeskCode("");
}

export function CodeForWhom({ code }: { code: string }) {
  const { preview, error } = usePreview(code);
  const isNamed = ({ status }: Person) => status?.name === preview?.name;
  const isChosen = chosen?.code === code && chosen.person === family.shown;
  // People return to the app by the link with which they began.
  const isOwn = (one: Person) => preview && (!preview.name || isNamed(one)) && one.status?.hospitals.includes(plainId(preview.hospital));
  const isSpent = !isChosen && preview?.state === "used" && family.people.some(isOwn);
  // Preact may run an effect in the middle of drawing, and drawing again from there would leave both pages on the screen.
  useEffect(() => (isSpent ? queueMicrotask(finish) : undefined), [isSpent]);

  if (isChosen) return <DeskCodePage code={code} onDone={finish} onOtherPerson={switchToNew} />;
  if (isSpent || (!preview && !error)) return <Loading />;
  const isForNewPerson = !!preview?.name && family.people.every((one) => one.status?.name && !isNamed(one));
  const choose = (person: Person) => {
    chosen = { code, person };
    return switchTo(person);
  };
  return (
    <Page
      title={say("code_for_whom")}
      lead={preview?.name && tell("code_made_for", { hospital: preview.hospital_name, name: preview.name })}
    >
      <Troubles of={{ error }} />
      {family.people
        .filter((person) => person.state === "open")
        .map((person) => (
          <Button key={person.worker.folder} kind={preview?.name && isNamed(person) ? "main" : "usual"} onPress={() => choose(person)}>
            {nameOf(person, say("for_me"))}
          </Button>
        ))}
      <Button kind={isForNewPerson ? "main" : "usual"} onPress={switchToNew}>
        {say("someone_new")}
      </Button>
      <Button kind="plain" onPress={finish}>
        {say("cancel")}
      </Button>
    </Page>
  );
}
