// A parent hands a child's records over at majority. The authority still enrols here, so the tokens for new keys are its own.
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

async function confirmAtTheDesk(child, clerk) {
  await seesRecords(child, 'Asthma', 'Migraine');
  assert.doesNotMatch(await child.page.innerText('main'), /Chlamydia/);
  await child.to('Home');
  await child.sees('Confirm that this account is yours');
  await look(child, 'unconfirmed-home');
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
  const { invitation } = await clerk.reportOf('invite', () => clerk.press('Make the invitation'));
  await child.account('hospitals');
  await child.unfold('Paste it instead');
  await child.fill('Code or link', invitation);
  await child.press('Continue');
  await child.confirm('Use the code');
  await child.confirm('Done');
  await seesRecords(child, 'Before you read on');
  await child.press('Show my records');
  await child.sees('Chlamydia');
  await child.to('Home');
  await until('Home no longer asks', async () => !(await statusOf(child)).unconfirmed_at);
  assert.deepEqual((await net.of('h1', 'hospital', 'patients', '--unconfirmed')).patients, []);
  console.log('ok      Today and Home ask for a visit, which brings the confidential record');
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
  await parent.account('family');
  await parent.press('Show the hand-over code');
  await parent.unlock();
  const handed = await parent.page.locator('dialog code').innerText();
  await parent.look();
  const child = await Tab.open(net, await newPhone(), wrong);
  await child.press('I have a recovery code');
  await child.enterCode(handed);
  await child.press('I am taking over');
  await child.press('Sign them out now');
  const code = await finishSigningOut(child);
  await seesRecords(child, 'Vaccination');
  await until('the child has their name', async () => (await statusOf(child)).name === 'Kim Lee');
  assert.equal((await statusOf(child)).representative, null);
  await writeDiagnosis(await child.showCard(), 'Migraine');
  await parent.sees('This device was signed out');
  console.log('ok      the child has the records, and the parent is signed out');

  const browser = await openBrowser();
  try {
    await confirmAtTheDesk(child, await Person.open(browser, net.linkOf('h1'), wrong, { width: 1000 }));
  } finally {
    await browser.close();
  }

  const fromCode = ['--code-file', net.file('code', code), '--at', net.network.hospitals.h1.records];
  assert.deepEqual((await net.of('new', 'patient', 'replace-keys', '--old', net.path('old'), ...fromCode)).hospitals, ['h1']);
  assert.match(JSON.stringify(await net.of('new', 'patient', 'records')), /Vaccination/);
  console.log('ok      the command needs no invitation either');
});
