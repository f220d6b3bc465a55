// Loads what the first screens do not need: later_pages.tsx and its texts.
import type { ComponentChildren } from "preact";
import { Button, Loading, Page } from "../parts/index.ts";
import { loadProblems } from "../problems.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/wallet.ts";
import { lock, redraw } from "./family.ts";
import { loadLaterTexts } from "./texts.ts";

type Pages = typeof import("./later_pages.tsx");

let loaded: Pages | "failed" | undefined;

export async function loadLater(): Promise<void> {
  const [pages, hasTexts] = await Promise.all([import("./later_pages.tsx").catch(() => undefined), loadLaterTexts(), loadProblems()]);
  loaded = pages && hasTexts ? pages : "failed";
  void pages?.watchFamily();
  redraw();
}

export function Later({
  draw,
  frame = (page) => page,
}: {
  draw: (pages: Pages) => ComponentChildren;
  frame?: (page: ComponentChildren) => ComponentChildren;
}) {
  if (!loaded) return frame(<Loading />);
  if (loaded !== "failed") return draw(loaded);
  // A browser does not ask again for a script that it could not get, until the page is loaded anew.
  return frame(
    <Page title={say("not_loaded")} lead={say("no_module")}>
      <Button onPress={lock}>{sayCommon("try_again")}</Button>
    </Page>,
  );
}
