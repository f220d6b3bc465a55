// Addresses within a face: #/records/h1%3A1.2 is the path ["records", "h1:1.2"]. Back and forward work, and a page that
// somebody returns to is as it was left.
import { useEffect, useRef, useState } from "preact/hooks";
import { onPersonChange } from "./person_change.ts";

export type Path = readonly string[];

let root = "#/";

// An app that holds several people begins every address with the shown one (wallet/address.ts).
export function setRoot(start: string): void {
  root = start;
}

export function addressOf(...path: Path): string {
  return `${root}${path.map(encodeURIComponent).join("/")}`;
}

export function go(...path: Path): void {
  location.hash = addressOf(...path);
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part; // somebody typed it
  }
}

export function parse(hash: string): Path {
  return hash
    .replace(/^#?\/?(@\w+)?/, "")
    .split("/")
    .filter(Boolean)
    .map(decoded);
}

// What pages were left like, by the entry of the browser's history and a name.
const left = new Map<string, unknown>();
onPersonChange(() => left.clear());

// Returns the name of the history's entry that is shown now.
function entry(): string {
  const state = history.state as { entry?: string } | null;
  if (state?.entry) return state.entry;
  const made = String(Date.now());
  history.replaceState({ entry: made }, "");
  return made;
}

export function usePath(): Path {
  const [hash, set] = useState(location.hash);
  const drawn = useRef(hash);
  drawn.current = hash;
  useEffect(() => {
    history.scrollRestoration = "manual";
    const changed = () => set(location.hash);
    // Between a change of address and its drawing, what scrolls is still the page before.
    const scrolled = () => drawn.current === location.hash && left.set(`${entry()} scroll`, scrollY);
    addEventListener("hashchange", changed);
    addEventListener("scroll", scrolled, { passive: true });
    changed(); // the address may have changed since the page was drawn
    return () => {
      removeEventListener("hashchange", changed);
      removeEventListener("scroll", scrolled);
    };
  }, []);
  return parse(hash);
}

// Scrolls a page that was just drawn to where it was left, or to its beginning. One that is loading may be too short for that, so
// this goes on until it has loaded, or somebody scrolls up.
let frame = 0;
export function scrollBack(top = (left.get(`${entry()} scroll`) as number | undefined) ?? 0): void {
  cancelAnimationFrame(frame);
  scrollTo(0, top);
  const reached = scrollY;
  if (reached < top && document.querySelector(".loading")) frame = requestAnimationFrame(() => scrollY < reached || scrollBack(top));
}

// As useState, and the value is there again when somebody comes back to the page.
export function useKept<Value>(name: string, first: Value): [Value, (value: Value) => void] {
  const key = useRef("");
  key.current ||= `${entry()} ${name}`;
  const [value, set] = useState(() => (left.has(key.current) ? (left.get(key.current) as Value) : first));
  const keep = (next: Value) => {
    left.set(key.current, next);
    set(() => next);
  };
  return [value, keep];
}

// As useKept, and the value outlasts a reload. The browser may write it to disk, so it must have no medical content.
export function useHistoryState<Value>(name: string, first: Value): [Value, (value: Value) => void] {
  const [, redraw] = useState({});
  const keep = (next: Value) => {
    history.replaceState({ entry: entry(), ...history.state, [name]: next }, "");
    redraw({});
  };
  return [history.state?.[name] ?? first, keep];
}
