// Makes sure that the owner is holding the unlocked phone, before a secret is shown.
import { Dialog } from "../parts/index.ts";
import { say } from "../words/wallet.ts";
import { family, redraw, type Unlock } from "./family.ts";
import { UnlockForm, wrongUnlock } from "./unlock_form.tsx";

let answer: ((isConfirmed: boolean) => void) | undefined;

export function unlockAgain(): Promise<boolean> {
  answer?.(false);
  return new Promise((resolve) => {
    answer = (isConfirmed) => {
      answer = undefined;
      redraw();
      resolve(isConfirmed);
    };
    redraw();
  });
}

export function UnlockAgainDialog() {
  const { unlock } = family;
  if (!answer || !unlock) return null;
  const check = async ({ passphrase }: Unlock) => {
    if (passphrase !== unlock.passphrase) throw wrongUnlock(unlock.passkey);
    answer?.(true);
  };
  return (
    <Dialog title={say("unlock_again")} onClose={() => answer?.(false)}>
      <UnlockForm passkey={unlock.passkey} onUnlock={check} />
    </Dialog>
  );
}
