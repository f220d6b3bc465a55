// What senders are promised: an input is refused with its cause, or each of its entries is in the chart or is named in the answer.
import type { OwnChart } from '../../web/src/api_types.ts';
import { markersIn } from '../lives/markers.ts';
import { type Entry, type Input, idOf } from './inputs.ts';

export interface Answer {
  /** `failed` stands for a crash, an internal error, or no answer at all. */
  outcome: 'accepted' | 'refused' | 'failed';
  /**
   * The cause of a refusal, or else the warnings and errors. It never has the sender's echoed input. Where the answer points to a part
   * of the input by its position, the text of that part is added.
   */
  complaints: string;
  /** The whole answer, for the report. */
  text: string;
}

export interface Failure {
  fault: string;
  entries: Entry[];
}

/** What the patient's chart shows. */
export class Shown {
  /** The marker words that are anywhere in the chart. */
  readonly words: Set<string>;
  /** What the chart says about the stored documents that it presents as wholly or partly unread. */
  readonly unread: string;

  constructor(private readonly chart: Partial<OwnChart>) {
    this.words = markersIn(JSON.stringify(chart));
    const { left_out = [], not_understood = [], documents = [] } = chart;
    const isRead = (title: string) => documents.some((line) => line.title === title && line.type === 'Composition');
    const lines = [...not_understood.filter(({ type }) => type === 'Composition'), ...documents.filter(({ title }) => !isRead(title))];
    this.unread = JSON.stringify([left_out, lines]);
  }

  hasLineFor({ section, word }: Entry) {
    return this.chart[section]?.some(({ name }) => name.includes(word)) ?? false;
  }
}

const failure = (fault: string, entries: Entry[]) => (entries.length > 0 ? { fault, entries } : undefined);

export function judgeValid({ name, entries }: Input, { outcome }: Answer, shown: Shown): Failure | undefined {
  if (outcome !== 'accepted') return { fault: 'a valid input is not accepted', entries };
  if (shown.unread.includes(idOf(name))) return { fault: 'the chart presents a valid input as unread', entries };
  const missing = entries.filter((entry) => !shown.hasLineFor(entry));
  return failure('a valid entry has no line in its section', missing);
}

export function judgeDamaged({ name, entries }: Input, { outcome, complaints }: Answer, shown: Shown): Failure | undefined {
  if (outcome === 'failed') return { fault: 'the input is neither accepted nor refused', entries };
  if (outcome === 'refused') return complaints.trim() ? undefined : { fault: 'a refusal has no cause', entries };
  if (shown.unread.includes(idOf(name))) return undefined;
  const lost = entries.filter(({ word }) => !shown.words.has(word) && !complaints.includes(idOf(word)));
  return failure('an accepted entry is neither in the chart nor named in the answer', lost);
}
