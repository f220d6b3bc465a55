// Hospitals publish names, by command and in the admin console; everybody learns and keeps them; and pages show them.
//   node names_test.mjs BUILD
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fetch, share } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest, profiles, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { addByDeskCode } from './pages/desk_code.mjs';
import { jargonOn } from './pages/jargon.mjs';
import { markup, Person } from './pages/person.mjs';
import { desk, patient, Town } from './pages/town.mjs';

const net = new Town(forTest('names'));
const at = (hospital, ...command) => net.of(hospital, 'hospital', ...command);
const directory = (...more) => net.of('pat-b', 'patient', 'directory', ...more);
const listed = async (name, ...more) => (await directory(...more)).doctors.filter((one) => one.doctor === `doctor:${name}#1`);

async function byCommand() {
  await assert.rejects(at('h2', 'profile', '--name', ' '), /give a name/);
  await assert.rejects(at('h2', 'profile', '--name-zh', '院'.repeat(43)), /--name-zh takes 0 to 128 bytes/);
  await assert.rejects(at('h2', 'profile', '--name', 'A', '--telephone', 'ask'), /telephone number/);
  await assert.rejects(at('h2', 'name-doctor', '--doctor', 'dr-lee.h1', '--full-name', 'A'), /no licence/);
  await assert.rejects(at('h2', 'invite', '--role', 'patient', '--full-name', 'A'), /only a doctor/);

  // Two hospitals invite the same identity, and the doctor accepts the second invitation.
  await at('h1', 'invite', '--role', 'doctor', '--name', 'dr-new', '--full-name', 'Dr Other');
  const { invitation } = await at(
    'h2',
    'invite',
    '--role',
    'doctor',
    '--name',
    'dr-new',
    '--full-name',
    'Dr\nNew',
    '--speciality-zh',
    '儿科',
  );
  await eventually('neither claim counts', async () => (await listed('dr-new')).length === 0);
  await net.of('dr-new', 'doctor', 'start', invitation);
  await eventually('the employer is known', async () => (await listed('dr-new')).length > 0);
  assert.deepEqual(
    (await listed('dr-new')).map((one) => [one.hospital, one.name.en, one.speciality.zh]),
    [['hospital:h2#1', 'Dr New', '儿科']],
  );

  await net.of('dr-new', 'doctor', 'sync');
  const { doctors, version } = await net.of('dr-new', 'doctor', 'directory', '--offline');
  assert.equal(doctors.length, 5);
  assert.deepEqual((await net.of('dr-new', 'doctor', 'directory', '--offline', '--known', version)).doctors, []);
}

async function onPages(browser) {
  const wrong = [];
  await fetch(net, await share(net, { patient, hospital: 'h1', records: ['1.1'] }));
  await net.startPages(patient);
  const reader = await Person.open(browser, net.linkOf(patient), wrong);
  await reader.sees('Dr Samuel Okafor of Harbour Medical Centre read 1 record');

  const clerk = await Person.open(browser, net.linkOf(desk), wrong, { width: 1280 });
  await clerk.go('doctors');
  await clerk.sees('Emergency medicine');
  for (const [button, field, text] of [
    ['Edit name and speciality', 'Full name in English', markup],
    ['Edit name and contact', 'Name in English', 'Quay Hospital'],
  ]) {
    await clerk.type(clerk.button(button), 'Enter');
    await clerk.fill(field, text);
    await clerk.look();
    await clerk.confirm('Publish');
    await clerk.page.getByRole('dialog').waitFor({ state: 'detached' });
    await clerk.sees(text);
  }
  await reader.sees(`${markup} (account: Okafor) of Quay Hospital read 1 record`);
  await reader.look();

  await reader.go('account', 'hospitals');
  await addByDeskCode(net, reader, 'h3');
  await reader.sees(profiles.h3.name);
  await reader.sees(profiles.h3.address);
  await reader.look();

  // The hospital that was just added would not do: until its records have loaded, the page reports that instead.
  await net.daemon(desk).stop();
  await reader.go('accesses');
  await reader.page.reload();
  await reader.sees('Quay Hospital cannot be reached');
  await reader.look();
  await net.start(desk);
  await net.waitForSup(Date.now());
  await reader.press('中文');
  await reader.sees(profiles['dr-okafor']['full-name-zh']);
  assert.deepEqual(wrong, []);

  const sample = '<p>h1</p><p>Patient f0d19503</p><p>in /srv/keys</p><p>run caduceus try</p>';
  const blank = await browser.newPage();
  await blank.setContent(`${sample}<details open><summary>SUP</summary>${sample}</details>`);
  assert.equal((await jargonOn(blank)).length, 5, 'the rule finds each kind, and nothing inside a fold');
}

async function whileOneHangs() {
  const { pid } = net.daemon('h3');
  process.kill(pid, 'SIGSTOP');
  try {
    await at('h2', 'name-doctor', '--doctor', 'dr-new', '--full-name', 'Dr Newer');
    await eventually('the new name is known', async () => (await listed('dr-new'))[0].name.en === 'Dr Newer');
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

async function whenOthersAreGone() {
  await at('h2', 'revoke', '--doctor', 'dr-chen.h2');
  await eventually('the dismissal is known', async () => (await listed('dr-chen.h2'))[0].licensed_until === 0);
  await net.daemon('h2').stop();
  const file = net.path('pat-b', 'directories');
  writeFileSync(file, readFileSync(file).subarray(0, 100));
  assert.equal((await listed('dr-chen.h2'))[0].name.en, profiles['dr-chen']['full-name']);
  await net.down();
  const { hospitals, doctors } = await net.of(patient, 'patient', 'directory', '--offline');
  const names = doctors.map((one) => one.name.en);
  assert.ok(names.includes(markup) && !names.includes('Dr Newer'), 'a wallet keeps only its own doctors');
  assert.ok(!existsSync(net.path(patient, 'directories')), 'a sync fetches no whole directory');
  assert.equal(hospitals.find((one) => one.hospital === 'hospital:h2#1').telephone, profiles.h2.telephone);
}

await runAndReset(net, async () => {
  await net.settle();
  await byCommand();
  const browser = await openBrowser();
  await onPages(browser).finally(() => browser.close());
  await whileOneHangs();
  await whenOthersAreGone();
});
