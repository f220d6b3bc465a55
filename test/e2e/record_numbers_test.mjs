// A medical record number is bound by the desk's code or later, follows new keys and merges, and guards a doctor's writing.
//   node record_numbers_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { Person } from './pages/person.mjs';
import { Town } from './pages/town.mjs';

class WithPortal extends Town {
  start(name, more) {
    if (name !== 'h1') return super.start(name, more);
    const ports = ['--pages', `127.0.0.1:${this.port + 48}`, '--mllp', String(this.port + 49)];
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), ...ports, '--json', ...this.words], more);
  }
}

const net = new WithPortal(forTest('record_numbers'));
const desk = (...args) => net.of('h1', 'hospital', ...args);
const app = (folder, ...args) => net.of(folder, 'patient', ...args);
const invite = async (...args) => (await desk('invite', '--role', 'patient', ...args)).invitation;
const inviteNew = (name, number, ...more) => invite('--known-as', name, '--born', '1980-03-02', '--number', number, ...more);
const whose = async (number) => (await desk('numbers', '--number', number)).patients.find((one) => one.joined)?.patient;

async function approvePending() {
  for (const { order, state } of (await desk('orders')).orders) if (state === 'pending') await desk('approve', '--order', order);
}

async function declaring() {
  await assert.rejects(inviteNew('Ann Lee', '001'), /hospital identifiers/);
  await assert.rejects(desk('identifiers', '--system', 'urn:a|HOSP', '--system', 'urn:b|HOSP'), /another system/);
  await assert.rejects(desk('identifiers', '--system', 'urn:a|'), /\(none\)/);
  await desk('identifiers', '--system', 'urn:example:mrn | 1.2.3 | HOSP', '--system', 'urn:example:lab');
  await assert.rejects(inviteNew('Ann Lee', 'HOSP|'), /SYSTEM\|VALUE/);
  await assert.rejects(invite('--number', '001'), /--known-as/);
  assert.deepEqual((await desk('invitations')).invitations, []);
}

async function joining() {
  const code = await inviteNew('Ann Lee', '001');
  assert.equal(await whose('001'), undefined);
  const { identity } = await app('ann', 'start', code);
  assert.equal(await whose('urn:oid:1.2.3|001'), identity);
  await assert.rejects(inviteNew('Tom Roe', 'HOSP|001'), /belongs to Ann Lee/);

  const tom = await app('tom', 'start', (await net.of('h2', 'hospital', 'invite', '--role', 'patient')).invitation);
  await app('tom', 'use-code', await inviteNew('Tom Roe', 'HOSP|002'), '--yes');
  assert.equal(await whose('002'), tom.identity);
  return identity;
}

async function writing(patient) {
  const write = (system, value) => {
    const resource = { resourceType: 'Condition', code: { text: `Asthma ${value}` }, subject: { identifier: { system, value } } };
    return net.of('dr-lee', 'doctor', 'write', '--patient', net.path('ann', 'card'), net.file('condition.json', JSON.stringify(resource)));
  };
  await assert.rejects(write('urn:oid:1.2.3', '002'), /number/);
  await write('urn:oid:1.2.3', '001');
  await desk('unbind-number', '--patient', patient, '--all');
  await desk('bind-number', '--patient', patient, '--number', '003');
  await assert.rejects(write('urn:example:mrn', '001'), /number/);
  await write('urn:example:mrn', '003');
}

async function newKeys(patient) {
  const code = await invite('--patient', patient, '--reason', 'passport shown', '--number', 'urn:example:lab|L7');
  const { identity } = await app('ann-2', 'start', code);
  assert.deepEqual([await whose('003'), await whose('L7')], [identity, identity]);
  await app('ann-3', 'replace-keys', '--old', net.path('ann-2'));
  await net.daemon('h1').stop();
  await net.start('h1');
  assert.equal(await whose('003'), (await app('ann-3', 'status', '--offline')).identity);
  assert.equal((await desk('numbers')).patients.length, 2);
}

