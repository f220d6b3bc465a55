// The one list of faults that the lives meet and that are not fixed yet. Whoever fixes a fault deletes its entry.
// An entry recognises its fault as narrowly as it can, so that it hides no other. Its example has to go on failing (--examples).
import type { Step } from './steps.ts';
import type { Truth } from './truth.ts';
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

export const knownFaults: KnownFault[] = [];
