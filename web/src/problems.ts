// Loads the apps' wording of errors, which the first screen does not wait for.
import { useEffect, useState } from "preact/hooks";
import type { Problem } from "./later_problems.ts";

// If the script cannot be loaded, the program's own words are better than none.
let explain = (text: string): Problem => ({ text, sentence: text });

export async function loadProblems(): Promise<void> {
  explain = (await import("./later_problems.ts").catch(() => ({ explain }))).explain;
}

// Returns what words a message of the program for a page.
export function useExplain(): typeof explain {
  const [loaded, set] = useState(() => explain);
  useEffect(() => void loadProblems().then(() => set(() => explain)), []);
  return loaded;
}
