// The one list of faults that the lives meet and that are not fixed yet. Whoever fixes a fault deletes its entry.
// An entry recognises its fault as narrowly as it can, so that it hides no other. Its example has to go on failing (--examples).
import type { Step } from './steps.ts';
import { days, entryOf, type Hospital, type MedicalRecord, type Truth } from './truth.ts';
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

const stepsOf = ({ steps, person }: Sighting, ...events: string[]) =>
  steps.filter(({ event, args }) => events.includes(event) && args.who === person?.role);
const newKeys = ['signOutOthers', 'restoreAccess', 'comeOfAge', 'newPrintedCard'];
const carerChanges = ['endRepresentation', 'mistakeCarer', 'withdrawCarer'];
const changesEntry = ({ event, args }: Step) =>
  [...newKeys, ...carerChanges, 'visitDesk', 'rename', 'register'].includes(event) || (event === 'addHospital' && args.how === 'desk');
const keyChanges = (sighting: Sighting) => stepsOf(sighting, ...newKeys);
const hasNewKeysSince = (id: number, sighting: Sighting) => keyChanges(sighting).some((step) => step.id > id);
const hasPostedWithdrawal = ({ fact }: MedicalRecord) =>
  fact.records.some(({ role, author }) => role === 'withdrawal' && author === 'post');

const importedMedicines = (truth: Truth, at?: Hospital) =>
  truth.facts.filter((fact) => fact.kind === 'medicine' && entryOf(fact).author === 'import' && entryOf(fact).hospital === at);
const sharesProduct = about(
  ({ fact, hospital }, { truth }) => importedMedicines(truth, hospital).length > 1 && importedMedicines(truth, hospital).includes(fact),
);

export const knownFaults: KnownFault[] = [
  // New keys, and ended rights
  {
    id: 'answer-after-new-keys',
    what: 'The answer to a report does not reach a patient whose access the front desk has restored.',
    patterns: {
      'not done': (sighting) =>
        /the answer about/.test(sighting.what) && hasNewKeysSince(sighting.emergency?.report?.id ?? Infinity, sighting),
    },
    example: 'join; firstCard; emergency by=staff-h1; report words=text; restoreAccess; answerReport',
  },
  {
    id: 'card-details-lost',
    what: "New keys drop the emergency card's details.",
    patterns: {
      changed: (sighting) => /card's details/.test(sighting.what) && keyChanges(sighting).includes(sighting.steps.at(-1) as Step),
    },
    follow: ({ person }) => Object.assign(person ?? {}, { contact: undefined }),
    example: 'join; firstCard; cardDetails; signOutOthers from=phone',
  },
  {
    id: 'lapsed-is-staff',
    what: 'A doctor whose licence has run out, also after a dismissal, can release a held result, and the app stops showing the dismissal.',
    patterns: {
      accepted: ({ step, reader, truth }) => step.event === 'release' && typeof reader === 'object' && truth.day >= reader.licensedUntil,
      changed: ({ what, reader, truth }) => /is dismissed/.test(what) && typeof reader === 'object' && truth.day >= reader.licensedUntil,
    },
    example: 'join; days count=12; feed via=put kind=result label=held; release by=locum-h1',
  },
  {
    id: 'representation-returns',
    what: "A parent whose representation has ended comes back through a second hospital, and the child's own keys end at majority.",
    patterns: { changed: (sighting) => /names The parent/.test(sighting.what) && stepsOf(sighting, 'endRepresentation').length > 0 },
    follow: ({ person }) => Object.assign(person ?? {}, { parentActsUntil: days.untilMajority }),
    example: `join who=child; addHospital who=child at=h2 how=desk app=closes; endRepresentation who=child; comeOfAge who=child;
      visitDesk who=child`,
  },
  {
    id: 'foreign-lockout',
    what: 'A hospital that has not admitted an adult can lock them out of the others, by recording and ending a carer.',
    patterns: { refused: ({ what }) => /refuses the patient after a mistake/.test(what) },
    example: 'join; addHospital at=h2 how=desk; mistakeCarer at=h2',
  },
  {
    id: 'consent-not-resumed',
    what: "After a mistaken end of a representation is withdrawn, the doctor's program still calls the consent revoked.",
    patterns: {
      disagreement: (sighting) =>
        /revoked/.test(sighting.what) && stepsOf(sighting, 'withdrawCarer').some(({ id }) => id > (sighting.consent?.id ?? Infinity)),
    },
    follow: ({ consent, truth }) =>
      Object.assign(consent ?? {}, { ticked: new Set(), hospitals: new Set(), followed: new Set(), undecided: new Set(truth.facts) }),
    example: 'join; consent to=staff-h2 follows=yes; mistakeCarer; withdrawCarer',
  },
  {
    id: 'cancelled-doctor-stays',
    what: 'A doctor whose invitation was cancelled is listed as licensed.',
    patterns: { 'not done': after('cancelInvitation', /listed with a licence/) },
    example: 'join; cancelInvitation',
  },
  {
    id: 'erasure-at-once',
    what: "An operator's erasure destroys the record at once, and cannot be undone.",
    patterns: { refused: about(({ erasure }, { step }) => step.event === 'undoErasure' && !erasure?.byClerk) },
    example: 'join; feed via=put kind=allergy label=none; erase by=operator; undoErasure',
  },
  {
    id: 'erasure-lapses',
    what: 'A corrected name, a new registration, a changed representative or new keys end an erasure that waits for approval.',
    patterns: {
      changed: about(({ erasure }, { step }) => !erasure?.isApproved && changesEntry(step)),
    },
    follow: ({ record }) => {
      Object.assign(record ?? {}, { erasure: undefined });
      Object.assign(record?.fact ?? {}, { isDoubtful: true });
    },
    example: 'join; feed via=put kind=allergy label=none; erase by=clerk; rename',
  },
  {
    id: 'namesake-invited',
    what: 'A registered patient is invited as a new one without a confirmation.',
    patterns: { accepted: after('inviteTwice') },
    example: 'join; inviteTwice',
  },
  {
    id: 'second-answer',
    what: 'A second answer to a report is taken as done, and discarded.',
    patterns: { accepted: after('answerReport') },
    example: 'join; firstCard; emergency by=staff-h4; report words=text; answerReport; answerReport',
  },

  // The hospitals' systems
  {
    id: 'link-without-number',
    what: 'A hospital that the patient has added in the app drops their data, and is called up to date.',
    patterns: {
      missing: about(
        ({ state, id, hospital }, sighting) =>
          state === 'dropped' &&
          stepsOf(sighting, 'addHospital').some((step) => step.id < id && step.args.at === hospital && step.args.how === 'app'),
      ),
    },
    example: 'join; addHospital at=h2 how=app; feedWithoutNumber at=h2',
  },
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
