// Keeps a half-filled form when its session ends. The page is hidden behind the sign-in, and returns only for the same account.
import { render } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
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

export async function keepFormsAtSignOut(): Promise<void> {
  const account = (await me().catch(() => undefined))?.account;
  const page = document.getElementById("face");
  if (!account || !page) return;
  stayOnPageFor(account);
  const cover = document.body.appendChild(document.createElement("div"));
  let edited: Element | null = null;
  page.addEventListener("input", ({ target }) => {
    edited = (target as Element).closest("form") ?? edited;
  });
  const uncover = () => {
    render(null, cover);
    page.style.display = "";
    page.inert = false;
  };
  keepPageIf(() => {
    if (!edited?.isConnected) return false;
    page.style.display = "none";
    render(<SignInAgain account={account} onBack={uncover} />, cover);
    return true;
  });
}
