// Reads the manual's code blocks that say where they run: ```sh on=h1,h2 after=lost status=1

/**
 * @param {string} text
 * @returns {{ on: string[], after: string, pilot?: string, status: number, script: string }[]}
 */
export function blocksOf(text) {
  return [...text.matchAll(/^```sh ([^\n]*)\n([\s\S]*?)^```$/gm)].map(([, words, script]) => {
    const word = Object.fromEntries(words.split(' ').map((one) => one.split('=')));
    return { on: word.on.split(','), after: word.after ?? '', pilot: word.pilot, status: Number(word.status ?? 0), script };
  });
}
