// The checks accept a right screen, and find each bug that is injected into it.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { ChartSummary } from '../../web/src/api_types.ts';
import { checkChart, checkCopy } from './checks.ts';
import { marker, markersIn } from './markers.ts';
import { PlainFiles } from './plain_files.ts';
import { Secrets } from './secrets.ts';
import {
  type Consent,
  type Doctor,
  type Emergency,
  entryOf,
  type Fact,
  type Hospital,
  type MedicalRecord,
  type Person,
  Truth,
} from './truth.ts';

/** A patient takes an ordinary and a sensitive medicine, and gives a doctor a following consent as the app proposes it. */
function scene(reader?: 'outsider') {
  const links: Person['links'] = new Map([['h1', { hasNumber: true, name: 'Nora' }]]);
  const person: Person = { role: 'adult', name: 'Nora', born: '', home: 'h1', links, app: 'open', keys: 1, hasCard: false, hasScan: false };
  const doctor: Doctor = { login: 'lee', hospital: 'h2', licensedUntil: 100, isDismissed: false, returnedAt: 0 };
  const truth = new Truth([person], [doctor]);
  const record = (id: number, fact: Fact, role: MedicalRecord['role']): MedicalRecord => ({
    id,
    fact,
    role,
    word: marker(`record ${id}`),
    hospital: 'h1',
    author: 'put',
    state: 'stored',
    isConfidential: false,
  });
  const medicine = (id: number, isSensitive: boolean) => {
    const fact = {
      id,
      person,
      kind: 'medicine',
      name: marker(`fact ${id}`),
      isSensitive,
      isHidden: false,

      isDoubtful: false,
    } as Fact;
    fact.records = [record(id, fact, 'entry')];
    truth.facts.push(fact);
    return fact;
  };
  const [ordinary, sensitive] = [medicine(1, false), medicine(2, true)];
  const consent: Consent = truth.propose(3, person, { reader: reader ?? doctor, follows: !reader, topics: 'summary', until: 10 });
  truth.complete(consent, false);
  truth.consents.push(consent);
  const add = (fact: Fact, role: MedicalRecord['role']) => fact.records[fact.records.push(record(4, fact, role)) - 1] as MedicalRecord;

  /** The rules that a chart with these current medicines breaks. */
  const rulesOf = (medicines: object[], source: object = { state: 'current' }, isEmergency = false) => {
    const chart = { sections: [{ key: 'medicines' }], medicines, sources: { hospitals: [{ hospital: 'h1', ...source }] } } as ChartSummary;
    const verdict = (one: MedicalRecord) => truth.forDoctor(doctor, one);
    const mustLearnOf = (end: MedicalRecord) => truth.mustLearnOf(consent, end);
    const entitlement = {
      reader: doctor,
      verdict,
      isAllowed: (one: MedicalRecord) => verdict(one) !== 'never',
      mustLearnOf,
      isEmergency,
    };
    return checkChart(truth, person, chart, entitlement, '').map(({ rule }) => rule);
  };
  return { truth, doctor, consent, ordinary, sensitive, medicine, add, rulesOf };
}

/** The same patient also uses h2, and gives the consent again at step 5. `atH2` moves a record there, and to step 6. */
function secondHospital(tellsHospitals: boolean, secretSince?: number) {
  const all = scene();
  const { truth, doctor, sensitive } = all;
  sensitive.person.links.set('h2', { hasNumber: true, name: 'Nora' });
  sensitive.secretSince = secretSince;
  const consent = truth.propose(5, sensitive.person, { reader: doctor, follows: true, topics: 'summary', until: 10 });
  truth.complete(consent, tellsHospitals);
  const atH2 = (record: MedicalRecord) => Object.assign(record, { id: 6, hospital: 'h2' as Hospital });
  return { ...all, consent, atH2 };
}

const line = (fact: Fact, more = {}) => ({ name: fact.name, text: entryOf(fact).word, labels: [], warnings: [], ...more });