async function oneOfTwoEntries() {
  const { identity } = await app('tom-again', 'start', await inviteNew('Tom Roe', '009', '--yes'));
  await app('tom', 'use-code', await invite('--patient', identity, '--reason', 'registered twice'), '--yes');
  assert.equal(await whose('009'), await whose('002'));
}

async function merge(prior, surviving, event = 'A40') {
  const socket = connect(net.port + 49, '127.0.0.1');
  socket.write(
    `\vMSH|^~\\&|EHR|HOSP|||20260101120000||ADT^${event}|${prior}|P|2.5\rPID|||${surviving}^^^HOSP^MR||Lee^Ann||19800302\rMRG|${prior}^^^HOSP^MR\r\x1c\r`,
  );
  const [answer] = await once(socket, 'data');
  socket.destroy();
  return String(answer);
}

async function atTheConsole(browser) {
  const passphrase = 'four words nobody guesses';
  await net.call('hospital', 'clerk', '--dir', net.path('h1'), '--name', 'kim', '--new-passphrase-file', net.file('words', passphrase));
  const wrong = [];
  const kim = await Person.open(browser, `http://127.0.0.1:${net.port + 48}`, wrong, { width: 1280 });
  const look = async (name) => {
    await kim.look();
    if (process.argv[3]) await kim.page.screenshot({ path: join(process.argv[3], `${name}.png`), fullPage: true });
  };
  await kim.page.locator('input').first().fill('kim');
  await kim.page.locator('input[type=password]').fill(passphrase);
  await kim.page.keyboard.press('Enter');
  await kim.page.locator('nav').waitFor();

  assert.match(await merge('003', '004', 'A47'), /MSA\|AA\|003\|merged/);
  assert.match(await merge('002', '004'), /MSA\|A[ER]/);
  await kim.sees('002 → 004');
  await look('merges');
  await kim.press('Mark as checked');
  await kim.page.getByText('Merges to check').first().waitFor({ state: 'detached' });
  await assert.rejects(desk('dismiss-merge', '--merge', 'none'), /no refused merge/);

  assert.match(await merge('T42', '004'), /MSA\|AA\|T42\|send_again/);
  await kim.sees("Another medical record number was merged into the patient's");
  const [listed, ...others] = (await desk('missing-care')).patients;
  assert.deepEqual([listed.known_as, listed.after_merge, listed.after_emergency, others], ['Ann Lee', true, false, []]);
  const isPartial = async () => {
    await app('ann-3', 'sync');
    return JSON.stringify(await app('ann-3', 'summary')).includes('may be missing, because they were not added');
  };
  assert.equal(await isPartial(), true);
  await look('missing-care');
  await kim.press('Mark as sent again');
  await look('settling');
  await kim.confirm('Confirm');
  await kim.sees('No records have to be sent again.');
  assert.equal(await isPartial(), false);
  const { entries } = await desk('staff-log', '--action', 'settle-care');
  assert.match(JSON.stringify(entries), new RegExp(listed.patient));
  await assert.rejects(desk('settle-care', '--patient', listed.patient), /not on the list/);

  await kim.page.setViewportSize({ width: 360, height: 740 });
  await kim.go('records');
  await kim.fill('Patient', listed.patient.slice('patient:'.length).slice(0, 8));
  await kim.sees('No patient matches.');
  await kim.fill('Patient', '003');
  await kim.button('Ann Lee').waitFor();
  await kim.field('Patient').first().press('Enter');
  await kim.link('Ann Lee', kim.page.getByRole('table')).first().waitFor();
  assert.match(await kim.field('Patient').first().inputValue(), /^Ann Lee/);
  await look('records');
  await kim.go('patients', `patient:${'0'.repeat(20)}#1`);
  await kim.sees('This patient is not in the register');
  assert.equal(await kim.link('Invite again').count(), 0);
  await look('unknown-patient');
  await kim.page.setViewportSize({ width: 1280, height: 740 });

  await kim.go('patients');
  await kim.fill('Find a patient', '003');
  await kim.page.keyboard.press('Enter');
  await kim.sees('merged into another number');
  await kim.press('Add a number');
  await kim.page.getByRole('dialog').getByRole('textbox').fill('005');
  await kim.confirm('Save');
  await kim.page.getByRole('row', { name: /L7/ }).getByRole('button').click();
  await kim.confirm('Remove');
  await kim.page.getByRole('dialog').getByText('Waiting for approval').waitFor();
  await kim.confirm('Close');
  await kim.page.getByRole('dialog').waitFor({ state: 'detached' });
  await look('patient');
  assert.equal(await whose('L7'), await whose('004'));
  await approvePending();
  assert.deepEqual([await whose('005'), await whose('L7')], [await whose('004'), undefined]);

  await kim.go('patients', 'invite');
  await kim.fill("Patient's name", '王小明');
  await kim.fill('Born', '1975-06-01');
  await kim.fill('Medical record number', '006');
  await look('invitation');
  await kim.press('Make the invitation');
  await kim.sees('It works once');
  assert.equal((await desk('numbers', '--number', '006')).patients[0].known_as, '王小明');
  await namingAnEmergencyPatient(kim, look);
  assert.deepEqual(wrong, []);
}

