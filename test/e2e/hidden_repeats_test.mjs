// The app hides from emergencies what repeats a hidden record, at every hospital, and asks before it hides another medicine with it.
//   node hidden_repeats_test.mjs BUILD [FOLDER]    screenshots go to the folder
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { namesOf } from './consents.mjs';
import { look } from './pages/both_languages.mjs';
import { Person } from './pages/person.mjs';
import { isMarked, PrivateCare, renewal, soon } from './private_care.mjs';
import { diagnosis, medicine, stopped } from './urgent_care.mjs';

const net = new PrivateCare(forTest('hidden_repeats'));
const today = () => ({ authoredOn: new Date().toISOString() });
const states = ({ repeats }) => repeats.map(({ record, state }) => `${record} ${state}`);
let doctors = 0;

/** Returns the chart of a doctor who has read nothing before, and checks that this doctor was shown no secret. */
async function emergencyChart(who, secret = undefined) {
  const doctor = `dr-night${++doctors}`;
  await net.hire(doctor, 'h4');
  const emergency = await net.unlock(doctor, who);
  const chart = await emergency.chart();
  if (secret) assert.doesNotMatch(emergency.seen, secret);
  return chart;
}

async function aRepeatAtAnotherHospitalComesAndGoesWithItsCause() {
  const who = await net.admit('Rita', 'h1', 'h2');
  await net.send('h1', medicine(who, 'Sertraline'), medicine(who, 'Insulin'));
  const [first] = await net.untilAppHas(who, 2);
  assert.deepEqual((await net.app(who, 'exclusions', '--record', first)).other_hospitals, ['h2']);
  await net.app(who, 'exclude', '--record', first, '--yes');
  await net.send('h2', renewal(who, 'Sertraline'));
  const second = (await net.untilAppHas(who, 3)).at(-1);
  const { exclusions, repeats } = await net.app(who, 'exclusions');
  assert.equal(exclusions.length, 1);
  assert.deepEqual(
    repeats.map(({ record, cause, names, is_confirmed }) => [record, cause, names, is_confirmed]),
    [[second, first, ['Sertraline'], true]],
  );
  await net.giveCard(who);
  assert.deepEqual(namesOf((await emergencyChart(who, /sertraline/i)).medicines), ['Insulin']);

  const shown = await net.app(who, 'include', '--record', second);
  assert.deepEqual([shown.opened, shown.repeats, shown.exclusions.length], [['Sertraline'], [], 1]);
  assert.deepEqual(
    (await net.app(who, 'exclusions', '--record', first)).open_records.map(({ record }) => record),
    [second],
  );
  await net.app(who, 'exclude', '--record', second, '--yes');
  assert.deepEqual((await net.app(who, 'include', '--record', second)).opened, ['Sertraline']);
  await net.app(who, 'include', '--record', first);
  assert.deepEqual(namesOf((await emergencyChart(who)).medicines), ['Insulin', 'Sertraline']);
}

async function aToldHospitalHidesARepeatWhileTheAppIsClosed() {
  const who = await net.admit('Tove', 'h1', 'h2');
  await net.send('h1', medicine(who, 'Sertraline'));
  const [first] = await net.untilAppHas(who, 1);
  assert((await net.app(who, 'exclude', '--record', first, '--tell-hospitals', '--yes')).tells_hospitals);
  await net.giveCard(who);
  await net.send('h2', renewal(who, 'Sertraline'), medicine(who, 'Insulin'));
  assert.deepEqual(namesOf((await emergencyChart(who, /sertraline/i)).medicines), ['Insulin']);
  assert(!(await net.app(who, 'include', '--record', first)).tells_hospitals);
  assert.deepEqual(namesOf((await emergencyChart(who)).medicines), ['Insulin', 'Sertraline']);
}

