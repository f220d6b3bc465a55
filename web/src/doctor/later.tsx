// Draws one of later_pages.tsx once its script has loaded.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button, Loading } from "../parts/index.ts";
import { say } from "../words/common.ts";

type Pages = typeof import("./later_pages.tsx");

export function Later({ draw }: { draw: (pages: Pages) => ComponentChildren }) {
  const [pages, set] = useState<Pages | "failed">();
  useEffect(() => void import("./later_pages.tsx").then(set, () => set("failed")), []);
  if (!pages) return <Loading />;
  // A browser does not ask again for a script that it could not get, until the page is loaded anew.
  return pages === "failed" ? <Button onPress={() => location.reload()}>{say("try_again")}</Button> : draw(pages);
}
