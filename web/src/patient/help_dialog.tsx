// Help opens above the page, so that nothing typed or chosen there is lost. Any link to #/help opens it.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { Dialog } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/common.ts";

export function HelpDialog({ children }: { children: ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => {
    const open = (event: MouseEvent) => {
      if (!(event.target instanceof Element) || event.target.closest("a")?.hash !== addressOf("help")) return;
      event.preventDefault();
      setOpen(true);
    };
    addEventListener("click", open);
    return () => removeEventListener("click", open);
  }, []);
  return isOpen ? (
    <Dialog title={say("help")} onClose={() => setOpen(false)}>
      {children}
    </Dialog>
  ) : null;
}

export function HelpLink() {
  return (
    <a class="button plain help-link" href={addressOf("help")} aria-haspopup="dialog">
      {say("help")}
    </a>
  );
}
