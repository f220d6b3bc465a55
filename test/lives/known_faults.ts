// The one list of faults that the lives meet and that are not fixed yet. Whoever fixes a fault deletes its entry.
// An entry recognises its fault as narrowly as it can, so that it hides no other. Its example has to go on failing (--examples).
import type { Step } from './steps.ts';
import type { MedicalRecord, Truth } from './truth.ts';
import type { Rule, Violation } from './violation.ts';

/** A violation, with the step after which it appeared and all steps up to that one. */
export interface Sighting extends Violation {
  step: Step;
  steps: Step[];
  truth: Truth;
}

export interface KnownFault {
  id: string;
  /** What goes wrong. */
  what: string;
  /** For each rule that the fault breaks, the pattern that recognises it. */
  patterns: Partial<Record<Rule, (sighting: Sighting) => unknown>>;
  /** Makes the truth agree with what the fault has changed, so that the life can go on. */
  follow?(sighting: Sighting): void;
  example: string;
}

type Pattern = (sighting: Sighting) => unknown;

/** A pattern for violations that concern a record. */
const about =
  (fits: (record: MedicalRecord, sighting: Sighting) => unknown): Pattern =>
  (sighting) =>
    sighting.record && fits(sighting.record, sighting);
const after =
  (event: string, words = /./): Pattern =>
  ({ step, what }) =>
    step.event === event && words.test(what);

export const knownFaults: KnownFault[] = [
  // The apps
  {
    id: 'file-replaces-entry',
    what: 'A file can replace a typed allergy or medicine, which then leaves every chart.',
    patterns: { accepted: after('correct', /a file has replaced/) },
    example: 'join; write by=staff-h1 kind=allergy label=none; correct',
  },
  {
    id: 'withdrawal-reason',
    what: 'Other doctors do not see why a record was withdrawn.',
    patterns: { 'reason missing': about(({ role }) => role === 'withdrawal') },
    example: 'join; write by=staff-h1 kind=allergy label=none; consent to=staff-h2 follows=yes; withdraw',
  },
];
