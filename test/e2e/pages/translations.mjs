// The web apps' Chinese texts by their English. One with several translations is left out, and a test's own list decides.
import { readdirSync, readFileSync } from 'node:fs';

const folder = new URL('../../../web/src/words/', import.meta.url);
const found = new Map();
for (const file of readdirSync(folder)) {
  const source = readFileSync(new URL(file, folder), 'utf8').replace(/\{@(.+?)\}/g, '$1');
  for (const [, english, chinese] of source.matchAll(/: \[\s*"([^"]+)",\s*"([^"]+)"/g))
    found.set(english, (found.get(english) ?? new Set()).add(chinese));
}

export function translationOf(english) {
  const [only, other] = found.get(english) ?? [];
  return other ? undefined : only;
}
