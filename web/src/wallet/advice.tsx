// Sends a new patient to the place where the app can stay, while the invitation is still unused.
import { Button, Details, Page } from "../parts/index.ts";
import { say } from "../words/wallet.ts";
import type { AdviceKind } from "./browser.ts";
import { CopyButton } from "./copy_button.tsx";
import { deskCode, linkWithCode } from "./desk_code.ts";
import type { FaultKind } from "./messages.ts";

export function Advice({ kind, fault, onStay }: { kind: AdviceKind; fault?: FaultKind; onStay?: () => void }) {
  return (
    <Page title={say(`${kind}_title`)} lead={say(`${kind}_why`)}>
      <ol class="steps">
        {([1, 2, 3] as const).map((step) => (
          <li key={step}>{say(`${kind}_${step}`)}</li>
        ))}
      </ol>
      <CopyButton text={linkWithCode()}>{say("copy_link")}</CopyButton>
      {fault && <p>{say(fault)}</p>}
      {deskCode && <p>{say("have_app_how")}</p>}
      {onStay && (
        <Details summary={say("cannot_move")}>
          <p>{say("stay_risk")}</p>
          <Button onPress={onStay}>{say("stay")}</Button>
        </Details>
      )}
    </Page>
  );
}
