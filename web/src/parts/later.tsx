// Draws pages that have a script of their own, once it has loaded.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { say } from "../words/common.ts";
import { Button } from "./button.tsx";
import { Loading } from "./content.tsx";

export function laterFrom<Pages extends object>(load: () => Promise<Pages>) {
  return function Later({ draw, quietly }: { draw: (pages: Pages) => ComponentChildren; quietly?: boolean }) {
    const [pages, set] = useState<Pages | "failed">();
    useEffect(() => void load().then(set, () => set("failed")), []);
    if (quietly && (!pages || pages === "failed")) return null;
    if (!pages) return <Loading />;
    // A browser does not ask again for a script that it could not get, until the page is loaded anew.
    return pages === "failed" ? <Button onPress={() => location.reload()}>{say("try_again")}</Button> : draw(pages);
  };
}
