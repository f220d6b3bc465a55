// The patient shares records, changes that choice, and takes records out of Caduceus.
import { execFileSync } from 'node:child_process';
import { createDecipheriv } from 'node:crypto';
import { inflateRawSync } from 'node:zlib';
import { eventually } from '../../../tools/devnet/patience.mjs';
import { Daemon } from '../../../tools/devnet/process.mjs';
import type { GivenGrant } from '../../../web/src/api_types.ts';
import { Refused } from '../actor.ts';
import { checkCopy } from '../checks.ts';
import type { Family } from '../family.ts';
import { type Consent, type Doctor, endOf, entryOf, type Fact, isSecret, isWorthSharing, type Person, storedOf } from '../truth.ts';
import {
  canDecide,
  checkIn,
  choice,
  doctorsAtWork,
  type Events,
  hasMoved,
  hospitalsOf,
  isSettled,
  numbersOf,
  visibleFacts,
  when,
} from './event.ts';

type Terms = Parameters<Family['truth']['propose']>[2];

/** The two answers about the hospitals that could repeat a secret. The first is the default. */
const answers = ['unshared', 'told'] as const;

/** The patient accepts the app's proposal, unticks all records of one fact, or ticks those of one that the app has left out. */
interface Selection {
  args: { without?: number; add?: number; others?: (typeof answers)[number] };
  weight: number;
  options(): Promise<{ without?: string; add?: string; seen?: string; 'without-updates'?: boolean }>;
  apply(consent: Consent): void;
}

function tick(consent: Consent, fact: Fact) {
  consent.withheld.delete(fact);
  for (const record of storedOf(fact)) consent.ticked.add(record);
}

function untick(consent: Consent, fact: Fact) {
  consent.withheld.add(fact);
  for (const record of fact.records) consent.ticked.delete(record);
}

const isWhole = (fact: Fact) => storedOf(fact).every(({ role }) => role !== 'correction' && role !== 'withdrawal');

function ticks(family: Family, person: Person): Selection[] {
  const facts = visibleFacts(family.truth, person).filter(isWhole);
  const changes = facts.map((fact): Selection => {
    const isLeftOut = isSecret(fact) || fact.kind === 'note' || fact.kind === 'upload';
    const key = isLeftOut ? 'add' : 'without';
    return {
      args: { [key]: fact.id },
      weight: 1 / facts.length,
      options: async () => ({ [key]: await numbersOf(family, fact), 'without-updates': true }),
      apply: (consent) => (isLeftOut ? tick : untick)(consent, fact),
    };
  });
  return [{ args: {}, weight: 1.5, options: async () => ({ 'without-updates': true }), apply: () => {} }, ...changes];
}

function draft(family: Family, person: Person, terms: Terms, selection: Selection) {
  const consent = family.truth.propose(family.step, person, terms);
  selection.apply(consent);
  family.truth.complete(consent, selection.args.others === 'told');
  return consent;
}

/** A consent needs a record to share, or a hospital at which it is sure to follow. */
const hasContent = ({ ticked, followed, answers: given }: Consent) =>
  [...ticked].some(isWorthSharing) || [...followed].some((hospital) => (given.get(hospital)?.newRecords ?? 'must') === 'must');

/** The app cannot judge by the records of a hospital that waits for a visit, so it shares nothing until the patient has checked the proposal. */
function afterChecking(family: Family, person: Person, all: Selection[]): Selection[] {
  if ([...person.links.keys()].every((hospital) => hasMoved(person, hospital))) return all;
  // A patient who has a secret there heeds the warning.
  if (family.truth.factsOf(person).some((fact) => isSecret(fact) && !hasMoved(person, entryOf(fact).hospital))) return [];
  const seen = async () => (await family.app(person).do('patient proposal', { all: true })).seen;
  return all.map((one) => ({ ...one, options: async () => ({ ...(await one.options()), seen: await seen() }) }));
}

