// Prints the table of requests as Markdown, from the list of requests and the comments on their types. Every build runs this script for
// the package's docs/reference/requests.md, so a request whose type has no comment fails the build.
//   node tools/request_table.mjs
import { readdirSync, readFileSync } from 'node:fs';

const folder = new URL('../src/core/roles/messages/', import.meta.url);
const read = (/** @type {string} */ name) => readFileSync(new URL(name, folder), 'utf8');
const list = read('request_list.h');
const headers = ['./', '../']
  .flatMap((place) => readdirSync(new URL(place, folder), { recursive: true }).map((name) => place + name))
  .filter((name) => name.endsWith('.h') && !/^\.\.\/(hospital|doctor|patient|messages)\//.test(name))
  .map(read)
  .join('\n');

/** Returns the first sentence of the comment above a request's type. @param {string} request */
function purposeOf(request) {
  const [, comment] = headers.match(new RegExp(`((?:^// .*\n)+)(?:struct ${request} |using (?:sup::)?${request}\\b)`, 'm')) ?? [];
  if (!comment) throw new Error(`${request} needs a comment in src/core/roles/messages that says what it does`);
  return comment
    .replace(/^\/\/ /gm, '')
    .replace(/\n/g, ' ')
    .trim()
    .split(/(?<=\.) (?=[A-Z])/)[0];
}

/** @param {string} envelope @param {string} number @returns {string} */
function wireNumber(envelope, number) {
  if (envelope === 'none') return number;
  if (envelope === 'feeds') return `${wireNumber('intake', '5')}/${number}`;
  const [, outer] =
    read('envelopes.cpp').match(new RegExp(`\\{RequestEnvelope::${envelope === 'intake' ? 'intake_part' : envelope}, (\\d+),`)) ?? [];
  return ['intake_part', 'endpoints'].includes(envelope) ? outer : `${outer}/${number}`;
}

const words = (/** @type {string} */ names) =>
  names
    .split(' | ')
    .map((name) => name.replaceAll('_', ' '))
    .join(', ');

/** Returns a table row for each commented constant of a namespace. @param {string} namespace */
function legend(namespace) {
  const text = list.slice(list.indexOf(`namespace ${namespace} {`), list.indexOf(`}  // namespace ${namespace}`));
  return [...text.matchAll(/constexpr unsigned (\w+) =[^;]+; +\/\/ (.+)/g)]
    .map(([, name, meaning]) => `| ${words(name)} | ${meaning} |`)
    .join('\n');
}

const tables = [...list.matchAll(/^ {2}(?:\/\* (\w+) \*\/|X\((.+)\))/gm)].map(([, topic, row]) => {
  if (topic)
    return `\n## Topic \`${topic}\`\n\n| Request and answer | What it does | Who may send it | It waits for | Seconds | Number |\n|---|---|---|---|--:|---|`;
  const [request, answer, senders, waits, seconds, envelope, number] = row.split(',').map((cell) => cell.trim());
  const cells = [`\`${request}\` → \`${answer}\``, purposeOf(request), words(senders), waits === 'nothing' ? '' : words(waits), seconds];
  return `| ${[...cells, wireNumber(envelope, number)].join(' | ')} |`;
});

const text = `# Who may send what to a hospital

This page lists every request that a hospital serves to a caller with a certificate. It is generated from
\`src/core/roles/messages/request_list.h\`, which the hospital enforces.

A hospital first checks that the caller's key is genuine ([protocol](../protocol.md), R28), and refuses every sender whom the request's row does
not name. Being named is necessary, but not sufficient: the request's handler then checks what depends on its content, such as a licence, a
grant or a signature. A doctor whose invitation was cancelled and the keys of a patient who is enrolled on paper are refused everything but
\`BindKey\`. Callers without a certificate can only enrol, and store or fetch recovery backups ([formats](formats.md)).

| Sender | Meaning |
|---|---|
${legend('sender')}

Keys that no longer belong to a patient are served only where the row names them. A request may also have to wait for one of the following
conditions. If that does not come, the request is refused, and the client may send it again.

| It waits for | Meaning |
|---|---|
${legend('wait_for')}

The column has only what a request always waits for. Depending on its content, it can wait for more. A request that ends a right is answered
once that would outlast a restore. A read under a grant and some orders wait as for a named outage, a search of a log waits for that log's index,
and keyslots, grants, case numbers and the rows of a patient's devices are not stored on a full disk.

*Seconds* is how long a client waits for the answer. *Number* identifies the request on the wire: 36/4 is request 4 in envelope 36.
${tables.join('\n')}
`;

process.stdout.write(text);
