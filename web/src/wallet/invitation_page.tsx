// The first screen of the first run: who invites whom and what for, and the form that accepts.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { InvitationPreview } from "../api_types.ts";
import { Button, Details, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { ApprovalWait } from "../patient/approval_wait.tsx";
import { addressOf } from "../route.ts";
import { say as sayCommon } from "../words/common.ts";
import { language } from "../words/language.ts";
import { say, tell } from "../words/wallet.ts";
import { CopyButton } from "./copy_button.tsx";
import { bareCode, linkWithCode, setDeskCode } from "./desk_code.ts";
import { family, type Standing, shownPerson } from "./family.ts";
import { peekInvitation } from "./invitation.ts";
import { NewUnlock } from "./new_unlock.tsx";
import { ask } from "./program.ts";

export function usePreview(code: string) {
  const [found, setFound] = useState<{ preview?: InvitationPreview; error?: string }>({});
  const peek = () =>
    peekInvitation(code).then(
      (preview) => setFound({ preview }),
      (reason: Error) => setFound({ error: reason.message }),
    );
  useEffect(() => void peek(), [code, language()]);
  return { ...found, peek };
}

function whoInvites(preview?: InvitationPreview) {
  const hospital = preview?.hospital_name || say("your_hospital");
  if (!preview?.name) return tell("invites_you", { hospital });
  const { name, representative } = preview;
  if (representative) return tell("invites_representative", { hospital, name, representative: representative.name });
  return tell(preview.returning ? "invites_back" : "invites", { hospital, name });
}

interface Input {
  code: string;
  onUsed: () => void; // the recovery code is then the way in
  children: ComponentChildren; // the other ways in
}

export function InvitationPage({ code, onUsed, children }: Input) {
  const { preview, error, peek } = usePreview(code);
  const isResumed = bareCode(shownPerson().standing.invitation) === code;
  const state = isResumed ? "unused" : preview?.state;
  useEffect(() => (state === "used" ? onUsed() : undefined), [state]);
  const start = (passphrase: string) =>
    ask<Standing>("start", code, passphrase).catch((reason: Error) => {
      if (reason.message.includes("token_used")) onUsed();
      throw reason;
    });

  if (state === "used" || (!state && !error)) return <Loading />;
  if (!state || state === "expired") {
    return (
      <Page title={say(state ? "expired" : "unchecked")} lead={state && say("expired_why")}>
        <Troubles of={{ error }} />
        {error && <Button onPress={peek}>{sayCommon("try_again")}</Button>}
        <Button onPress={() => setDeskCode("")}>{say("other_code")}</Button>
        {children}
      </Page>
    );
  }
  return (
    <Page title={say(family.unlock ? "add_person" : "welcome")}>
      <p class="invites">{whoInvites(preview)}</p>
      {isResumed ? <Notice>{say("interrupted")}</Notice> : <p>{say("benefit")}</p>}
      {!isResumed && !family.unlock && (
        <Details summary={say("have_app")}>
          <p>{say("have_app_how")}</p>
          <CopyButton text={linkWithCode()}>{say("copy_link")}</CopyButton>
        </Details>
      )}
      {preview?.waits ? (
        <ApprovalWait check={peek} />
      ) : (
        <NewUnlock send={say("start")} steps={["card", "notifications"]} enter={start} isResumed={isResumed} />
      )}
      <a class="button plain" href={addressOf("help")}>
        {say("read_privacy")}
      </a>
      {!family.unlock && <p class="hint">{say("not_private")}</p>}
      {children}
    </Page>
  );
}
