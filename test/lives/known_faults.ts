// The one list of faults that the lives meet and that are not fixed yet. Whoever fixes a fault deletes its entry.
// An entry recognises its fault as narrowly as it can, so that it hides no other. Its example has to go on failing (--examples).
import type { Step } from './steps.ts';
import { entryOf, type Hospital, type MedicalRecord, type Truth } from './truth.ts';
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

/** A reader who has once been allowed a word is shown it again without a right. Any other reader learns it. */
const disclosure = (pattern: Pattern) => ({ leak: pattern, 'still shown': pattern });

const hasPostedWithdrawal = ({ fact }: MedicalRecord) =>
  fact.records.some(({ role, author }) => role === 'withdrawal' && author === 'post');

const importedMedicines = (truth: Truth, at?: Hospital) =>
  truth.facts.filter((fact) => fact.kind === 'medicine' && entryOf(fact).author === 'import' && entryOf(fact).hospital === at);
const sharesProduct = about(
  ({ fact, hospital }, { truth }) => importedMedicines(truth, hospital).length > 1 && importedMedicines(truth, hospital).includes(fact),
);

export const knownFaults: KnownFault[] = [
  // The hospitals' systems
  {
    id: 'misfiled-prescription',
    what: "A prescription that is sent again for the right patient stays in the wrong patient's chart.",
    patterns: { 'looks current': about(({ role, author, fact }) => role === 'withdrawal' && author === 'hl7' && fact.kind === 'medicine') },
    example: 'join; feed via=hl7 kind=medicine; refile',
  },
  {
    id: 'import-shares-product',
    what: 'An imported order gets the medicine of an earlier bundle that has used the same address for another one.',
    patterns: { missing: sharesProduct, 'shown twice': sharesProduct, ...disclosure(sharesProduct) },
    follow: ({ record, truth }) => {
      for (const fact of importedMedicines(truth, record?.hospital)) fact.isDoubtful = true;
    },
    example: 'join; import kind=medicine; import kind=medicine',
  },
  {
    id: 'short-id-withdrawal',
    what: 'A withdrawal that is posted under a short id is acknowledged, and withdraws nothing.',
    patterns: {
      'looks current': about(({ role, author }) => role === 'withdrawal' && author === 'post'),
      ...disclosure(about(hasPostedWithdrawal)),
    },
    example: 'join; feed via=post kind=allergy; feedWithdrawal',
  },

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
  {
    id: 'copy-lacks-document',
    what: 'A link or a summary lacks the documents that were ticked for it.',
    patterns: { missing: about(({ fact }, { reader }) => reader === 'outsider' && (fact.kind === 'note' || fact.kind === 'upload')) },
    example: 'join; write by=staff-h1 kind=note label=none; link add=2',
  },
  {
    id: 'blank-report',
    what: 'A report without words is sent, and uses up the one report.',
    patterns: { accepted: after('report', /without words/) },
    example: 'join; firstCard; emergency by=staff-h4; report words=blank',
  },
];
