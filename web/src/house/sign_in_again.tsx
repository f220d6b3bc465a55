// Keeps a half-filled form when its session ends. The page is hidden behind the sign-in, and returns only for the same account.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { me } from "../api.ts";
import { keepPageIf, onNews } from "../live.ts";
import { Notice } from "../parts/content.tsx";
import { say } from "../words/house.ts";
import { ask, type House, stayOnPageFor } from "./calls.ts";
import { Entrance } from "./sign_in.tsx";

const keptMs = 4 * 3_600_000;
const reload = () => location.reload();

function SignInAgain({ account, onBack }: { account: string; onBack: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null); // modal, because the hidden form may be in a modal dialog itself
  const [house, setHouse] = useState<House>();
  useEffect(() => {
    dialog.current?.showModal();
    ask<House>("").then(setHouse, reload);
    const timer = setTimeout(reload, keptMs);
    return () => clearTimeout(timer);
  }, []);
  useEffect(() => {
    // A connection that returns is news.
    return onNews(async () => {
      const now = await me().catch(() => undefined);
      if (now?.account === account) onBack();
      else if (now) reload();
    });
  }, [account, onBack]);
  return (
    <dialog ref={dialog} aria-label={say("sign_in_at")} onClose={reload}>
      <Notice>{say("form_is_kept", { name: account })}</Notice>
      {house && <Entrance house={house} />}
    </dialog>
  );
}

// REQUIRES: it is a sibling of the Shell. In a render tree of its own, its fields would get the ids of the hidden ones.
export function KeptForm({ account }: { account: string }) {
  const [isSignedOut, setSignedOut] = useState(false);
  useEffect(() => {
    stayOnPageFor(account);
    let edited: Element | null = null;
    addEventListener("input", ({ target }) => {
      edited = (target as Element).closest(".shell form") ?? edited;
    });
    keepPageIf(() => {
      if (edited?.isConnected) setSignedOut(true);
      return !!edited?.isConnected;
    });
  }, [account]);
  useLayoutEffect(() => {
    document.querySelector<HTMLElement>(".shell")?.style.setProperty("display", isSignedOut ? "none" : "");
    document.getElementById("face")?.removeAttribute("inert");
  }, [isSignedOut]);
  return isSignedOut ? <SignInAgain account={account} onBack={() => setSignedOut(false)} /> : null;
}
