// One bundle of the modules that know whose pages are shown, and a page that asks for one report.
import { h, render } from "preact";
import { act } from "preact/test-utils";
import { type Program, runInBrowser } from "../src/api.ts";
import { reports } from "../src/live.ts";

export { hear } from "../src/live.ts";
export { addressOf, parse } from "../src/route.ts";
export { addressTo, isAddressed } from "../src/wallet/address.ts";
export { setLanguage } from "../src/words/language.ts";
export { say } from "../src/words/submissions.ts";
export { subject } from "../src/words/table.ts";

const useReport = reports<{ count: { input: object; report: { n: number } } }>("patient");

// Opens a page whose program answers with `n`, and closes it. Returns each different thing that the page showed.
export async function visit(n: number): Promise<(number | "loading")[]> {
  runInBrowser({ call: async () => ({ report: { n }, lines: [], troubles: [], missing: "" }) } as unknown as Program);
  const shown = new Set<number | "loading">();
  const Page = () => {
    shown.add(useReport("count", {}).report?.n ?? "loading");
    return null;
  };
  const root = { childNodes: [] } as unknown as Element;
  await act(() => render(h(Page, null), root));
  await new Promise((done) => setTimeout(done));
  await act(() => render(null, root));
  return [...shown];
}
