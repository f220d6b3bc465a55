// Knows whether this browser only reads, as it does after single sign-on and in an EHR's frame. The portal enforces that; pages only
// use it to offer the passphrase instead of a form that would be refused.
import { me } from "../api.ts";
import { isFramed } from "../framing.ts";
import { onNews } from "../live.ts";

export let onlyReads = isFramed;

// A launch in another tab can put another doctor in this browser, and a session with the passphrase can end before the other one.
export function watchSignIn(redraw: () => void): void {
  let identity: string | undefined;
  let isPortal = true;
  const look = async () => {
    const now = isPortal ? await me().catch(() => undefined) : undefined; // the page says that nothing answers
    if (!now) return;
    isPortal = !!now.house;
    identity ??= now.identity;
    if (identity !== now.identity) return location.reload();
    if (onlyReads === !!now.only_reads) return;
    onlyReads = !!now.only_reads;
    redraw();
  };
  void look();
  onNews(look);
}
