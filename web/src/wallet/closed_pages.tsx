// What the app shows instead of records: it is locked, or it cannot open them.
import { useEffect } from "preact/hooks";
import { Button, Notice, Page, Troubles } from "../parts/index.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/wallet.ts";
import { CopyButton } from "./copy_button.tsx";
import { deskCode, linkWithCode } from "./desk_code.ts";
import { Trust } from "./entrance.tsx";
import { addPerson, appPasskey, family, lock, type Person, unlockAll } from "./family.ts";
import type { FaultKind } from "./messages.ts";
import { RemovePerson } from "./remove_person.tsx";
import { explained, UnlockForm } from "./unlock_form.tsx";

export function LockedPage({ person }: { person: Person }) {
  const passkey = appPasskey();
  // The hospitals' keys are checked while the user types. Opening reports what is wrong with them.
  useEffect(() => void person.worker.send("prepare", ""), []);
  return (
    <Page title={say("locked_title")}>
      {person.standing.invitation ? <Notice>{say("interrupted")}</Notice> : deskCode && <Notice>{say("unlock_for_code")}</Notice>}
      {family.hasNewPassword !== undefined && (
        <Notice tone={family.hasNewPassword ? "good" : "warning"}>
          {say(family.hasNewPassword ? "password_changed" : "password_kept")}
        </Notice>
      )}
      <UnlockForm passkey={passkey} onUnlock={unlockAll} />
      <div class="other-ways">
        <Button kind="plain" onPress={addPerson}>
          {say(passkey ? "passkey_lost" : "forgotten")}
        </Button>
      </div>
      <Trust />
    </Page>
  );
}

export function ClosingPage() {
  return (
    <Page title={say("locked")} lead={say("closing")}>
      <Button onPress={lock}>{say("unlock_now")}</Button>
    </Page>
  );
}

export function FaultPage({ fault }: { fault: FaultKind }) {
  if (fault === "locked") return <Page title={say("locked")} />;
  return (
    <Page title={say("not_open")} lead={say(fault)}>
      {fault === "damaged" ? (
        <RemovePerson />
      ) : (
        <Button onPress={lock}>{fault === "elsewhere" ? say("open_here") : sayCommon("try_again")}</Button>
      )}
      {deskCode && !family.unlock && fault !== "elsewhere" && <CopyButton text={linkWithCode()}>{say("copy_link")}</CopyButton>}
    </Page>
  );
}

// For a person whose folder did not open with the others.
export function UnopenedPage({ person }: { person: Person }) {
  return (
    <Page title={say("not_open")} lead={say("unopened")}>
      <Troubles of={{ troubles: person.troubles.map((text) => explained(new Error(text), person.passkey).message) }} />
      <Button onPress={lock}>{sayCommon("try_again")}</Button>
      <RemovePerson />
    </Page>
  );
}
