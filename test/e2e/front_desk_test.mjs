// A clerk's console and a parent's phone in Chromium: codes for a child, another hospital and a lost phone, and the end of a
// representation. Each screen is checked in both languages.
//   node front_desk_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { look } from './pages/both_languages.mjs';
import { addByDeskCode } from './pages/desk_code.mjs';
import { Person } from './pages/person.mjs';
import { doctor } from './pages/town.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('front_desk'));
const wrong = [];
const browsers = [];
const birth = new Date(Date.now() + 30 * 86_400_000);
birth.setUTCFullYear(birth.getUTCFullYear() - 18);
const born = birth.toISOString().slice(0, 10);
const codeOf = async (hospital, name) =>
  (await net.of(hospital, 'hospital', 'invite', '--role', 'patient', '--known-as', name, '--born', born)).invitation;

async function handOverCode(clerk, profile) {
  const { link } = await clerk.reportOf('invite', () => clerk.press('Make the invitation'));
  await clerk.page.getByRole('img', { name: 'QR code of the invitation for Tom Lee', exact: true }).waitFor();
  browsers.push(await openPhone(net, { profile: net.path(profile) }));
  return Tab.enrol(net, browsers.at(-1), wrong, link);
}

async function inviteChild(clerk) {
  await clerk.follow('Invite a patient');
  await clerk.fill("Patient's name", 'Tom Lee');
  await clerk.fill('Born', born);
  await clerk.field('A parent or someone else').check();
  await clerk.fill("Representative's name", 'Mary Lee');
  await look(clerk, 'desk-form');
  const phone = await handOverCode(clerk, 'mary');
  await look(clerk, 'desk-code');
  await phone.sees('You are acting for Tom Lee');
  await phone.sees('On that day your access and all sharing end');
  await look(phone, 'acting');
  return phone;
}

async function addHospitals(phone) {
  await phone.account('hospitals');
  await addByDeskCode(net, phone, 'h4');
  await look(phone, 'hospitals');
  const paste = (code) => phone.fill('Code or link', code).then(() => phone.press('Continue'));
  await paste('half a code');
  await phone.sees('it is incomplete');
  await phone.confirm('Cancel');
  await paste(await codeOf('h2', 'Tom Lee'));
  await phone.confirm('Use the code');
  await phone.confirm('Done');
  await phone.page.waitForFunction(() => document.querySelectorAll('.linked-hospital').length === 3);
  const { patients } = await net.of('h2', 'hospital', 'patients');
  assert.deepEqual(
    patients.map((one) => [one.known_as, one.representative.name]),
    [['Tom Lee', 'Mary Lee']],
  );

  await phone.page.goto(`${net.origin}/wallet/#${await codeOf('h3', 'Tim Lee')}`);
  await phone.button('Tom Lee', phone.page.locator('main')).click();
  await phone.sees('This code seems to be for someone else');
  assert.equal(await phone.button('Use the code').count(), 0);
  await phone.button('Add as another person').waitFor();
  await look(phone, 'mismatch');
  await phone.press('Cancel');
}

// Runs in the doctor's page. Tries to get the grant before a round does, so that its giver becomes known only later.
async function collectGrant(known) {
  const headers = { 'Content-Type': 'application/json' };
  const call = (name, input) => fetch(`/api/v1/doctor/${name}`, { method: 'POST', headers, body: JSON.stringify(input) });
  for (let tries = 0; tries < 300; ++tries) {
    await call('refresh', { known, page: true });
    if ((await (await call('grants', { offline: true })).json()).report.grants.length > 0) return;
  }
}

async function grant(phone, physician) {
  await net.write(phone.card, 'Asthma plan.txt', 'Two puffs.\n');
  await net.ask(phone.card, 'treatment');
  await phone.to('Home');
  const patient = (await phone.lastCall('status')).report.identity;
  await physician.go('patients', patient, 'access');
  await phone.answer('Asthma plan');
  await physician.page.evaluate(collectGrant, patient);
  await phone.to('Sharing');
  await phone.sees('Given by Mary Lee, parent');
  await physician.sees('Given by Mary Lee, parent');
}

async function endRepresentation(clerk, phone) {
  await clerk.follow('Patients');
  await clerk.follow('Tom Lee');
  await clerk.press('Change or extend');
  await clerk.field('Relationship to the patient').selectOption('guardian');
  await clerk.confirm('Save');
  await clerk.sees('Managed by Mary Lee, guardian, until');
  await clerk.press('End representation');
  await look(clerk, 'desk-end');
  await clerk.confirm('End representation');
  await clerk.sees('Nobody can give consent now');
  await clerk.button('Withdraw the entry').waitFor();
  await phone.to('Home');
  await phone.sees('You no longer act for Tom Lee');
  await look(phone, 'ended');
}

async function moveToChild(clerk) {
  await clerk.go('patients', 'invite');
  await clerk.fill("Patient's name", 'lee');
  await clerk.follow('Tom Lee');
  await clerk.fill('How did you check', 'passport shown');
  await clerk.field('Tom Lee is here in person').check();
  await clerk.field("The code is for the patient's own phone").check();
  await look(clerk, 'desk-again');
  const phone = await handOverCode(clerk, 'tom');
  await phone.sees('Asthma plan');
  assert.equal((await phone.lastCall('status')).report.representative, null);
  await clerk.go('patients');
  await clerk.page.reload();
  await clerk.link('Tom Lee').click(); // fails if there are two
  await clerk.sees('Nobody is recorded as acting for this patient');
}

await runAndReset(net, async () => {
  try {
    await net.settle();
    browsers.push(await openBrowser());
    const [clerk, physician] = await Promise.all(
      ['h1', doctor].map((name) => Person.open(browsers[0], net.linkOf(name), wrong, { width: 1000 })),
    );
    const phone = await inviteChild(clerk);
    await addHospitals(phone);
    await grant(phone, physician);
    await endRepresentation(clerk, phone);
    await moveToChild(clerk);
    assert.deepEqual(wrong, []);
  } finally {
    await Promise.all(browsers.map((one) => one.close()));
  }
  await net.down();
});
