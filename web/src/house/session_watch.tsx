// Keeps a staff portal session alive while the person uses the page, and warns before it ends.
import { render } from "preact";
import { useEffect, useState } from "preact/hooks";
import { me } from "../api.ts";
import { Notice } from "../parts/content.tsx";
import { ask } from "./calls.ts";

const pollMs = 30_000;
const activities = ["pointerdown", "keydown", "wheel", "input"]; // dictation causes only the last

export function watchSession(): void {
  me().then(
    (one) => one.house && render(<SessionWatch />, document.body.appendChild(document.createElement("div"))),
    () => setTimeout(watchSession, pollMs),
  );
}

function SessionWatch() {
  const [warning, setWarning] = useState<string>();
  useEffect(() => {
    let reported = Number.NEGATIVE_INFINITY;
    const poll = async () => {
      const session = await ask<{ warning?: string }>("/session").catch(() => undefined);
      setWarning(session?.warning);
      if (!session) me().catch(() => {}); // by which the page learns that it is signed out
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
