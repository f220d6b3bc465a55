// Backup files pass between computers and phones, and a phone makes the same IPS file as a computer.
//   node phone_files_test.mjs BUILD [BUNDLE]     BUNDLE: another patient's FHIR records
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { patient } from './pages/town.mjs';
import { runWithPhones, seesRecords } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('phone_files'));
const inTree = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const synthea =
  process.argv[3] ??
  inTree('tools/node_modules/cql-exec-fhir/test/fixtures/r4/Johnnie679_Hermiston71_2cd30bd6-3a87-4191-af90-6daa70f58f55.json');
const onComputer = (...args) => net.of(patient, 'patient', ...args);

// Real systems write resources that are readable but not valid R4. The summary has those only as text.
function withFlaws(bundle) {
  const { subject } = bundle.entry.find(({ resource }) => resource.resourceType === 'Condition').resource;
  const flaws = [
    {},
    { colour: 'red' },
    { criticality: 'very' },
    { language: ' en' },
    { reaction: [{ severity: 'mild' }] },
    { note: [{ text: '' }] },
  ];
  const allergyWith = (flaw, i) => ({
    resourceType: 'AllergyIntolerance',
    id: `a${i}`,
    patient: subject,
    code: { text: `Pollen ${i}` },
    ...flaw,
  });
  return { ...bundle, entry: [...bundle.entry, ...flaws.map((flaw, i) => ({ resource: allergyWith(flaw, i) }))] };
}

function comparable(path) {
  const { entry } = JSON.parse(readFileSync(path, 'utf8').replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, 'id'));
  return { sections: entry[0].resource.section, resources: entry.slice(1).map((one) => one.resource) };
}

async function openRestorePage(phone, wrong) {
  const tab = await Tab.open(net, phone, wrong);
  await tab.press('I have a recovery code');
  await tab.press('I have a backup file');
  return tab;
}

async function restore(tab, file, password) {
  await tab.field('The backup file').setInputFiles(file);
  await tab.fill("The file's password", password);
  await tab.page.locator('input[type=password]').last().fill(tab.passphrase);
  await tab.press('Restore');
}

await runWithPhones(net, async (newPhone, wrong) => {
  await onComputer('visit', '--hospital', 'h1');
  const letters = Array.from({ length: 40 }, (_, i) => net.file(`Letter ${i}.txt`, randomBytes(120_000).toString('hex')));
  const bundle = net.file('history.json', JSON.stringify(withFlaws(JSON.parse(readFileSync(synthea, 'utf8')))));
  const { records } = await net.of('dr-lee', 'doctor', 'write', '--patient', net.card, bundle, ...letters);
  await until('the records have arrived', async () => (await onComputer('status')).records === records.length);
  const backup = net.path('computer.backup');
  await onComputer('backup', '--out', backup);
  await net.write(net.card, 'After the backup.txt', 'New.');

  const password = readFileSync(net.path('passphrase'), 'utf8').trim();
  const tab = await openRestorePage(await newPhone(), wrong);
  await restore(tab, bundle, password);
  await tab.sees('or it is damaged');
  await restore(tab, backup, 'not the password');
  await tab.sees('This password does not open the file.');
  await tab.look();
  await restore(tab, net.file('cut.backup', readFileSync(backup).subarray(0, 100_000)), password);
  await tab.sees('or it is damaged');
  await restore(tab, backup, password);
  await tab.press('No, keep my other devices');
  await tab.confirmCode();
  await tab.isOpen();
  await seesRecords(tab, 'After the backup');
  console.log(
    `ok      a computer's backup of ${statSync(backup).size} bytes is restored in ${Math.round((await tab.lastCall('restore')).ms)} ms`,
  );

  await tab.to('Health');
  await tab.follow('Health summary');
  await tab.press('Show the summary');
  const made = comparable((await tab.saves(() => tab.press('Save as a file (IPS)'))).path);
  await onComputer('summary', '--proposed', '--ips', net.path('ips.json'));
  assert.deepEqual(made, comparable(net.path('ips.json')));
  assert.deepEqual(
    JSON.stringify(made.resources)
      .match(/Pollen \d/g)
      .sort(),
    ['Pollen 0', 'Pollen 5'],
    'an empty note is left out',
  );
  assert.equal(new Set(JSON.stringify(made.sections).match(/Pollen \d/g)).size, 6);
  console.log(`ok      the IPS file has the same ${made.resources.length} resources as a computer's`);

  await tab.to('Account');
  await tab.follow('Recovery and backup');
  await tab.press('Make a backup now');
  await tab.unlock();
  for (const field of ['A password for this file', 'The same password again']) await tab.fill(field, password);
  await tab.look();
  const saved = await tab.saves(() => tab.confirm('Save the file'));
  await net.of('laptop', 'patient', 'restore', '--from', saved.path);
  assert.equal((await net.of('laptop', 'patient', 'status', '--offline')).records, records.length + 1);
  await tab.page.context().close();
  console.log("ok      a phone's backup opens on a computer, with the file's own password");

  for (const release of ['799fa5b', '4e68490', '3e897c2', 'cdfc479', '60a13e8']) {
    const stored = (name) =>
      execFileSync('tar', ['-xOf', inTree(`test/compat/${release}/net.tar.zst`), `net/${name}`], { maxBuffer: 1 << 26 });
    const old = await openRestorePage(await newPhone(), wrong);
    await restore(old, net.file(`${release}.backup`, stored('backups/pat-a.backup')), String(stored('passphrase')).trim());
    await old.sees('Was your old phone lost?');
    assert.equal((await old.lastCall('status')).report.records, JSON.parse(stored('backups/pat-a.records.json')).records.length);
    await old.page.context().close();
    console.log(`ok      the backup of release ${release} is restored`);
  }
});