async function aHiddenHospitalsStopMarksTheEntry() {
  const who = await net.admit('Stig', 'h1', 'h2');
  await net.send('h1', medicine(who, 'Warfarin'), medicine(who, 'Insulin'));
  await net.untilAppHas(who, 2);
  await net.app(who, 'exclude', '--hospital', 'h2', '--yes');
  await net.send('h2', { ...stopped(who, 'Warfarin', 'brain bleed'), ...today() });
  await net.untilAppHas(who, 3);
  await net.giveCard(who);
  const chart = await emergencyChart(who, /bleed/);
  assert.deepEqual([isMarked(chart, 'Warfarin'), isMarked(chart, 'Insulin')], [true, false]);
}

async function thePatientDecidesAboutAMixedRepeat(browser) {
  const who = await net.admit('Mona', 'h1', 'h2');
  const forHiv = { reasonCode: [{ text: 'HIV infection' }], ...today() };
  await net.send('h1', diagnosis(who, 'HIV infection'), medicine(who, 'Cotrimoxazole', forHiv));
  await net.send('h2', diagnosis(who, 'HIV infection'), medicine(who, 'Dolutegravir', forHiv), medicine(who, 'Insulin'));
  const [first, here, again, there] = await net.untilAppHas(who, 5);
  await net.giveCard(who);
  const serve = ['patient', 'serve', '--dir', net.path(who.wallet), '--every', '1', '--port', String(net.port + 44), '--json'];
  await net.daemon(who.wallet).start(net.program, [...serve, ...net.words]);
  const wrong = [];
  const app = await Person.open(browser, readFileSync(net.path(who.wallet, 'page-link'), 'utf8').trim(), wrong);
  const card = (hasText) => app.page.locator('main .card', { hasText });
  await app.go('health', 'records', first);
  await app.unfold('More actions');
  await app.press('Hide in emergencies');
  await app.field('Tell my other hospitals what to look for').waitFor();
  await look(app, 'hide');
  await app.confirm('Yes, hide');
  await app.sees('This record is hidden in emergencies');
  assert.deepEqual(states(await net.app(who, 'exclusions')), [`${here} left_out`, `${again} hidden`, `${there} left_out`]);
  const waiting = await emergencyChart(who, /\bHIV\b|dolutegravir|cotrimoxazole/i);
  assert.deepEqual(
    waiting.sources.hospitals.map(({ reason }) => reason),
    ['not_given', 'not_given'],
  );

  await app.to('Home');
  await card('Dolutegravir').getByText('doctors do not see it').waitFor();
  await look(app, 'questions');
  await app.button('Hide it too', card('Dolutegravir')).click();
  await card('Dolutegravir').waitFor({ state: 'detached' });
  await app.go('emergency', 'hidden');
  await app.page.locator('.exclusions li li').nth(2).waitFor();
  await look(app, 'hidden');
  await net.untilIndexIsWritten(who);
  assert.deepEqual(namesOf((await emergencyChart(who, /\bHIV\b|dolutegravir|cotrimoxazole/i)).medicines), ['Insulin']);

  await app.go('health', 'records', again);
  await app.press('Show in emergencies');
  await look(app, 'show');
  await app.confirm('Yes, show');
  await soon('only h1 still knows the name as hidden', async () =>
    assert.deepEqual(states(await net.app(who, 'exclusions')), [`${here} left_out`]),
  );
  await net.daemon(who.wallet).stop();
  assert.deepEqual(wrong, []);
}

await runAndReset(net, async () => {
  await net.up();
  await net.connectFeeds();
  const browser = await openBrowser();
  const steps = [
    aRepeatAtAnotherHospitalComesAndGoesWithItsCause,
    aToldHospitalHidesARepeatWhileTheAppIsClosed,
    aHiddenHospitalsStopMarksTheEntry,
    thePatientDecidesAboutAMixedRepeat,
  ];
  try {
    for (const step of steps) await step(browser).then(() => console.log(`ok      ${step.name}`));
  } finally {
    await browser.close();
  }
  await net.down();
});