test('a chart has each allowed fact once, or names its hospital as missing', () => {
  const { ordinary, rulesOf } = scene();
  assert.deepEqual(rulesOf([line(ordinary)]), []);
  assert.deepEqual(rulesOf([]), ['missing']);
  assert.deepEqual(rulesOf([line(ordinary, { text: 'another dose' })]), ['missing']);
  assert.deepEqual(rulesOf([line(ordinary), line(ordinary)]), ['shown twice']);
  assert.deepEqual(rulesOf([], { state: 'partial', reason: 'damaged' }), []);
  assert.deepEqual(rulesOf([], { state: 'partial', reason: 'loading' }), ['missing']);
  assert.deepEqual(rulesOf([], { state: 'until', reason: 'consent_fixed' }), ['missing']);
});

test('what was stopped or corrected needs a mark, even if the reader does not get the later record', () => {
  const { ordinary, consent, add, rulesOf } = scene();
  consent.follows = false;
  const record = add(ordinary, 'stop');
  assert.deepEqual(rulesOf([line(ordinary)]), ['looks current']);
  assert.deepEqual(rulesOf([line(ordinary)], { state: 'partial', reason: 'nothing_shared' }), ['looks current']);
  assert.deepEqual(rulesOf([line(ordinary, { warnings: ['may be outdated'] })]), []);
  record.role = 'correction';
  assert.deepEqual(rulesOf([line(ordinary)]), ['missing', 'looks current']);
  assert.deepEqual(rulesOf([line(ordinary, { text: record.word })]), []);
});

test('a hospital whose care is missing is not up to date', () => {
  const { ordinary, rulesOf } = scene();
  Object.assign(ordinary.person.links.get('h1') ?? {}, { care: 'missing' });
  assert.deepEqual(rulesOf([line(ordinary)]), ['called up to date']);
  assert.deepEqual(rulesOf([line(ordinary)], { state: 'partial', reason: 'removed' }), []);
});

test('in an emergency, an outage excuses no missing or stopped medicine', () => {
  const { truth, doctor, ordinary, sensitive, add, rulesOf } = scene();
  truth.emergencies.push({ id: 3, person: ordinary.person, doctor, until: 1, isEnded: false, isDoubtful: false });
  sensitive.isHidden = true;
  const silent = { state: 'partial', reason: 'urgent_missing' };
  truth.down = 'h1';
  assert.deepEqual([rulesOf([], silent), rulesOf([], silent, true)], [[], ['missing']]);
  add(ordinary, 'stop');
  assert.deepEqual(rulesOf([line(ordinary, { labels: ['unconfirmed'] })], silent, true), ['looks current']);
  assert.deepEqual(rulesOf([], silent, true), ['reason missing']);
});

test('a report ends the access and its hand-overs, and bars only that doctor, for 30 days', () => {
  const { truth, doctor, ordinary } = scene();
  const [colleague, person] = [{ ...doctor, login: 'kim' }, ordinary.person];
  const first: Emergency = { id: 4, person, doctor, until: 1, isEnded: false, isDoubtful: false };
  truth.emergencies.push(first, { ...first, id: 5, doctor: colleague, handedOverBy: first }, { ...first, id: 6, doctor: colleague });
  truth.report(7, first);
  const barred = () => [doctor, colleague].map((one) => truth.isBarred(one, person));
  assert.deepEqual(
    truth.emergencies.map((one) => truth.isOpen(one)),
    [false, false, true],
  );
  truth.day = 28;
  assert.deepEqual(barred(), [true, false]);
  truth.day = 30;
  assert.deepEqual(barred(), [false, false]);
});

test('a chart is empty once the consent has expired', () => {
  const { truth, ordinary, rulesOf } = scene();
  truth.day = 10;
  assert.deepEqual(rulesOf([line(ordinary)]), ['still shown']);
  assert.deepEqual(rulesOf([]), []);
});

test('a word leaks if it is withheld, repeats what is withheld, was refused, or belongs to another family', () => {
  const { truth, doctor, ordinary, sensitive, add } = scene();
  const repeat = add(sensitive, 'repeat');
  const secrets = new Secrets(truth);
  secrets.update();
  const rulesOf = (text: string, reader: Doctor | 'h2' = doctor) =>
    secrets.check({ reader, command: '', words: markersIn(text) }).map(({ rule }) => rule);
  assert.deepEqual(rulesOf(`takes ${ordinary.name}`), []);
  assert.deepEqual(rulesOf(`takes ${sensitive.name.toUpperCase()}`), ['leak']);
  assert.deepEqual(rulesOf(JSON.stringify({ data: Buffer.from(`a ${repeat.word}`).toString('base64') })), ['leak']);
  assert.deepEqual(rulesOf(marker('elsewhere')), ['leak']);
  assert.deepEqual(rulesOf(ordinary.name, 'h2'), ['leak']);
  for (const record of sensitive.records) record.state = 'refused';
  assert.deepEqual(rulesOf(sensitive.name), ['done after all']);
});

