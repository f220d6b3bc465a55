// Compiles the translation catalogue into two sorted C++ tables (docs/reference/translating.md).
//   node tools/catalogue.mjs PO_FILE DIRECTORY
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { po } from 'gettext-parser';

const [file, directory] = process.argv.slice(2);
const placeholders = (text) => text.match(/\{\d+\}/g) ?? [];
const byBytes = (a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b));

function readEntries() {
  const text = new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(file)).replaceAll('\r\n', '\n');
  return Object.values(po.parse(text, { validation: true }).translations)
    .flatMap(Object.values)
    .filter(({ msgid }) => msgid !== '')
    .map(({ msgctxt: context = '', msgid: english, msgstr: [translation], comments }) => {
      const chinese = translation && !comments?.flag?.includes('fuzzy') ? translation : english;
      const unknown = placeholders(chinese).find((one) => !english.includes(one));
      if (unknown) throw new Error(`the translation of "${english}" has ${unknown}, which the English lacks`);
      // Tests check the entries with a context, a few of which leave out a value on purpose.
      const lost = !context && placeholders(english).find((one) => !chinese.includes(one));
      if (lost) throw new Error(`the translation of "${english}" lacks ${lost}`);
      return { context, english, chinese };
    })
    .sort((a, b) => byBytes(a.context, b.context) || byBytes(a.english, b.english));
}

// Leaves an unchanged table alone, so that what includes it is not compiled again.
function writeTable(name, rows) {
  const view = (text) => `{${JSON.stringify(text)}, ${Buffer.byteLength(text)}}`;
  const text = rows.map((row) => `{${row.map(view).join(', ')}},\n`).join('');
  const path = join(directory, name);
  if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
}

try {
  const entries = readEntries();
  mkdirSync(directory, { recursive: true });
  writeTable(
    'wordings.inc',
    entries.filter((one) => !one.context).map((one) => [one.english, one.chinese]),
  );
  writeTable(
    'messages.inc',
    entries.filter((one) => one.context).map((one) => [one.context, one.english, one.chinese]),
  );
} catch (error) {
  console.error(`${file}: ${error.message}`);
  process.exitCode = 1;
}
