// node order_functions.mjs IN.wat OUT.wat: puts each function of a module behind the one that it resembles most. The
// module does the same, and Brotli makes it a twentieth smaller: most functions are short instances of few templates.
import { readFileSync, writeFileSync } from 'node:fs';

const shortIndices = 128; // functions whose index takes one byte, the imported ones among them
const commonplace = 400; // instructions that so many functions have in a row say nothing of likeness

// Returns the instructions of a folded expression as the binary has them: operands first.
function instructionsOf(text) {
  const open = [], all = [];
  for (const [, words] of text.matchAll(/\(([^()]*)|\)/g)) {
    const one = words?.trim().replace(/\s+/g, ' ');
    if (one === undefined) all.push(open.pop());
    else if (/^(block|loop|if|param|result|local )/.test(one)) all.push(one), open.push('');
    else open.push(one);
  }
  return all.filter(Boolean).slice(0, -1); // the last one is the function's name
}

function parsed(text) {
  const instructions = instructionsOf(text);
  return {
    text,
    name: /\$\S+/.exec(text)[0],
    callees: instructions.filter((one) => one.startsWith('call ')).map((one) => one.slice('call '.length)),
    shape: instructions.join().replace(/\d+/g, ''),
    triples: new Set(instructions.slice(2).map((_, i) => instructions.slice(i, i + 3).join())),
  };
}

function mostCalled(functions, count) {
  const calls = new Map(functions.map(({ name }) => [name, 0]));
  for (const name of functions.flatMap(({ callees }) => callees)) calls.set(name, calls.get(name) + 1);
  return [...functions].sort((a, b) => calls.get(b.name) - calls.get(a.name)).slice(0, count);
}

// Goes from each function to its nearest neighbour. A rare triple counts more; the arithmetic is the same everywhere.
function byLikeness(functions) {
  const having = new Map();
  for (const one of functions) {
    for (const triple of one.triples) (having.get(triple) ?? having.set(triple, []).get(triple)).push(one);
  }
  const left = new Set([...functions].sort((a, b) => (a.shape < b.shape ? -1 : Number(a.shape > b.shape))));
  const nearestTo = ({ triples }) => {
    const shared = new Map();
    for (const triple of triples) {
      const all = having.get(triple), weight = 32 - Math.clz32(functions.length / all.length);
      for (const other of all.length > commonplace ? [] : all) if (left.has(other)) shared.set(other, (shared.get(other) ?? 0) + weight);
    }
    let [nearest] = left, best = 0;
    for (const [other, sum] of shared) {
      const likeness = (sum * sum) / (triples.size + other.triples.size);
      if (likeness > best) [nearest, best] = [other, likeness];
    }
    return nearest;
  };
  const ordered = [];
  for (let [next] = left; left.delete(next); next = nearestTo(next)) ordered.push(next);
  return ordered;
}

const module = readFileSync(process.argv[2], 'utf8');
const [from, to] = [module.indexOf('\n (func '), module.lastIndexOf('\n )') + '\n )'.length];
const functions = module.slice(from, to).split(/(?=\n \(func )/).map(parsed);
const first = new Set(mostCalled(functions, Math.max(0, shortIndices - module.match(/^ \(import /gm).length)));
const ordered = [...first, ...byLikeness(functions.filter((one) => !first.has(one)))];
writeFileSync(process.argv[3], module.slice(0, from) + ordered.map(({ text }) => text).join('') + module.slice(to));
