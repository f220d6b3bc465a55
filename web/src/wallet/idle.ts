// Locks the app when nobody has used it for a while.
import { useEffect, useState } from "preact/hooks";
import { family, lock } from "./family.ts";
import { isAtWork } from "./program.ts";

export const idleMinutes = 5;
const mostMinutes = 30; // even if work has not ended

// A new emergency card needs further rounds unless the hospitals have taken the change over.
const hasWork = () =>
  isAtWork() || (!document.hidden && family.people.some(({ status }) => status?.locks_pending && !status.locks_handed_over));

// Returns true once the time is up while work goes on. The pages must then be hidden, and the lock follows the work.
export function useIdleLock(isUnlocked: boolean): boolean {
  const [isClosing, setClosing] = useState(false);
  useEffect(() => {
    if (!isUnlocked) return;
    // The steady clock stops while a phone sleeps, and the wall clock can be set back.
    const now = () => ({ wall: Date.now(), steady: performance.now() });
    let used = now();
    const check = () => {
      const minutes = Math.max(Math.abs(Date.now() - used.wall), performance.now() - used.steady) / 60_000;
      if (minutes < idleMinutes) return true;
      if (hasWork() && minutes < mostMinutes) setClosing(true);
      else lock();
      return false;
    };
    const use = () => {
      if (check()) used = now();
    };
    const listening = new AbortController();
    const options = { capture: true, passive: true, signal: listening.signal };
    for (const name of ["pointerdown", "click", "keydown", "input", "wheel"]) addEventListener(name, use, options);
    for (const name of ["visibilitychange", "pageshow"]) addEventListener(name, check, options);
    const timer = setInterval(check, 1000);
    return () => {
      listening.abort();
      clearInterval(timer);
    };
  }, [isUnlocked]);
  return isUnlocked && isClosing;
}
