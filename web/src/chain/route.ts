// Addresses that last: /chain/med/481 is the path ["med", "481"]. Links within the page load nothing anew, so that what is
// loaded still works without a network.
import { useEffect, useState } from "preact/hooks";

export type Path = readonly string[];

const root = "/chain";

export function addressOf(...path: Path): string {
  return [root, ...path.map(encodeURIComponent)].join("/");
}

function pathNow(): Path {
  const parts = location.pathname.slice(root.length).split("/").filter(Boolean);
  return parts.map((part) => {
    try {
      return decodeURIComponent(part);
    } catch {
      return part; // somebody typed it
    }
  });
}

const moved = "moved";

export function go(address: string): void {
  history.pushState(null, "", address);
  dispatchEvent(new Event(moved));
}

function follow(event: MouseEvent): void {
  const link = (event.target as Element).closest?.("a");
  const isOther = event.defaultPrevented || event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey;
  if (!link || isOther || link.target || link.hasAttribute("download")) return;
  const isPage = link.origin === location.origin && (link.pathname === root || link.pathname.startsWith(`${root}/`));
  if (!isPage || link.pathname.endsWith(".json")) return;
  event.preventDefault();
  go(link.href);
}

export function usePath(): Path {
  const [path, set] = useState(pathNow);
  useEffect(() => {
    const look = () => set(pathNow());
    for (const name of [moved, "popstate"]) addEventListener(name, look);
    document.addEventListener("click", follow);
    look(); // the address may have changed since the page was drawn
    return () => {
      for (const name of [moved, "popstate"]) removeEventListener(name, look);
      document.removeEventListener("click", follow);
    };
  }, []);
  return path;
}
