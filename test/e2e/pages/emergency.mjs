// She is unconscious, and a doctor reads. She sees it, says that it was not right, and gets the desk's answer.
import { expect } from '../../../tools/demo/story.mjs';
import { watchLoading } from './caveats.mjs';
import { chartSection, expectNotInChart, hiddenTitle, openSource, seesBanner, withdrawnAllergy } from './chart.mjs';
import { recover } from './desk.mjs';
import { openHerPage } from './consent.mjs';
import { long, markup } from './person.mjs';
import { patient } from './town.mjs';

async function setUp(she, scan) {
  await she.to('Emergency');
  await she.follow('Fingerprint');
  await she.press('I have pictures from a reader');
  await she.field('Pictures of the finger').setInputFiles(scan);
  await she.look();
  const { version } = await she.reportOf('biometrics-enrol', () => she.confirm('Set up'));
  expect(version === 4, `the keyslot has version ${version}`);
  await she.sees('It takes several hospitals together');
  await she.to('Emergency');
  await she.sees('Emergency access is set up.');
  await she.follow('What a doctor would see first');
  await seesBanner(she);
  await she.look();
}

export async function addTouches(person, files) {
  await person.field('Pictures of the finger').setInputFiles(files);
  await person.page.locator('.touches li').nth(files.length - 1).waitFor();
}

// Types the PIN into the doctor's filled-in form, and sends it. Only a keyslot of version 3 or 4 is opened by a comparison among hospitals.
export async function openWithPin(doctor, pin) {
  await doctor.fill('Your PIN', pin);
  const opened = await doctor.reportOf('emergency-open', () => doctor.press('Open the records'));
  expect(opened.comparison?.holders.length === 2, `no keyslot of version 3 was opened: ${JSON.stringify(opened)}`);
  return opened;
}

async function open(he, scan, pin) {
  await openHerPage(he);
  await he.link('Emergency', he.page.locator('main')).click();
  await addTouches(he, scan);
  await he.field('Your PIN').waitFor();
  await he.press('Open the records');
  await he.sees('Still missing: the reason and your PIN');
  await he.page.getByRole('radio', { name: he.reads('Unconscious') }).check();
  await he.look();
  await he.fill('Your PIN', '000000');
  await he.press('Open the records');
  await he.sees('not the PIN that you chose');
  const falseAlarms = await watchLoading(he.page);
  const { entries } = await openWithPin(he, pin);
  expect(!JSON.stringify(entries).includes(hiddenTitle), `a hidden record is listed: ${JSON.stringify(entries)}`);
  await chartSection(he, 'allergies').getByText('Penicillin').first().waitFor();
  await seesBanner(he);
  await he.sees('High blood pressure');
  const alarms = await falseAlarms();
  expect(alarms.length === 0, `a healthy emergency said: ${alarms}`);
  await expectNotInChart(he, withdrawnAllergy);
  await he.look();
  await he.follow('Access');
  await he.button('Ask the hospitals again').waitFor();
  await he.press('Case number');
  await he.fill("Number in your hospital's system", 'ED-2291');
  await he.press('Save number');
  await he.page.getByText('ED-2291').waitFor();
  await he.look();
  await he.page.keyboard.press('Escape');
  await he.look();
  await he.follow('Summary');
  await he.page.reload(); // the agent has the chart, so it is there again without a PIN
  await openSource(he);
}

async function object(she) {
  await she.to('Home');
  await she.unfold('See what happened');
  await she.sees('asked for emergency access by the right index finger');
  await she.sees('unconscious');
  await she.look();
  await she.press('Report it');
  await she.press('Send to the hospital');
  await she.sees('Please fill this in.');
  await she.fill('What was wrong?', `I was awake. ${long}`);
  await she.press('Send to the hospital');
  await she.sees('has not answered yet');
}

async function answer(clerk) {
  await clerk.follow('Today');
  await clerk.sees(`I was awake. ${markup}`);
  await clerk.look();
  await clerk.press('Answer');
  await clerk.fill('Your answer', `She was not. ${long}`);
  await clerk.press('Send the answer');
  await clerk.sees('Answered disputes (1)');
}

// Both ways to another computer: the code on paper, and a file elsewhere.
async function loseNothing(net, she) {
  await she.to('Account');
  await she.follow('Recovery and backup');
  await she.press('Make a recovery code');
  const code = await she.page.locator('main code').innerText();
  await she.look();
  const [address] = /[\d.]+:\d+/.exec(await she.page.locator('.paper-card').innerText());
  await she.press('Hide the code');
  await she.sees('Backed up on');
  await she.press('Make a backup now');
  const { name, path } = await she.saves(() => she.follow('Save the file'));
  expect(name.endsWith('.backup'), name);
  await she.look();
  await net.of('her-computer', 'patient', 'restore', '--from', path);

  await net.daemon(patient).stop(); // it is lost
  await recover(net, she, { code, address });
  await net.startPages(patient);
}

export async function emergency(net, { she, he, clerk }) {
  const [first, second] = [await net.touches(1, '1-4'), await net.touches(1, '5-6')];
  await setUp(she, first);
  await open(he, second, net.pin);
  await object(she);
  await answer(clerk);
  await she.sees(`She was not. ${markup}`);
  await she.look();
  await she.lookOnPaper(long.slice(-3000));
  await loseNothing(net, she);
}
