// Opens the fictional patient of `caduceus try`, whose start page links here with the recovery code.
import { demoPassword } from "../demo/password.ts";
import { go } from "../route.ts";
import { leavePage } from "./address.ts";
import { addPerson, enter, family, hasBegun, type Standing, shownPerson, unlockAll } from "./family.ts";
import { ask } from "./program.ts";
import { updateStanding } from "./shut_out.ts";

const unlock = { passkey: "", passphrase: demoPassword };
const showHome = () => go("home"); // where the doctor's request waits

export async function enterDemo(): Promise<void> {
  const json = decodeURIComponent(location.hash.slice("#demo=".length).replace(/../g, "%$&"));
  leavePage();
  const { identity, code } = JSON.parse(json) as { identity: string; code: string };
  if (family.people.some(hasBegun)) {
    await unlockAll(unlock); // fails for records under any other password, so those are never replaced
    if (shownPerson().status?.identity === identity) return showHome();
    family.unlock = undefined; // enter() then replaces what an earlier run has left
    await addPerson();
  }
  await enter(unlock, [], (passphrase) => ask<Standing>("recover", code, passphrase));
  await updateStanding(shownPerson(), "keep-devices");
  showHome();
}
