// Loads the apps' wording of errors, which the first screen does not wait for.
import { useEffect, useState } from "preact/hooks";
import type { Problem } from "./later_problems.ts";
import { messageParts } from "./message_codes.ts";
import { say } from "./words/common.ts";

const patience = 5000; // ms

// If the script fails or is late, the program's own words are better than none.
const asItIs = (text: string): Problem => ({ text, sentence: text });
const whileLoading = (text: string) => asItIs(messageParts.has(text) ? say("loading") : text);
let explain: typeof asItIs | undefined;

export async function loadProblems(): Promise<void> {
  explain = (await import("./later_problems.ts").catch(() => ({ explain: asItIs }))).explain;
}

// Returns what words a message of the program for a page.
export function useExplain(): typeof asItIs {
  const [shown, set] = useState(() => explain ?? whileLoading);
  useEffect(() => {
    const show = () => set(() => explain ?? asItIs);
    const timer = setTimeout(show, patience);
    void loadProblems().then(show);
    return () => clearTimeout(timer);
  }, []);
  return shown;
}