/** The ways in which the patient can agree to these terms, with both answers if the app has to ask about other hospitals. */
function selections(family: Family, person: Person, terms: Terms): Selection[] {
  const withAnswers = (one: Selection) =>
    family.truth.concernedHospitals(draft(family, person, terms, one)).length > 0
      ? answers.map((others) => ({ ...one, args: { ...one.args, others }, weight: one.weight / 2 }))
      : [one];
  return afterChecking(family, person, ticks(family, person))
    .flatMap(withAnswers)
    .filter((selection) => hasContent(draft(family, person, terms, selection)));
}

const canShare = (family: Family, person: Person) =>
  canDecide(family.truth, person) &&
  isSettled(person) &&
  [...person.links].some(([hospital, link]) => !link.isHidden && hasMoved(person, hospital));

const consentsInForce = (family: Family, person: Person) =>
  family.truth.consents.filter((one) => one.person === person && one.reader !== 'outsider' && family.truth.isInForce(one));

const consentsToChange = (family: Family, person: Person) =>
  consentsInForce(family, person).filter(
    ({ reader }) => canShare(family, person) && (typeof reader !== 'object' || doctorsAtWork(family.truth).includes(reader)),
  );

async function ask(family: Family, doctor: Doctor, person: Person, topics: Consent['topics'], days: number) {
  const input = { ...checkIn(family, person), purpose: 'treatment', topics: [topics], hours: 24 * days, uses: 100 };
  const { question } = await family.agent(doctor).do('doctor ask', input);
  const hasArrived = async () => {
    if ((await family.app(person).do('patient requests', {})).requests.some((one) => one.question === question)) return true;
    await family.agent(doctor).do('doctor sync', {});
    return false;
  };
  await eventually('the request reaches the app', hasArrived, { patience: 30_000, pause: 50 });
  return question;
}

/** The doctor retrieves what a grant for existing records has chosen, which spends one of its uses. */
async function retrieve(family: Family, consent: Consent, all: GivenGrant[]) {
  const doctor = consent.reader;
  const grants = all.filter(({ records, follows }) => records.length > 0 && follows.length === 0);
  if (grants.length === 0 || typeof doctor !== 'object' || !doctorsAtWork(family.truth).includes(doctor)) return;
  const agent = family.agent(doctor);
  const hasAll = (known: { grants: { grant: string }[] }) => grants.every(({ grant }) => known.grants.some((one) => one.grant === grant));
  const known = await eventually('the grants reach the doctor', () => agent.do('doctor grants', {}), { holds: hasAll, patience: 30_000 });
  for (const { grant } of known.grants.filter((one) => one.chosen > 0 && grants.some((given) => given.grant === one.grant))) {
    const out = family.newFile('fetched');
    const { report } = await agent.try('doctor fetch', { grant, out });
    if (report?.records.length) family.open(out, doctor);
  }
}

function give(family: Family, person: Person, terms: Terms, selection: Selection, id: string) {
  const consent = draft(family, person, terms, selection);
  family.truth.consents.push(consent);
  family.ids.set(consent, id);
  return consent;
}

async function grant(family: Family, person: Person, terms: Terms, selection: Selection, to: object) {
  const tellsHospitals = selection.args.others === 'told';
  const input = { ...to, follow: terms.follows, 'tell-hospitals': tellsHospitals, ...(await selection.options()) };
  const given = await family.app(person).do('patient grant', input);
  await retrieve(family, give(family, person, terms, selection, given.grant), given.grants);
}

/** A secret has come after the consent, so the app has to ask about the other hospitals. */
async function answerOffer(family: Family, consent: Consent, tellsHospitals: boolean) {
  const { id, person, reader } = consent;
  const [app, name] = [family.app(person), typeof reader === 'object' ? family.accountOf(reader) : reader];
  const { offers } = await app.do('patient offers', {});
  const asked = offers.find(({ kind, team, doctor }) => kind === 'other_hospitals' && (team ?? doctor) === name);
  if (!asked) {
    const what = `the app does not ask about the other hospitals of the consent of step ${id}`;
    family.violations.push({ rule: 'not done', what, person, consent, command: family.commands.at(-1) });
    return;
  }
  if (tellsHospitals) await app.do('patient extend', { grant: asked.grant, 'tell-hospitals': true });
  else await app.do('patient decline-offer', { offer: asked.offer });
  family.truth.answer(consent, family.step, tellsHospitals);
}

