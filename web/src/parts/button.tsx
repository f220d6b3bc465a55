import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useProgress } from "../live.ts";
import { say } from "../words/common.ts";
import { Explained, Messages, Notice } from "./content.tsx";
import { Icon, type IconName } from "./icon.tsx";

export interface Work {
  isBusy: boolean;
  error: string; // why it failed; empty: it did not
  progress: string; // how far it is, if it takes long
  run: (work: () => unknown) => Promise<void>;
}

const running = new Set<Promise<unknown>>();

// Waits for what buttons and forms have begun so far, but not for ever: some work waits for the user.
export async function finishWork(): Promise<void> {
  const begun = [...running];
  await Promise.race([Promise.allSettled(begun), new Promise((done) => setTimeout(done, 60_000))]);
  for (const work of begun) running.delete(work);
}

// Does one thing at a time, and keeps why it failed.
export function useWork(): Work {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState("");
  const progress = useProgress(isBusy);
  const run = async (work: () => unknown) => {
    if (isBusy) return;
    setError("");
    const result = work();
    if (!(result instanceof Promise)) return;
    setBusy(true);
    running.add(result);
    await result.catch((reason: Error) => setError(reason.message));
    running.delete(result);
    setBusy(false);
  };
  return { isBusy, error, progress, run };
}

interface Input {
  children: ComponentChildren;
  kind?: "main" | "usual" | "plain" | "danger";
  icon?: IconName;
  onPress: () => unknown; // of a promise the button shows that it is busy, and why it failed
}

export function Button({ children, kind = "usual", icon, onPress }: Input) {
  const work = useWork();
  return (
    <>
      <button type="button" class={kind} aria-disabled={work.isBusy} onClick={() => work.run(onPress)}>
        {icon && <Icon name={icon} />}
        <span>{work.isBusy ? say("working") : children}</span>
      </button>
      <WorkNews of={work} />
    </>
  );
}

// Says how far work is, or why it failed.
export function WorkNews({ of }: { of: Work }) {
  if (of.isBusy && of.progress)
    return (
      <p class="progress" role="status">
        <Explained of={of.progress} />
      </p>
    );
  return of.error ? (
    <Notice tone="bad">
      <Messages of={[of.error]} />
    </Notice>
  ) : null;
}
