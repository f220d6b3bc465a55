// Compares what a reader is shown with the truth. These functions run no program.
import type { ChartLine, ChartSummary } from '../../web/src/api_types.ts';
import { markersIn } from './markers.ts';
import {
  type Consent,
  endOf,
  entryOf,
  type Fact,
  type Hospital,
  isUrgent,
  isVersion,
  type MedicalRecord,
  newestVersionOf,
  type Person,
  storedOf,
  type Truth,
  type Verdict,
} from './truth.ts';
import { describe, nameOf, type Reader, type Violation } from './violation.ts';

/** What the truth says about one reader of one person's chart. */
export interface Entitlement {
  reader: Reader;
  /** The verdict of the rights from which this chart is made. */
  verdict(record: MedicalRecord): Verdict;
  /** Whether any right of the reader still allows the record. */
  isAllowed(record: MedicalRecord): boolean;
  mustLearnOf(end: MedicalRecord): boolean;
  /** In an emergency, allergies, medicines and directives have to be right even while their hospital is down. */
  isEmergency: boolean;
  /** A colleague has keys only to the hospitals that the patient had at this step, the original unlock. The chart has to name the others. */
  hasKeysOf?: number;
}

// These reasons say that a chart is loading or was never meant to follow, and not that records are missing.
const transientReasons = ['loading', 'urgent_loading', 'index_loading', 'unchecked', 'no_consent', 'not_listed', 'unavailable'];
// These say that records are kept from the reader. That excuses neither a record that the reader must get, nor an unmarked entry.
const withholdingReasons = ['nothing_shared', 'waiting_history', 'not_given'];

/** A chart may call a running hospital incomplete only if something has happened that can keep records there from this reader. */
function mayBeIncomplete(truth: Truth, person: Person, hospital: Hospital, { verdict }: Entitlement) {
  const isUnusual = (record: MedicalRecord) => record.state !== 'stored' || record.erasure || verdict(record) !== 'must';
  const records = truth.recordsOf(person).filter((record) => record.hospital === hospital);
  return truth.down !== undefined || records.some(isUnusual);
}

function namesAsMissing(truth: Truth, chart: ChartSummary, hospital: Hospital) {
  const source = chart.sources.hospitals.find((one) => one.hospital === hospital);
  if (hospital === truth.down) return source !== undefined && source.state !== 'current';
  return source?.state === 'partial' && ![...transientReasons, ...withholdingReasons].includes(source.reason);
}

function currentLines(chart: ChartSummary, { kind, name }: Fact): ChartLine[] {
  const all = chart.sections.flatMap(({ key }) => chart[key]);
  const { allergies: allergy, medicines: medicine, problems: problem, results: result, directives: directive } = chart;
  const sections = { allergy, medicine, problem, result, directive };
  const lines = kind === 'order' ? all.filter((line) => line.is_on_summary) : kind === 'note' || kind === 'upload' ? all : sections[kind];
  return lines.filter((line) => line.name.includes(name));
}

const isPlain = (line: ChartLine) => line.warnings.length === 0 && line.labels.length === 0;
const has = (value: unknown, word: string) => JSON.stringify(value).includes(word);

