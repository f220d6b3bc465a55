// The ordinary ways in which an input gets damaged. Each changes the text in one place.
import type { Dice } from '../care/dice.ts';
import { inventedWord } from '../lives/markers.ts';
import type { Format, Input } from './inputs.ts';

export const damages = ['cut', 'stray comma', 'wrong type', 'misspelt key', 'repeated key'] as const;
export type Damage = (typeof damages)[number];

/** A JSON value, an XML element or an HL7 v2 segment. The key of a JSON value stands before its `start`, and is empty in an array. */
interface Span {
  key: string;
  start: number;
  end: number;
  depth: number;
}

/** Replaces the text from `start` to `end`. */
type Edit = [start: number, end: number, replacement: string];
type Editors = Record<Exclude<Damage, 'cut'>, (text: string, dice: Dice) => Edit>;

/** Finds the values of a text, which need not be valid JSON. */
export function valuesOf(json: string) {
  const [found, open]: [Span[], Span[]] = [[], []];
  let key = '';
  for (const { 0: token, 1: name, index } of json.matchAll(/"(\w*)":|"(?:\\.|[^"\\])*"|[\w.]+|[[\]{}]/g)) {
    const span = { key, start: index, end: index + token.length, depth: open.length };
    key = name ?? '';
    if (']}'.includes(token)) Object.assign(open.pop() ?? {}, { end: span.end });
    else if (name === undefined) found.push(span);
    if ('[{'.includes(token)) open.push(span);
  }
  return found;
}

function elementsOf(xml: string) {
  const [found, open]: [Span[], Span[]] = [[], []];
  for (const { 0: tag, 1: key = '', index } of xml.matchAll(/<\/?(\w+)[^>]*>/g)) {
    const span = { key, start: index, end: index + tag.length, depth: open.length };
    if (tag.startsWith('</')) Object.assign(open.pop() ?? {}, { end: span.end });
    else found.push(span);
    if (!tag.startsWith('</') && !tag.endsWith('/>')) open.push(span);
  }
  return found;
}

/** Finds the matches of a pattern, whose first group is the key. */
function matchesOf(text: string, pattern: RegExp): Span[] {
  return [...text.matchAll(pattern)].map(({ 0: whole, 1: key = '', index }) => ({
    key,
    start: index,
    end: index + whole.length,
    depth: 0,
  }));
}

/** Picks a depth first, since the many leaves would otherwise get nearly all the damage. Damage near the top can lose the most entries. */
function pickSpan(spans: Span[], dice: Dice) {
  return dice.pickBy(spans, ({ depth }) => 1 / (depth + 1) / spans.filter((other) => other.depth === depth).length);
}

function misspelt(key: string, dice: Dice) {
  const at = dice.between(0, key.length - 2);
  const [before, first, second, after] = [key.slice(0, at), key.charAt(at), key.charAt(at + 1), key.slice(at + 2)];
  const slips = [before + second + first + after, before + first + after, `${key}s`, key.toLowerCase(), key.toUpperCase()];
  return dice.pick(slips.filter((slip) => slip !== key));
}

/** Puts a word for a number, and a number for anything else. Both are new, so that no two inputs come to share an id. */
function ofOtherType(value: string, dice: Dice) {
  const number = String(dice.between(1e8, 1e9));
  return /^[\d.+]+$/.test(value) ? inventedWord(number) : number;
}

const membersOf = (json: string) => valuesOf(json).filter(({ key }) => key);

const fhir: Editors = {
  // Most stray commas end a list or an object.
  'stray comma': (text, dice) => {
    const values = valuesOf(text);
    const containers = values.filter(({ start }) => '[{'.includes(text.charAt(start)));
    const at = dice.chance(0.7) ? pickSpan(containers, dice).end - 1 : pickSpan(values, dice).end;
    return [at, at, ','];
  },
  'wrong type': (text, dice) => {
    const { start, end } = pickSpan(valuesOf(text), dice);
    const value = text.slice(start, end);
    const parsed: unknown = JSON.parse(value);
    const others = Array.isArray(parsed)
      ? [parsed[0], { ...parsed }]
      : [typeof parsed === 'string' ? dice.between(1e8, 1e9) : value, { value: parsed }];
    return [start, end, JSON.stringify(dice.pick([...others, [parsed], null]))];
  },
  'misspelt key': (text, dice) => {
    const { key, start } = pickSpan(membersOf(text), dice);
    return [start - key.length - 2, start - 2, misspelt(key, dice)];
  },
  // A writer repeats a member, writes a list in two parts, or forgets the braces between two objects of a list.
  'repeated key': (text, dice) => {
    const values = valuesOf(text);
    const { key, start, end, depth } = pickSpan(membersOf(text), dice);
    const later = values.filter((one) => one.depth === depth + 1 && !one.key && one.start > start + 1 && one.end < end);
    const edits: Edit[] = [[end, end, `,"${key}":${text.slice(start, end)}`]];
    for (const item of later) edits.push([item.start - 1, item.start, `],"${key}":[`], [item.start - 2, item.start + 1, ',']);
    return dice.pick(edits);
  },
};