test('after either answer a second hospital repeats no secret, and only a told one shares new records', () => {
  const verdicts = (tellsHospitals: boolean) => {
    const { truth, consent, sensitive, medicine, add, atH2 } = secondHospital(tellsHospitals, 2);
    assert.deepEqual(truth.concernedHospitals(consent), ['h2']);
    const records = [atH2(add(sensitive, 'repeat')), atH2(entryOf(medicine(6, false))), entryOf(medicine(7, false))];
    return records.map((record) => truth.underConsent(consent, record));
  };
  assert.deepEqual(verdicts(true), ['never', 'must', 'may']);
  assert.deepEqual(verdicts(false), ['never', 'never', 'may']);
});

test('only a repeat at another hospital may pass a consent, and only before the app knows the secret', () => {
  const { truth, consent, sensitive, add, atH2 } = secondHospital(false);
  const repeats = [Object.assign(add(sensitive, 'repeat'), { id: 6 }), atH2(add(sensitive, 'repeat'))];
  const verdicts = () => repeats.map((record) => truth.underConsent(consent, record));
  assert.deepEqual(verdicts(), ['never', 'may']);
  sensitive.secretSince = 5;
  assert.deepEqual(verdicts(), ['never', 'never']);
});

test('a reader has to learn of a stop at a wholly withheld hospital once the app has run', () => {
  const { truth, consent, ordinary, add, atH2 } = secondHospital(false);
  const stop = atH2(add(ordinary, 'stop'));
  assert.equal(truth.mustLearnOf(consent, stop), true);
  consent.unnamed.add('h2');
  assert.equal(truth.mustLearnOf(consent, stop), false);
  stop.isKnownToApp = true;
  assert.equal(truth.mustLearnOf(consent, stop), true);
});

test('an emergency has what is only labelled, and a hidden repeat only at an untold hospital before the app runs', () => {
  const { truth, doctor, sensitive, add, atH2 } = secondHospital(false);
  const emergency = { id: 7, person: sensitive.person, doctor, until: 1, isEnded: false, isDoubtful: false };
  const [stop, repeat] = [add(sensitive, 'stop'), atH2(add(sensitive, 'repeat'))];
  const verdicts = () => [stop, repeat].map((record) => truth.inEmergency(emergency, record));
  assert.deepEqual(verdicts(), ['must', 'must']);
  sensitive.isHidden = true;
  assert.deepEqual(verdicts(), ['never', 'may']);
  sensitive.toldHospitals = ['h2'];
  assert.deepEqual(verdicts(), ['never', 'never']);
  sensitive.toldHospitals = undefined;
  repeat.isKnownToApp = true;
  assert.deepEqual(verdicts(), ['never', 'never']);
});

test('a copy for an outsider has what was chosen, and nothing else', () => {
  const { truth, consent, ordinary, sensitive } = scene('outsider');
  const rulesOf = (text: string) => checkCopy(truth, consent, text, '').map(({ rule }) => rule);
  assert.deepEqual(rulesOf(ordinary.name), []);
  assert.deepEqual(rulesOf(''), ['missing']);
  assert.deepEqual(rulesOf(`${ordinary.name} ${sensitive.name}`), ['leak']);
});

test('a word is found in a file that has grown since the last search', () => {
  const [folder, files, word] = [mkdtempSync(join(tmpdir(), 'plain-')), new PlainFiles(), marker('on disk')];
  writeFileSync(join(folder, 'log'), `${'x'.repeat(100)}${word.slice(0, 5)}`);
  files.search([folder]);
  assert.equal(files.found.size, 0);
  writeFileSync(join(folder, 'log'), word.slice(5), { flag: 'a' });
  files.search([folder]);
  rmSync(folder, { recursive: true });
  assert.deepEqual([...files.found], [[word, join(folder, 'log')]]);
});
