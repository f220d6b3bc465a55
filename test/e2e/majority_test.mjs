// A child comes of age, and gets the records at the front desk. The authority still enrols here, so the tokens for new keys are its own.
//   node majority_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { look } from './pages/both_languages.mjs';
import { Person } from './pages/person.mjs';
import { runWithPhones, seesRecords } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets({ ...forTest('majority'), keepsAuthority: true });
const statusOf = async (tab) => (await tab.lastCall('status')).report;
const confidentiality = 'http://terminology.hl7.org/CodeSystem/v3-Confidentiality';
const born = `${new Date().getFullYear() - 17}-01-01`;

// The hospital's own system knows the child by one number, whatever their card.
function writeDiagnosis(card, text, meta) {
  const identifier = [{ type: { coding: [{ code: 'MR' }] }, system: 'http://h1.example/mrn', value: '4711' }];
  const resources = [
    { resourceType: 'Patient', id: 'kim', identifier, name: [{ text: 'Kim Lee' }], birthDate: born },
    { resourceType: 'Condition', id: text, meta, subject: { reference: 'Patient/kim' }, code: { text } },
  ];
  return net.write(
    card,
    `${text}.json`,
    JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry: resources.map((resource) => ({ resource })) }),
  );
}

async function represent(tab, ...more) {
  const { identity } = await statusOf(tab);
  await net.of('h1', 'hospital', 'represent', '--patient', identity, '--representative', 'Ann Lee', '--relationship', 'parent', ...more);
  await tab.reopen();
}

async function finishSigningOut(tab) {
  await tab.page.getByText('Your other devices are signed out').first().waitFor();
  await tab.press('Continue');
  return tab.writeCodeDown();
}

async function inviteAgain(clerk) {
  await clerk.sees('Patients to see in person');
  await look(clerk, 'unconfirmed-today');
  await clerk.page.getByRole('link', { name: /Kim Lee.*Has come of age/ }).click();
  await clerk.sees('See this patient in person');
  await look(clerk, 'unconfirmed-patient');
  await clerk.follow('Invite again');
  await clerk.fill('How did you check', 'passport shown');
  await clerk.field('Kim Lee is here in person').check();
  await clerk.field("The code is for the patient's own phone").check();
  await look(clerk, 'unconfirmed-form');
  return (await clerk.reportOf('invite', () => clerk.press('Make the invitation'))).link;
}

await runWithPhones(net, async (newPhone, wrong) => {
  const { link } = await net.of('h1', 'hospital', 'invite', '--role', 'patient', '--known-as', 'Kim Lee', '--born', born);
  const parent = await Tab.enrol(net, await newPhone(), wrong, link);
  await net.write(parent.card, 'Vaccination.txt', 'Tetanus.');
  await writeDiagnosis(parent.card, 'Asthma');
  await represent(parent);
  await writeDiagnosis(parent.card, 'Chlamydia', { security: [{ system: confidentiality, code: 'R' }] });

  await net.daemon('authority').stop();
  await parent.account('devices');
  await parent.press('Sign out all other devices');
  await parent.confirm('Sign them out now');
  await parent.unlock();
  await parent.sees('Your other devices are not signed out yet');
  await parent.look();
  await net.startAuthority();
  await finishSigningOut(parent);
  await until('the parent still acts for the child', async () => (await statusOf(parent)).representative?.name === 'Ann Lee');
  console.log('ok      new keys wait for the authority, and do not end a representation');

  await represent(parent, '--majority', '16');
  await parent.to('Home');
  await parent.sees('Only the patient sees who has read the records');
  await parent.sees('the front desk of each of their hospitals');
  await look(parent, 'former-parent');

  const browser = await openBrowser();
  const invited = await inviteAgain(await Person.open(browser, net.linkOf('h1'), wrong, { width: 1000 })).finally(() => browser.close());
  const child = await Tab.enrol(net, await newPhone(), wrong, invited);
  await seesRecords(child, 'Before you read on');
  await child.press('Show my records');
  for (const text of ['Vaccination', 'Asthma', 'Chlamydia']) await child.sees(text);
  await until('the child has their name', async () => (await statusOf(child)).name === 'Kim Lee');
  assert.equal((await statusOf(child)).representative, null);
  assert.deepEqual((await net.of('h1', 'hospital', 'patients', '--unconfirmed')).patients, []);
  await parent.sees('This device was signed out');
  console.log('ok      the front desk gives the child all records, and the parent is signed out');

  const fromCode = ['--code-file', net.file('code', child.code), '--at', net.network.hospitals.h1.records];
  assert.deepEqual((await net.of('new', 'patient', 'replace-keys', '--old', net.path('old'), ...fromCode)).hospitals, ['h1']);
  assert.match(JSON.stringify(await net.of('new', 'patient', 'records')), /Vaccination/);
  console.log('ok      the command needs no invitation either');
});
