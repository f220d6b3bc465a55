// Names for people, pages and controls that stay the same from one run to the next, so that printed steps can be played again.
import { inventedWord, markersIn } from '../lives/markers.ts';
import type { Form } from './probe.ts';

/** Each cast has a surname of its own, since the hospitals remember all earlier casts. */
export const surnameOf = (cast: number) => `Zx${inventedWord(`cast ${cast}`)}`;

const invented = /\b(qz|zx)[a-z]{10}\b/gi;
const dates = /\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sept?|Oct|Nov|Dec)\b|\b[\da-f]*\d[\da-f]*\b/g;

/** Returns the first words of a text, without invented words, numbers and dates, as in "Stop-Ramipril". */
export function slugOf(text: string) {
  const words = text
    .replace(invented, '')
    .replace(dates, '')
    .match(/[A-Za-z]+/g) ?? ['unnamed'];
  return words.slice(0, 9).join('-');
}

export const nameOf = ({ title, send }: Form) => `${slugOf(title)}--${send ? slugOf(send.label) : 'fields'}`;

/** The marker words in a form's fields. */
export const wordsIn = ({ fields }: Form) => [...markersIn(fields.map(({ value }) => value).join(' '))];
