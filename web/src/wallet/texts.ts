// The texts of the wallet's pages are not in its script: build.mjs puts them into two files for each language, and gives the
// tables of words/ what tableOf() returns. So the first screens wait for a quarter of them.
import { language } from "../words/language.ts";

type Texts = Record<string, Record<string, string>>; // by table and key
type Part = 0 | 1; // of the first screens, or of the later pages

const tables: Record<string, Record<string, [string, string]>> = {};
const loaded = new Map<string, Texts>(); // by file
let areLaterWanted = false;

export function tableOf(name: string) {
  return (tables[name] ??= {});
}

async function textsIn(file: string): Promise<Texts | undefined> {
  try {
    if (!loaded.has(file)) loaded.set(file, (await (await fetch(file)).json()) as Texts);
  } catch {
    // The next change of the language tries again.
  }
  return loaded.get(file);
}

// Fills the tables for the page's language, and says whether it could. Without a network, the texts of the other language
// are better than none.
async function loadPart(part: Part): Promise<boolean> {
  const [en, zh] = [WALLET_TEXTS.en[part], WALLET_TEXTS.zh[part]];
  const [wanted, other] = language() === "zh" ? [zh, en] : [en, zh];
  const some = (await textsIn(wanted)) ?? (await textsIn(other));
  for (const [name, texts] of Object.entries(some ?? {})) {
    for (const [key, text] of Object.entries(texts)) tableOf(name)[key] = [loaded.get(en)?.[name]?.[key] ?? text, loaded.get(zh)?.[name]?.[key] ?? text];
  }
  return !!some;
}

export function loadTexts(): Promise<unknown> {
  return Promise.all([loadPart(0), areLaterWanted && loadPart(1)]);
}

export function loadLaterTexts(): Promise<boolean> {
  areLaterWanted = true;
  return loadPart(1);
}