/** Opens a SMART Health Link as any viewer does: it asks for the manifest, and decrypts the files. */
async function openLink(family: Family, consent: Consent) {
  const { url = '', passcode } = family.links.get(consent) ?? {};
  const link = JSON.parse(Buffer.from(url.split('shlink:/')[1] ?? '', 'base64url').toString());
  const body = JSON.stringify({ recipient: 'Dr Sol', passcode });
  const response = await fetch(link.url, { method: 'POST', headers: { 'content-type': 'application/json', connection: 'close' }, body });
  const command = `curl --json '${body}' ${link.url}`;
  if (!response.ok) return { isDone: false, command, text: `${response.status} ${await response.text()}` };
  const { files } = (await response.json()) as { files: { embedded: string }[] };
  const texts = files.map(({ embedded }) => {
    const [header = '', , ...parts] = embedded.split('.');
    const [nonce, sealed, tag] = parts.map((part) => Buffer.from(part, 'base64url')) as [Buffer, Buffer, Buffer];
    const cipher = createDecipheriv('aes-256-gcm', Buffer.from(link.key, 'base64url'), nonce).setAAD(Buffer.from(header)).setAuthTag(tag);
    const plain = Buffer.concat([cipher.update(sealed), cipher.final()]);
    return String(JSON.parse(Buffer.from(header, 'base64url').toString()).zip ? inflateRawSync(plain) : plain);
  });
  return { isDone: true, command, text: texts.join('\n') };
}

function handOver(
  family: Family,
  person: Person,
  days: number,
  play: (selection: Selection, give: (id: string) => Consent) => Promise<void>,
) {
  const terms = { reader: 'outsider', follows: false, topics: 'summary', until: family.truth.day + days } as const;
  return when(canShare(family, person), () =>
    selections(family, person, terms).map((selection) =>
      choice(selection.args, () => play(selection, (id) => give(family, person, terms, selection, id)), selection.weight),
    ),
  );
}

const linksOf = (family: Family, person: Person) => [...family.links.keys()].filter((link) => link.person === person);

/** Another program reads a patient's records through the doctor's FHIR service. */
async function readOverFhir(family: Family, doctor: Doctor, person: Person) {
  const [agent, { net }] = [family.agent(doctor), family];
  const { token } = await agent.do('doctor token-make', { name: `viewer-${family.step}`, may: ['read'] });
  const service = new Daemon(doctor.login, family.newFile('service'));
  try {
    const { fhir } = await service.start(net.program, [
      'doctor',
      'serve',
      '--dir',
      agent.folder,
      '--fhir',
      net.sparePort(family.index),
      '--json',
      ...net.words,
    ]);
    for (const operation of ['$everything', '$summary']) {
      const url = `${fhir}/Patient/${/:(\w+)#/.exec(family.identityOf(person))?.[1]}/${operation}`;
      const response = await fetch(url, { headers: { authorization: `Bearer ${token}`, connection: 'close' } });
      const answer = { command: `curl -H "Authorization: Bearer $TOKEN" '${url}'`, text: await response.text() };
      agent.hear(answer.command, answer.text);
      if (!response.ok) throw new Refused(answer);
    }
  } finally {
    await service.stop();
  }
  family.exits.noteFhir(doctor, person);
  const { tokens } = await agent.do('doctor token-list', {});
  for (const { id } of tokens) await agent.do('doctor token-revoke', { token: id });
}

