// The front desk's code that waits to be used, from the link that opened the app or from a scan.
import { leavePage } from "./address.ts";
import { isInstalled, isIos } from "./browser.ts";
import { family, redraw } from "./family.ts";

const inAddress = () => /^#([\w-]{40,})$/.exec(location.hash)?.[1] ?? "";

export let deskCode = "";

// A code comes bare, after a prefix, or in a link, and perhaps in several lines.
export const bareCode = (text: string) => text.replace(/^.*[#:]/s, "").replace(/\s/g, "");

export const linkWithCode = () => `${location.origin}${location.pathname}${deskCode && `#${deskCode}`}`;

export function setDeskCode(text: string): void {
  deskCode = bareCode(text);
  if (!deskCode && inAddress()) leavePage();
  redraw();
}

export function watchDeskCodes(): void {
  // An app on the iOS home screen starts for ever with the link from which it was added.
  const isStale = isIos(navigator) && isInstalled() && family.people.some((one) => one.standing.has_keys);
  setDeskCode(isStale ? "" : inAddress());
  addEventListener("hashchange", () => inAddress() && setDeskCode(inAddress()));
}
