// The form of every way in. It settles how the app unlocks, unless the app is unlocked already, and only then goes in.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Loading, Notice, TextField, Tick, useWork, WorkNews } from "../parts/index.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/wallet.ts";
import { setDeskCode } from "./desk_code.ts";
import { enter, family, type Step, shownPerson, type Unlock, type WayIn } from "./family.ts";
import { createPasskey, mayUsePasskey, unlockByPasskey } from "./passkey.ts";
import { explained } from "./unlock_form.tsx";

interface Input {
  send: string;
  steps: Step[];
  enter: WayIn;
  isResumed?: boolean; // what was begun opens only as it was locked
  children?: ComponentChildren;
}

export function NewUnlock({ send, steps, enter: wayIn, isResumed = false, children }: Input) {
  const [mayOffer, setMayOffer] = useState<boolean>();
  const [password, setPassword] = useState("");
  const [isVisible, setVisible] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  const made = useRef<Unlock | undefined>(undefined); // a mistyped code must not cost another passkey
  const work = useWork();
  useEffect(() => void mayUsePasskey().then(setMayOffer), []);
  if (mayOffer === undefined) return <Loading />;

  const replaced = family.unlock ? 0 : family.people.length - 1;
  const begunWith = isResumed ? shownPerson().passkey : "";
  const offersPasskey = !family.unlock && (isResumed ? !!begunWith : mayOffer);
  const asksPassword = !family.unlock && !begunWith;
  const byPasskey = async () => (made.current ??= await (begunWith ? unlockByPasskey(begunWith) : createPasskey()));
  const byPassword = async () => {
    if (asksPassword && [...password].length < 8) throw new Error(say("too_short"));
    return family.unlock ?? { passkey: "", passphrase: password };
  };
  const go = (choose: () => Promise<Unlock>) => (event: Event) => {
    event.preventDefault();
    if (!form.current?.checkValidity()) return form.current?.querySelector<HTMLElement>(":invalid")?.focus();
    void work.run(async () => {
      const unlock = await choose();
      await enter(unlock, steps, wayIn).catch((error: Error) => Promise.reject(isResumed ? explained(error, unlock.passkey) : error));
      setDeskCode("");
    });
  };
  return (
    <form ref={form} noValidate onSubmit={go(byPassword)}>
      {children}
      {replaced > 0 && <Notice tone="warning">{say(replaced > 1 ? "replaces_family" : "replaces")}</Notice>}
      {offersPasskey && asksPassword && <h2>{say("how_to_unlock")}</h2>}
      {offersPasskey && (
        <button type="button" class="main" aria-disabled={work.isBusy} onClick={go(byPasskey)}>
          {say("use_passkey")}
        </button>
      )}
      <WorkNews of={work} />
      {asksPassword && (
        <div>
          <TextField
            label={say(isResumed ? "password" : offersPasskey ? "or_new_password" : "new_password")}
            hint={say("new_password_hint")}
            type={isVisible ? "text" : "password"}
            isSecret={isVisible}
            autocomplete={isResumed ? "current-password" : "new-password"}
            value={password}
            onValue={setPassword}
          />
          <Tick label={say("show_typed")} isTicked={isVisible} onTick={setVisible} />
        </div>
      )}
      {(asksPassword || family.unlock) && (
        <button type="submit" class={offersPasskey ? "usual" : "main"} aria-disabled={work.isBusy}>
          {work.isBusy ? sayCommon("working") : send}
        </button>
      )}
    </form>
  );
}
