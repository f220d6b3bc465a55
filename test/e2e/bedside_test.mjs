// In Chromium, a phone sets up an emergency card and a finger that the front desk takes with a reader. A doctor opens the
// records by each, and after a search, and the patient sees all of it. The cameras see what the other screen showed.
//   node bedside_test.mjs BUILD [FOLDER]    screenshots go to the folder
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { desk, doctor, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { chartSection } from './pages/chart.mjs';
import { filmOf } from './pages/consent.mjs';
import { addTouches, openWithPin } from './pages/emergency.mjs';
import { Person } from './pages/person.mjs';
import { environment, touch } from './virtual_reader.mjs';
import { invitation, photograph } from './wallet/story.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

Object.assign(process.env, environment);
const net = new TownWithWallets(forTest('bedside'));
const wrong = [];
const showToCameras = (text) => filmOf(text, net.file('camera.y4m', ''));

async function look(person, name) {
  await person.look();
  if (process.argv[3]) await person.page.screenshot({ path: join(process.argv[3], `${name}.png`), fullPage: true });
}

async function touchReader(person, files) {
  for (const [i, file] of files.entries()) {
    const { width, height, gray } = await person.page.evaluate(
      async (bytes) => {
        const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(bytes), (one) => one.charCodeAt(0))]));
        const canvas = new OffscreenCanvas(picture.width, picture.height).getContext('2d');
        canvas.drawImage(picture, 0, 0);
        const { width, height, data } = canvas.getImageData(0, 0, picture.width, picture.height);
        return { width, height, gray: data.filter((_, at) => at % 4 === 0).join() };
      },
      readFileSync(file, 'base64'),
    );
    await person.press('Take a touch from the reader');
    await touch(Buffer.concat([Buffer.from(`P5 ${width} ${height} 255\n`), Uint8Array.from(gray.split(','), Number)]));
    await person.sees(`Good touches: ${i + 1}.`);
  }
}

function expectNoUploads(name) {
  const uploads = net.path(name, 'sent-files');
  assert.deepEqual(
    readdirSync(uploads).flatMap((id) => readdirSync(join(uploads, id))),
    [],
  );
}

async function firstRun(phone) {
  const patient = await Tab.open(net, phone, wrong, (await invitation(net, { phone, wrong })).link);
  await patient.choosePassword();
  await patient.writeCodeDown('Make my emergency card');
  await patient.sees('a photo of it works as well');
  await patient.sees('Emergency access is set up.');
  const allergy = { resourceType: 'AllergyIntolerance', patient: { reference: 'Patient/1' }, code: { text: 'Penicillin' } };
  await net.write(await patient.showCard(), 'allergy.json', JSON.stringify(allergy));
  await look(patient, 'card');
  await patient.lookOnPaper('sos:');
  return patient;
}

async function enrolFinger(clerk, patient) {
  await clerk.follow('Patients');
  await clerk.follow('Take a fingerprint');
  await clerk.field('Which finger?').selectOption('left-index');
  await clerk.field('Pictures of the finger').setInputFiles(net.file('blank.pgm', `P5 300 400 255\n${'z'.repeat(120_000)}`));
  await clerk.sees('press a little harder');
  await touchReader(clerk, await net.touches(2, '1-4'));
  await look(clerk, 'touches');
  await clerk.press('Show the code for the phone');
  showToCameras((await photograph(clerk.page.locator('.finger-code .qr'))).text);
  await look(clerk, 'finger-code');
  expectNoUploads(desk);
  await patient.follow('Fingerprint');
  await patient.press('Add a fingerprint');
  await patient.sees('Added: left index finger');
  console.log(`the phone enrols a finger in ${Math.round((await patient.lastCall('emergency finger')).ms)} ms`);
  await patient.to('Emergency');
  await patient.sees('Emergency access is set up.');
}

async function fillInName(person, name) {
  await person.fill('Full name', name);
  await person.fill('Date of birth', '1958-03-14');
}

async function startEmergency(onDuty) {
  await onDuty.go('emergency');
  await onDuty.page.getByRole('radio', { name: 'Unconscious' }).check();
  await onDuty.fill('Your PIN', net.pin);
}

async function seeAllergy(onDuty, name) {
  await look(onDuty, name);
  await openWithPin(onDuty, net.pin);
  await chartSection(onDuty, 'allergies').getByText('Penicillin').first().waitFor();
  expectNoUploads(doctor);
}

async function openThreeWays(onDuty, patient) {
  showToCameras((await photograph(patient.page.locator('.paper-card .qr'))).text);
  await startEmergency(onDuty);
  await look(onDuty, 'who');
  await onDuty.press("Scan the patient's card");
  await onDuty.sees('The emergency card is enough.');
  await seeAllergy(onDuty, 'by-card');

  await startEmergency(onDuty);
  await onDuty.field('Or a photo of the card').setInputFiles(await patient.showCard());
  await onDuty.sees("Scan the patient's left index finger.");
  await touchReader(onDuty, await net.touches(2, '5-6'));
  await seeAllergy(onDuty, 'by-finger');

  await startEmergency(onDuty);
  await onDuty.press('No card: search for the patient');
  await fillInName(onDuty, 'Rose Marin');
  await onDuty.press('Search');
  await onDuty.sees('The patient may still have records');
  await look(onDuty, 'not-found');
  await fillInName(onDuty, 'marin rosa');
  await onDuty.press('Search');
  await onDuty.sees('1 patient matches.');
  await addTouches(onDuty, await net.touches(2, '7-8'));
  await seeAllergy(onDuty, 'by-search');
}

async function story(phone, browser) {
  const atWork = (name) => Person.open(browser, net.linkOf(name), wrong, { width: 1280, permissions: ['camera'] });
  const patient = await firstRun(phone);
  await enrolFinger(await atWork(desk), patient);
  await patient.follow('Fingerprint');
  await patient.press('Let doctors find me');
  await fillInName(patient, 'Rosa Marin');
  await look(patient, 'find-me');
  await patient.confirm('Let doctors find me');
  await patient.sees('Doctors can find you by your name');
  await patient.to('Emergency');
  await openThreeWays(await atWork(doctor), patient);
  await patient.unfold('See what happened');
  for (const text of ['by the emergency card', 'by the left index finger', 'searched for you']) await patient.sees(text);
  await look(patient, 'afterwards');
  assert.deepEqual(wrong, []);
}

await runAndReset(net, async () => {
  await net.settle();
  const film = showToCameras('nothing yet');
  const [phone, browser] = [await openPhone(net, { film, permissions: ['camera'] }), await openBrowser({ film })];
  try {
    await story(phone, browser);
  } catch (error) {
    for (const page of [phone, ...browser.contexts()].flatMap((one) => one.pages())) console.error(await page.innerText('body'));
    throw error;
  } finally {
    await Promise.all([phone.close(), browser.close()]);
    net.proxy.closeAllConnections();
  }
});
