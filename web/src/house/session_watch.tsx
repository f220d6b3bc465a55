// Keeps a staff portal session alive while the person uses the page, and warns before it ends.
import { useEffect, useState } from "preact/hooks";
import { me } from "../api.ts";
import { Notice } from "../parts/content.tsx";
import { ask } from "./calls.ts";

const pollMs = 30_000;
const savingMs = 5000; // drafts are saved when the focus leaves them, and two seconds after a change
const activities = ["pointerdown", "keydown", "wheel", "input"]; // dictation causes only the last

// Takes no more input that could not be saved.
function closeForInput(): void {
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  document.getElementById("face")?.setAttribute("inert", "");
}

export function SessionWatch() {
  const [warning, setWarning] = useState<string>();
  useEffect(() => {
    let closing: number | undefined;
    let reported = Number.NEGATIVE_INFINITY;
    const poll = async () => {
      const session = await ask<{ ends_in: number; warning?: string }>("/session").catch(() => undefined);
      setWarning(session?.warning);
      clearTimeout(closing);
      document.getElementById("face")?.removeAttribute("inert");
      if (!session) return void me().catch(() => {}); // by which the page learns that it is signed out
      closing = setTimeout(closeForInput, session.ends_in - savingMs);
    };
    const onActivity = () => {
      if (performance.now() - reported < pollMs) return;
      reported = performance.now();
      ask("").then(poll, () => {}); // the next activity reports again
    };
    void poll();
    setInterval(poll, pollMs);
    for (const kind of activities) addEventListener(kind, onActivity, { passive: true, capture: true });
  }, []);
  return (
    <div aria-live="assertive" style={{ position: "fixed", inset: "1rem 20% auto", zIndex: 100, pointerEvents: "none" }}>
      {warning && <Notice tone="warning">{warning}</Notice>}
    </div>
  );
}