const segmentsOf = (text: string) => matchesOf(text, /(\w{3})\|.*\r/g);
const fieldsOf = (text: string) => matchesOf(text, /(?<=\|)[^|\r]+/g);

const hl7: Editors = {
  // The bar is to HL7 v2 what the comma is to JSON.
  'stray comma': (text, dice) => {
    const { start, end } = dice.pick(fieldsOf(text));
    const at = dice.pick([start, end]);
    return [at, at, dice.pick([',', '|'])];
  },
  'wrong type': (text, dice) => {
    const { start, end } = dice.pick(fieldsOf(text));
    return [start, end, ofOtherType(text.slice(start, end), dice)];
  },
  'misspelt key': (text, dice) => {
    const { key, start } = dice.pick(segmentsOf(text));
    return [start, start + key.length, misspelt(key, dice)];
  },
  'repeated key': (text, dice) => {
    const { start, end } = dice.pick(segmentsOf(text));
    return [end, end, text.slice(start, end)];
  },
};

const attributesOf = (xml: string) => matchesOf(xml, /([\w:]+)="[^"]*"/g);

const cda: Editors = {
  'stray comma': (text, dice) => {
    const { end } = dice.chance(0.5) ? dice.pick(attributesOf(text)) : pickSpan(elementsOf(text), dice);
    const at = dice.pick([end - 1, end]);
    return [at, at, ','];
  },
  'wrong type': (text, dice) => {
    const { key, start, end } = dice.pick(attributesOf(text));
    const from = start + key.length + 2;
    return [from, end - 1, ofOtherType(text.slice(from, end - 1), dice)];
  },
  // An element is misspelt in both of its tags, so the XML stays well-formed.
  'misspelt key': (text, dice) => {
    const { key, start, end } = dice.chance(0.3) ? dice.pick(attributesOf(text)) : pickSpan(elementsOf(text), dice);
    const slip = misspelt(key, dice);
    return [
      start,
      end,
      text
        .slice(start, end)
        .replace(key, slip)
        .replace(new RegExp(`</${key}>$`), `</${slip}>`),
    ];
  },
  // An element is repeated, or its content is written in two parts.
  'repeated key': (text, dice) => {
    const elements = elementsOf(text);
    const { key, start, end, depth } = dice.chance(0.3) ? dice.pick(attributesOf(text)) : pickSpan(elements, dice);
    const later = elements.filter((one) => one.depth === depth + 1 && one.start > start && one.end < end).slice(1);
    const edits: Edit[] = [[end, end, ` ${text.slice(start, end)}`]];
    for (const child of later) edits.push([child.start, child.start, `</${key}>${text.slice(start, text.indexOf('>', start) + 1)}`]);
    return dice.pick(edits);
  },
};

const editors: Record<Format, Editors> = { FHIR: fhir, 'HL7 v2': hl7, CDA: cda };

/** Returns the damaged input, without the entries that the damage has removed, and a description of the change. */
export function damaged(input: Input, damage: Damage, dice: Dice) {
  const { text: whole, format } = input;
  const [start, end, replacement] =
    damage === 'cut' ? [dice.between(1, whole.length - 2), whole.length, ''] : editors[format][damage](whole, dice);
  const text = whole.slice(0, start) + replacement + whole.slice(end);
  const quoted = (part: string) => `«${part.slice(0, 40).replace(/[\r\n]/g, '⏎')}${part.length > 40 ? '…' : ''}»`;
  const before = quoted(whole.slice(Math.max(0, start - 40), start));
  const change = `${quoted(whole.slice(start, end))} became ${quoted(replacement)} after ${before}, at byte ${start}`;
  return { input: { ...input, text, entries: input.entries.filter(({ word }) => text.includes(word)) }, change };
}
