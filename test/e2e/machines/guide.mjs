// Reads the manual's code blocks that say where they run: ```sh on=h1,h2 after=lost status=1
// A ```text block directly below one quotes what its commands print.
import assert from 'node:assert/strict';

const block = /^( *)```sh ([^\n]*)\n(.*?)^\1```\n(?:\1```text\n(.*?)^\1```$)?/gms;

/**
 * @param {string} text
 * @returns {{ on: string[], after: string, pilot?: string, status: number, script: string, output: string }[]}
 */
export function blocksOf(text) {
  return [...text.matchAll(block)].map(([, indent, words, script, output = '']) => {
    const word = Object.fromEntries(words.split(' ').map((one) => one.split('=')));
    const unindented = (lines) => lines.replace(new RegExp(`^${indent}`, 'gm'), '');
    return {
      on: word.on.split(','),
      after: word.after ?? '',
      pilot: word.pilot,
      status: Number(word.status ?? 0),
      script: unindented(script),
      output: unindented(output),
    };
  });
}

/**
 * Checks that the screen has the block's quoted output, in its order. "…" stands for any text, and the manual may break lines anywhere.
 * A word with a digit, or a group of four hex digits, stands for any word, because ids, times and counts differ between runs.
 * @param {{ script: string, output: string }} block
 * @param {string} screen
 */
export function assertQuoted({ script, output }, screen) {
  const wordPattern = (word) => (/\d|^[a-f]{4}$/.test(word) ? '\\S+' : word.replace(/[^\w]/g, '\\$&'));
  let rest = screen;
  for (const passage of output.split('…').map((one) => one.trim())) {
    const found = new RegExp(passage.split(/\s+/).map(wordPattern).join('\\s+')).exec(rest);
    assert.ok(found, `the manual quotes\n${passage}\nbut\n${script}printed\n${screen}`);
    rest = rest.slice(found.index + found[0].length);
  }
}
