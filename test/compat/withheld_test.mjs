// What a patient withholds, while the programs of the last release and today's work together (docs/reference/older-releases.md).
// The hospital h2 is upgraded first, and the others later.
//   node withheld_test.mjs BUILD
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { runAndReset } from '../../tools/devnet/world.mjs';
import { consent, fetchAll, namesOf } from '../e2e/consents.mjs';
import { isMarked, PrivateCare, renewal, soon } from '../e2e/private_care.mjs';
import { allergy, medicine, restricted, stopped } from '../e2e/urgent_care.mjs';
import { lastRelease, unpackRelease, waitUntilCaughtUp } from './releases.mjs';

const options = unpackRelease(lastRelease);
const released = new PrivateCare(options);
const today = new PrivateCare({ ...options, build: resolve(process.argv[2]) });
for (const net of [released, today]) net.clockOffset = 1000 * Number(process.env.FAKETIME);
// A directory that today's program has opened stays with it.
const [oldDoctor, newDoctor] = ['dr-garcia', 'dr-okafor'];
const now = () => ({ authoredOn: new Date(Date.now() + today.clockOffset).toISOString() });
/** Ida gives a consent before the upgrade. */
let ida;

async function upgrade(name) {
  await today.daemon(name).stop();
  await today.start(name);
  await waitUntilCaughtUp(today, name);
}

async function withSecretAtH2(net, given) {
  const who = await net.admit(given, 'h1', 'h2');
  await net.send('h1', allergy(who, 'Latex'));
  await net.send('h2', allergy(who, 'Peanut'), medicine(who, 'Methadone', restricted));
  await net.untilAppHas(who, 3);
  return who;
}

async function beforeTheUpgrade() {
  await released.up();
  await released.connectFeeds();
  ida = await withSecretAtH2(released, 'Ida');
  await consent(released, oldDoctor, ida.wallet, { options: ['--follow'] });
  await released.untilChartHas(ida, oldDoctor, { allergies: ['Latex', 'Peanut'] }, /methadone/i);
  await upgrade('h2');
}

// Only h2 is upgraded.

async function anOldHospitalFollowsTodaysConsent() {
  const who = await today.admit('Eva', 'h1');
  await today.send('h1', allergy(who, 'Latex'), medicine(who, 'Dolutegravir', restricted), renewal(who, 'Dolutegravir', now()));
  await today.untilAppHas(who, 3);
  await consent(today, newDoctor, who.wallet, { options: ['--follow'] });
  await today.send('h1', medicine(who, 'Dolutegravir', { id: 'third', ...now() }), medicine(who, 'Ramipril', now()));
  await today.untilChartHas(who, newDoctor, { allergies: ['Latex'], medicines: ['Ramipril'] }, /dolutegravir/i);
}

async function anOldHospitalCannotBeTold() {
  const who = await withSecretAtH2(today, 'Gus');
  const grants = await consent(today, newDoctor, who.wallet, { options: ['--follow', '--tell-hospitals'] });
  assert.deepEqual(
    grants.flatMap(({ follows, hospital }) => (follows.length > 0 ? hospital.match(/h\d/) : [])),
    ['h2'],
  );
  await fetchAll(today, newDoctor, grants);
  await today.send('h1', renewal(who, 'Methadone', now()));
  await today.send('h2', medicine(who, 'Insulin', now()));
  await today.untilChartHas(who, newDoctor, { allergies: ['Latex', 'Peanut'], medicines: ['Insulin'] }, /methadone/i);
}

async function anOldHospitalHidesWhatTheAppFinds() {
  const who = await today.admit('Pia', 'h1');
  await today.send('h1', medicine(who, 'Sertraline'), medicine(who, 'Insulin'));
  await today.app(who, 'exclude', '--record', (await today.untilAppHas(who, 2))[0], '--yes');
  await today.giveCard(who);
  await today.send('h1', renewal(who, 'Sertraline', now()));
  await today.untilAppHas(who, 3);
  const emergency = await today.unlock(newDoctor, who);
  assert.deepEqual(namesOf((await emergency.chart()).medicines), ['Insulin']);
  assert.doesNotMatch(emergency.seen, /sertraline/i);
}

