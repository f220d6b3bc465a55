// Every address names its person: #/@1f0c9a2e/health/add. The tag is the start of the random name of their folder, so the
// browser's history tells nothing about them, and no server gets it.
import { addressOf, setRoot } from "../route.ts";

const tagOf = (folder: string) => `@${folder.replace("wallet-", "").slice(0, 8)}`;

// Says whether the address asks for this folder's person. A tapped notification has the folder in the query (push.ts).
export const isAddressed = (folder: string) =>
  location.hash.startsWith(`#/${tagOf(folder)}/`) || new URLSearchParams(location.search).get("person") === folder;

// Replaces the address with that of the shown person's Home.
export const leavePage = () => history.replaceState(null, "", location.pathname + addressOf());

// Makes every link, and the address, name the shown person. A page that was somebody else's gives way to Home, and so does one
// that names nobody, unless it can only be theirs.
export function addressTo(folder: string, isAlone: boolean): void {
  setRoot(`#/${tagOf(folder)}/`);
  const { hash, pathname } = location;
  if (hash.startsWith(addressOf()) || /^#[^/]/.test(hash)) return; // The latter is a front desk's code, or the demo's.
  if (isAlone && !hash.startsWith("#/@")) history.replaceState(history.state, "", pathname + addressOf() + hash.slice(2));
  else leavePage();
}
