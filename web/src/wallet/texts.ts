// The texts of the wallet's pages are not in its script: build.mjs puts them into a file for each language, and gives the
// tables of words/ what tableOf() returns. So a phone loads half of them.
import { type Language, language } from "../words/language.ts";

type Texts = Record<string, Record<string, string>>; // by table and key

const tables: Record<string, Record<string, [string, string]>> = {};
const loaded = new Map<Language, Texts>();

export function tableOf(name: string) {
  return (tables[name] ??= {});
}

async function textsIn(wanted: Language): Promise<Texts | undefined> {
  try {
    if (!loaded.has(wanted)) loaded.set(wanted, (await (await fetch(WALLET_TEXTS[wanted])).json()) as Texts);
  } catch {
    // The next change of the language tries again.
  }
  return loaded.get(wanted);
}

// Fills the tables for the page's language. Without a network, the texts of the other language are better than none.
export async function loadTexts(): Promise<void> {
  const wanted = language();
  if (!(await textsIn(wanted))) await textsIn(wanted === "zh" ? "en" : "zh");
  const english = loaded.get("en") ?? loaded.get("zh") ?? {};
  const chinese = loaded.get("zh") ?? english;
  for (const [name, texts] of Object.entries(english)) {
    for (const [key, text] of Object.entries(texts)) tableOf(name)[key] = [text, chinese[name]?.[key] ?? text];
  }
}