export const consentEvents: Events = {
  consent: {
    weight: 7,
    choices: (family, person) => {
      const { truth } = family;
      const doctors = doctorsAtWork(truth).filter(
        (doctor) => canShare(family, person) && !consentsInForce(family, person).some(({ reader }) => reader === doctor),
      );
      const kinds = (['yes', 'no'] as const).flatMap((follows) =>
        (['summary', 'all'] as const).flatMap((topics) => [80, 10].map((days) => ({ follows, topics, days }))),
      );
      return doctors.flatMap((doctor) =>
        kinds.flatMap((kind) => {
          const terms = { reader: doctor, follows: kind.follows === 'yes', topics: kind.topics, until: truth.day + kind.days };
          return selections(family, person, terms).map((selection) =>
            choice(
              { to: doctor.login, ...kind, ...selection.args },
              async () => {
                const question = await ask(family, doctor, person, kind.topics, kind.days);
                await grant(family, person, terms, selection, { question });
              },
              selection.weight * (kind.days === 80 ? 3 : 1),
            ),
          );
        }),
      );
    },
  },
  careTeam: {
    weight: 1.2,
    choices: (family, person) =>
      hospitalsOf(family.truth, person)
        .filter(
          (team) =>
            canShare(family, person) && hasMoved(person, team) && !consentsInForce(family, person).some(({ reader }) => reader === team),
        )
        .map((team) => ({ team, terms: { reader: team, follows: true, topics: 'summary', until: family.truth.day + 20 } as const }))
        .flatMap(({ team, terms }) =>
          selections(family, person, terms).map((selection) =>
            choice(
              { to: team, ...selection.args },
              () => grant(family, person, terms, selection, { team, purpose: 'treatment', days: 20 }),
              selection.weight,
            ),
          ),
        ),
  },
  answerAboutHospitals: {
    weight: 8,
    choices: (family, person) =>
      consentsToChange(family, person)
        .filter((consent) => consent.answers.size === 0 && family.truth.concernedHospitals(consent).length > 0)
        .flatMap((consent) =>
          answers.map((others) => choice({ consent: consent.id, others }, () => answerOffer(family, consent, others === 'told'))),
        ),
  },
  decline: {
    weight: 0.4,
    choices: (family, person) =>
      doctorsAtWork(family.truth)
        .filter(() => canDecide(family.truth, person) && isSettled(person))
        .map((doctor) =>
          choice({ to: doctor.login }, async () =>
            family.app(person).do('patient deny', { question: await ask(family, doctor, person, 'all', 10) }),
          ),
        ),
  },
  revoke: {
    weight: 0.8,
    choices: (family, person) =>
      consentsInForce(family, person)
        .filter(() => canShare(family, person))
        .map((consent) =>
          choice({ consent: consent.id }, async () => {
            await family.app(person).do('patient revoke', { grant: family.ids.get(consent) });
            consent.isEnded = true;
          }),
        ),
  },
  takeBack: {
    weight: 1.5,
    choices: (family, person) =>
      consentsInForce(family, person)
        .filter(() => canShare(family, person))
        .flatMap((consent) =>
          visibleFacts(family.truth, person)
            .filter((fact) => fact.kind !== 'order' && endOf(fact)?.role !== 'withdrawal')
            .filter((fact) => storedOf(fact).every((record) => family.truth.underConsent(consent, record) === 'must'))
            .map((fact) =>
              choice({ consent: consent.id, fact: fact.id }, async () => {
                const records = await numbersOf(family, fact);
                await family.app(person).do('patient take-back', { grant: family.ids.get(consent), records, 'without-updates': true });
                untick(consent, fact);
              }),
            ),
        ),
  },
  extend: {
    weight: 1,
    choices: (family, person) =>
      consentsToChange(family, person).flatMap((consent) =>
        visibleFacts(family.truth, person)
          .filter((fact) => isWhole(fact) && storedOf(fact).every((record) => family.truth.underConsent(consent, record) === 'never'))
          .map((fact) =>
            choice({ consent: consent.id, fact: fact.id }, async () => {
              const { grants } = await family
                .app(person)
                .do('patient extend', { grant: family.ids.get(consent), records: await numbersOf(family, fact) });
              tick(consent, fact);
              await retrieve(family, consent, grants);
            }),
          ),
      ),
  },
  // The patient marks the news as seen and declines an offer to share more, which changes nothing for any reader.
  tidyUp: {
    weight: 0.5,
    choices: (family, person) =>
      when(canDecide(family.truth, person), () => [
        choice({}, async () => {
          const app = family.app(person);
          const { offer } = (await app.do('patient offers', {})).offers.find(({ kind }) => kind !== 'other_hospitals') ?? {};
          if (offer) await app.do('patient decline-offer', { offer });
          const { records } = await app.do('patient records', { new: true });
          if (records.length > 0) await app.do('patient seen', { records: records.map(({ hospital, place }) => `${hospital}:${place}`) });
        }),
      ]),
  },

  printSummary: {
    weight: 1,
    choices: (family, person) =>
      handOver(family, person, 1, async (selection, given) => {
        const answer = await family
          .app(person)
          .try('patient summary', { proposed: true, 'inline-ips': true, ...(await selection.options()) });
        if (!answer.isDone) throw new Refused(answer);
        const consent = given('');
        family.exits.noteCopy('summaries', consent);
        family.violations.push(...checkCopy(family.truth, consent, answer.report?.inline_ips ?? '', answer.command));
      }),
  },
  link: {
    weight: 1.5,
    choices: (family, person) =>
      handOver(family, person, 4, async (selection, given) => {
        const made = await family.app(person).do('patient health-link-create', { hours: 4 * 24, ...(await selection.options()) });
        const consent = given(made.link);
        family.links.set(consent, made);
        const answer = await openLink(family, consent);
        if (!answer.isDone) throw new Refused(answer);
        family.exits.noteCopy('links', consent);
        family.violations.push(...checkCopy(family.truth, consent, answer.text, answer.command));
      }),
  },
  revokeLink: {
    weight: 0.5,
    choices: (family, person) =>
      linksOf(family, person)
        .filter((link) => family.truth.isInForce(link) && canDecide(family.truth, person))
        .map((link) =>
          choice({ link: link.id }, async () => {
            await family.app(person).do('patient health-link-revoke', { link: family.ids.get(link) ?? '' });
            link.isEnded = true;
          }),
        ),
  },
  openEndedLink: {
    weight: 1,
    choices: (family, person) =>
      linksOf(family, person)
        .filter((link) => !family.truth.isInForce(link) && person.home !== family.truth.down)
        .map((link) =>
          choice({ link: link.id }, async () =>
            family.expectRefusal(await openLink(family, link), `the link of step ${link.id} still opens`, { person }),
          ),
        ),
  },
  exportAll: {
    weight: 0.5,
    choices: (family, person) =>
      when(canDecide(family.truth, person), () => [
        choice({}, async () => {
          const [out, unpacked] = [family.newFile('export.zip'), family.newFile('unpacked')];
          const answer = await family.app(person).try('patient export', { out });
          if (!answer.report) throw new Refused(answer);
          execFileSync('python3', ['-m', 'zipfile', '-e', out, unpacked]);
          family.open(unpacked, 'app', person);
        }),
      ]),
  },
  readOverFhir: {
    weight: 1,
    choices: (family, person) =>
      doctorsAtWork(family.truth)
        .filter(
          (doctor) =>
            isSettled(person) && !person.mistakenCarerAt && !family.truth.down && family.truth.consentsOf(doctor, person).length > 0,
        )
        .map((doctor) => choice({ by: doctor.login }, () => readOverFhir(family, doctor, person))),
  },
  // A doctor's everyday clicks, which change nothing for anybody else.
  browse: {
    weight: 0.5,
    choices: (family, person) =>
      doctorsAtWork(family.truth)
        .filter((doctor) => !family.truth.down && family.truth.consentsOf(doctor, person).length > 0)
        .map((doctor) =>
          choice({ by: doctor.login }, async () => {
            const [agent, patient] = [family.agent(doctor), checkIn(family, person)];
            await agent.do('doctor meet', patient);
            await agent.try('doctor find', { number: [family.subject(person, doctor.hospital).number] });
            await agent.try('doctor refresh', { ...patient, documents: true });
            await agent.do('doctor timeline', patient);
            await agent.do('doctor results', patient);
            await agent.do('doctor seen', { ...patient, 'up-to': (await agent.do('doctor chart', patient)).summary.version });
            await agent.do('doctor draft-save', { ...patient, form: 'note', text: family.marker('draft') });
          }),
        ),
  },
};