async function expectAdviceInTheApp(clerk, wallet) {
  const serve = ['patient', 'serve', '--dir', net.path(wallet), '--port', String(net.port + 44), '--json'];
  await net.daemon(wallet).start(net.program, [...serve, ...net.words]);
  try {
    const owner = await clerk.another(net.linkOf(wallet));
    await owner.sees(/Test results and letters from .+ cannot reach you yet/);
    await owner.follow('Scan the code');
    await owner.sees('Your hospitals');
    await owner.sees('Ask its front desk for a code with your medical record number.');
    await owner.page.close();
  } finally {
    await net.daemon(wallet).stop();
  }
}

/** The patient adds the hospital in the app after an emergency there, so it has neither their name nor a record. */
async function namingAnEmergencyPatient(kim, look) {
  const { identity } = await app('eve', 'start', (await net.of('h2', 'hospital', 'invite', '--role', 'patient')).invitation);
  await app('eve', 'emergency', 'card', '--out', net.path('eve.card'));
  await eventually('the card is active', async () => !(await app('eve', 'sync')).locks_pending, { patience: 60_000 });
  await net.of('dr-lee', 'doctor', 'emergency', 'open', '--card', net.path('eve.card'), '--reason', 'unconscious', ...net.withPin);
  await app('eve', 'visit', '--hospital', 'h1');
  await expectAdviceInTheApp(kim, 'eve');

  await kim.go('today');
  await kim.sees('Ask your privacy officer which doctor used emergency access');
  await kim.sees('No medical record number.');
  assert.equal(await kim.button('Mark as sent again').count(), 0);
  await kim.page.getByRole('table', { name: 'Records to send again' }).getByRole('link').click();
  await kim.press('Edit name and date of birth');
  await kim.fill("Patient's name", 'Eve Holm');
  await kim.fill('Born', '1990-04-05');
  await kim.confirm('Save');
  await kim.page.getByRole('dialog').getByText('Waiting for approval').waitFor();
  await kim.confirm('Close');
  await approvePending();
  await kim.press('Add a number');
  await kim.page.getByRole('dialog').getByRole('textbox').fill('007');
  await kim.confirm('Save');
  await look('named');
  await eventually('the number finds the patient', async () => (await whose('007')) === identity);
  assert.equal((await desk('missing-care')).patients[0].known_as, 'Eve Holm');
}

await runAndReset(net, async () => {
  await net.up();
  await declaring();
  const patient = await joining();
  await writing(patient);
  await newKeys(patient);
  await oneOfTwoEntries();
  const browser = await openBrowser();
  await atTheConsole(browser).finally(() => browser.close());
  await net.down();
});
