// Several parts of a screen can notice that a hospital cannot be reached. This decides which of them shows the one amber box.
import { useLayoutEffect, useState } from "preact/hooks";

// The most important first.
const ranking = [
  "replaced", // the hospital no longer accepts this app
  "sign_out", // a lost phone is not signed out yet
  "connection", // the app cannot reach its program or a hospital
  "choice", // a hospital has not confirmed what the patient chose
  "updating", // no box yet: the records are being brought up to date
  "records", // records are missing or out of date
  "error", // a part of the page could not be loaded
  "history", // the list of accesses may be incomplete
] as const;

export type OutageEffect = (typeof ranking)[number];

interface Claim {
  rank: number;
  setShowsBox: (showsBox: boolean) => void;
}

const claims = new Set<Claim>();

function decide(): void {
  const [first] = [...claims].sort((a, b) => a.rank - b.rank);
  for (const claim of claims) claim.setShowsBox(claim === first);
}

/** Says whether the caller shows the box: it does unless a more important effect is on the screen. Without an effect, it claims nothing. */
export function useOutageBox(effect: OutageEffect | false): boolean {
  const [showsBox, setShowsBox] = useState(true);
  useLayoutEffect(() => {
    if (!effect) return;
    const claim = { rank: ranking.indexOf(effect), setShowsBox };
    claims.add(claim);
    decide();
    return () => {
      claims.delete(claim);
      decide();
    };
  }, [effect]);
  return !effect || showsBox;
}