// The old hospital cannot mark its entry, so the stop has to stay visible.
async function aStopOfAnOldHospitalsEntryIsNotHidden() {
  const who = await today.admit('Per', 'h1', 'h2');
  await today.send('h1', medicine(who, 'Warfarin'), medicine(who, 'Insulin'));
  await today.send('h2', medicine(who, 'Warfarin', now()));
  await today.app(who, 'exclude', '--record', (await today.untilAppHas(who, 3)).at(-1), '--yes');
  await today.giveCard(who);
  await today.send('h2', { ...stopped(who, 'Warfarin', 'brain bleed'), id: 'stop', ...now() });
  assert.deepEqual(namesOf((await today.emergencyChart(newDoctor, who)).medicines), ['Insulin']);
}

// All hospitals are upgraded.

async function anOldWalletsHidingCoversRepeats() {
  for (const name of ['h1', 'h3', 'h4']) await upgrade(name);
  const who = await released.admit('Ola', 'h1');
  await today.send('h1', medicine(who, 'Sertraline'), medicine(who, 'Insulin'));
  await released.app(who, 'exclude', '--record', (await released.untilAppHas(who, 2))[0], '--yes');
  await released.giveCard(who);
  await today.send('h1', renewal(who, 'Sertraline', now()));
  const emergency = await released.unlock(oldDoctor, who);
  assert.deepEqual(namesOf((await emergency.chart()).medicines), ['Insulin']);
  assert.doesNotMatch(emergency.seen, /sertraline/i);
}

// The agent gets a grant without records at h2, and asks for no stop tags.
async function anOldAgentGetsTheAppsMark() {
  const who = await today.admit('Hana', 'h1', 'h2');
  await today.send('h1', medicine(who, 'Warfarin'));
  await today.untilAppHas(who, 1);
  const grants = await consent(released, oldDoctor, who.wallet, { wallet: today });
  assert.deepEqual(
    grants.map(({ records }) => records.length),
    [1, 0],
  );
  await fetchAll(released, oldDoctor, grants);
  const hasMark = async () => isMarked(await released.untilChartHas(who, oldDoctor, { medicines: ['Warfarin'] }), 'Warfarin');
  assert.equal(await hasMark(), false);
  await today.send('h2', { ...stopped(who, 'Warfarin', 'brain bleed'), ...now() });
  await today.untilAppHas(who, 2);
  await soon('the entry is marked', async () => assert.equal(await hasMark(), true));
}

async function theUpgradedAppAsksOnceAboutAnExistingConsent() {
  await today.untilAppHas(ida, 3);
  const offers = await today.offers(ida, 'other_hospitals');
  assert.deepEqual(
    offers.map(({ hospitals }) => hospitals),
    [['h1']],
  );
  await today.send('h1', renewal(ida, 'Methadone', now()), medicine(ida, 'Ramipril', now()), allergy(ida, 'Soy'));
  await released.untilChartHas(ida, oldDoctor, { allergies: ['Latex', 'Peanut', 'Soy'], medicines: [] }, /methadone/i);
  await today.app(ida, 'extend', offers[0].grant, '--tell-hospitals');
  await released.untilChartHas(ida, oldDoctor, { medicines: ['Ramipril'] }, /methadone/i);
  assert.deepEqual(await today.offers(ida, 'other_hospitals'), []);
}

await runAndReset(today, async () => {
  const steps = [
    beforeTheUpgrade,
    anOldHospitalFollowsTodaysConsent,
    anOldHospitalCannotBeTold,
    anOldHospitalHidesWhatTheAppFinds,
    aStopOfAnOldHospitalsEntryIsNotHidden,
    anOldWalletsHidingCoversRepeats,
    anOldAgentGetsTheAppsMark,
    theUpgradedAppAsksOnceAboutAnExistingConsent,
  ];
  for (const step of steps) {
    await step();
    console.log(`ok      ${step.name}`);
  }
});