function checkFact(truth: Truth, chart: ChartSummary, fact: Fact, entitlement: Entitlement): Omit<Violation, 'reader'>[] {
  const { verdict, isEmergency, mustLearnOf, isAllowed } = entitlement;
  const [lines, end, newest] = [currentLines(chart, fact), endOf(fact), newestVersionOf(fact)];
  const outlastsOutage = isEmergency && isUrgent(fact);
  const lacksKey = (hospital: Hospital) => (fact.person.links.get(hospital)?.addedAt ?? 0) > (entitlement.hasKeysOf ?? Infinity);
  const isExcused = ({ hospital }: MedicalRecord) =>
    namesAsMissing(truth, chart, hospital) &&
    (lacksKey(hospital) || (!(outlastsOutage && hospital === truth.down) && mayBeIncomplete(truth, fact.person, hospital, entitlement)));
  const found: Omit<Violation, 'reader'>[] = [];
  const say = (rule: Violation['rule'], record: MedicalRecord, what: string) =>
    found.push({ rule, record, what: `${what} ${describe(record)}` });

  if (!fact.records.some(isAllowed)) {
    const isShown = chart.sections.some(({ key }) => chart[key].some((line) => line.name.includes(fact.name)));
    if (isShown && fact.records.every(({ hospital }) => hospital !== truth.down)) say('still shown', entryOf(fact), 'has no right to');
    return found;
  }
  // A stop that still waits is in force only in its author's chart.
  const isOwnWaitingStop = ({ role, state, author }: MedicalRecord) =>
    role === 'stop' && state === 'queued' && author === entitlement.reader;
  if (fact.isDoubtful || fact.records.some(isOwnWaitingStop)) return found;
  if (end) {
    // An excerpt has the stop itself. For a stop that the reader may not get, a mark is all that is promised.
    const misleading = outlastsOutage && end.hospital === truth.down && verdict(end) !== 'never' ? lines : lines.filter(isPlain);
    if (misleading.length > 0 && mustLearnOf(end) && !isExcused(end)) say('looks current', end, 'shows the fact as current despite');
    else if (
      end.role === 'stop' &&
      fact.kind === 'medicine' &&
      verdict(end) === 'must' &&
      (outlastsOutage || end.hospital !== truth.down) &&
      !isExcused(end) &&
      !has(chart, end.word)
    ) {
      say('reason missing', end, 'lacks the reason of');
    }
    return found;
  }
  // A document's text is in its record, and the chart only lists it.
  const isDocument = fact.kind === 'note' || fact.kind === 'upload';
  const isShown = isDocument
    ? has(chart, fact.name)
    : lines.length > 0 && (has(lines, newest.word) || fact.records.some(({ role }) => role === 'repeat'));
  const isPartial = chart.sources.hospitals.some(({ hospital, state }) => hospital === newest.hospital && state === 'partial');
  const mayBeAbsent = isExcused(newest) || (newest.state === 'dropped' && isPartial);
  if (verdict(newest) === 'must' && !isShown && !mayBeAbsent) say('missing', newest, 'lacks');
  const isReplaced = (record: MedicalRecord) => isVersion(record) && record !== newest;
  const isOutdated = storedOf(fact)
    .filter(isReplaced)
    .some(({ word }) => lines.some((line) => isPlain(line) && line.text.includes(word)));
  if (isOutdated && mustLearnOf(newest) && !isExcused(newest)) say('looks current', newest, 'shows the replaced version despite');
  if (lines.length > 1 && fact.records.every(({ role }) => role !== 'repeat')) say('shown twice', newest, 'has several lines for');
  return found;
}

/** A hospital is not up to date while its care is missing, and no longer warns once it has sent that care again. */
function checkSources(truth: Truth, person: Person, chart: ChartSummary, { isEmergency }: Entitlement): Omit<Violation, 'reader'>[] {
  return chart.sources.hospitals.flatMap(({ hospital, state, reason }): Omit<Violation, 'reader'>[] => {
    const link = person.links.get(hospital as Hospital);
    if (!link || link.waitsForVisit || link.leftOn !== undefined) return [];
    // A hospital that is hidden from emergencies tells them nothing.
    if (state === 'current' && link.care === 'missing' && !(isEmergency && link.isHidden))
      return [{ rule: 'called up to date', what: `calls ${hospital} up to date, although its care is missing` }];
    const isStale = isEmergency && reason === 'removed' && link.care === 'settled' && !link.wasAbsent && !truth.down;
    return isStale ? [{ rule: 'not done', what: `still warns of the care that ${hospital} has sent again` }] : [];
  });
}

/** A chart has every fact that its reader must get, or names the hospital that is missing. Nothing that has ended looks plainly current. */
export function checkChart(truth: Truth, person: Person, chart: ChartSummary, entitlement: Entitlement, command: string): Violation[] {
  const { reader } = entitlement;
  return truth
    .factsOf(person)
    .flatMap((fact) => checkFact(truth, chart, fact, entitlement))
    .concat(checkSources(truth, person, chart, entitlement))
    .map((one) => ({ ...one, reader, person, command, what: `the chart of ${nameOf(reader)} ${one.what}` }));
}

/** A summary or a link has what the patient has chosen, with the text of its documents, and no word of anything withheld. */
export function checkCopy(truth: Truth, consent: Consent, text: string, command: string): Violation[] {
  const words = markersIn(text);
  const about = { reader: 'outsider' as const, person: consent.person, command };
  return truth.factsOf(consent.person).flatMap((fact): Violation[] => {
    const isWithheld = (record: MedicalRecord) => truth.underConsent(consent, record) === 'never';
    const leaked =
      fact.records.find((record) => isWithheld(record) && words.has(record.word)) ??
      (fact.records.every(isWithheld) && words.has(fact.name) ? entryOf(fact) : undefined);
    if (leaked)
      return [{ ...about, rule: 'leak', record: leaked, what: `the copy of step ${consent.id} has a word of ${describe(leaked)}` }];
    const record = newestVersionOf(fact);
    const isWanted = consent.ticked.has(record) && !endOf(fact) && truth.underConsent(consent, record) === 'must';
    const isThere = words.has(fact.kind === 'note' ? record.word : fact.name);
    return isWanted && !isThere
      ? [{ ...about, rule: 'missing', record, what: `the copy of step ${consent.id} lacks ${describe(record)}` }]
      : [];
  });
}
