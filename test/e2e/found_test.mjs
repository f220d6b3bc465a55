// Tests `hospital found` without root: mistakes, interruptions, and lost disks in a network of one and of two.
//   node found_test.mjs BUILD
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Daemon, run } from '../../tools/devnet/process.mjs';
import { forTest } from '../../tools/devnet/world.mjs';

const { dir, build, port } = forTest('found');
const program = join(build, 'caduceus');
process.chdir(dir);
process.umask(0o077);
writeFileSync('passphrase', 'a long passphrase');
mkdirSync('backups');

const nodes = { h1: new Daemon('h1', join(dir, 'h1')), h2: new Daemon('h2', join(dir, 'h2')) };
const words = (who, line, ...more) => [
  ...line.split(' '),
  ...more,
  '--dir',
  who,
  '--passphrase-file',
  'passphrase',
  '--json',
  '--lang',
  'en',
];
const attempt = (...command) => run(program, words(...command));
async function as(...command) {
  const { status, err, json } = await attempt(...command);
  assert.equal(status, 0, `${command}: ${err}`);
  return json;
}
async function refused(reason, ...command) {
  const { status, err } = await attempt(...command);
  assert.match(err, reason);
  assert.equal(status, 1);
}
const start = (name, ...more) => nodes[name].start(program, words(name, `hospital serve --config ${name}.conf`, ...more));
const status = () => as('h1', 'hospital status');
const warnings = async () => (await status()).warnings.join('\n');
const found = `hospital found --devnet --name h1 --host 127.0.0.1 --port ${port + 1} --backup backups/h1`;
const restore = 'hospital restore --from backups/h1 --old-machine-is-off';
const invite = (name) => as('h1', `hospital invite --role patient --out ${name}.invitation`);

async function checksBeforeWriting() {
  await refused(/cannot name a hospital/, 'h1', found.replace('--name h1', '--name H/1'));
  await refused(/--host takes/, 'h1', found.replace('127.0.0.1', '127.0.0.1:80'));
  await refused(/also give --backup/, 'h1', found.replace(' --backup backups/h1', ''));
  await refused(/no folder/, 'h1', found.replace('backups/h1', 'unmounted/h1'));
  await refused(/data directory/, 'h1', found.replace('backups/h1', 'h1/backup'));
  await refused(/missing\.pem/, 'h1', `${found} --certificate missing.pem`);
  const other = createServer().listen(port + 5, '127.0.0.1');
  await once(other, 'listening');
  await refused(/cannot listen/, 'h1', found).finally(() => other.close());
  assert.deepEqual(readdirSync('.', { recursive: true }).sort(), ['backups', 'passphrase']);
}

async function resumesAtEveryStep() {
  let printed = '';
  for (const file of ['founder/master.keystore', 'pending.keystore', 'member', 'genesis', 'sup/newest_batch', 'hospital.json']) {
    const child = spawn(program, words('h1', found), { stdio: ['ignore', 'pipe', 'inherit'] });
    const closed = once(child, 'close');
    child.stdout.on('data', (data) => {
      printed += data;
    });
    while (child.exitCode === null && child.signalCode === null && !existsSync(join('h1', file))) await sleep(1);
    child.kill('SIGKILL');
    await closed;
  }
  const made = await as('h1', found);
  writeFileSync('paper', made.key ?? [...printed.matchAll(/"key":"(.*?)"/g)].at(-1)[1]);
  assert.equal(made.limits.length, 3);
  await start('h1');
  const kept = () => ['h1.conf', 'h1/genesis', 'h1/backup-authority', 'h1/clerks/operator/keystore'].map((file) => readFileSync(file));
  const before = kept();
  assert.equal((await as('h1', found.replace('backups/h1', 'backups/other'))).key, undefined);
  assert.deepEqual(kept(), before, 'a repeated command replaces nothing');
  await as('h1', 'hospital backup --out backups/h1');
  return made.network;
}

async function saysItsLimits() {
  await invite('ann');
  await as('ann', 'patient start ann.invitation');
  assert.match(await warnings(), /Emergency cards.*\n.*master secrets.*\n.*only member/);
  assert.equal((await as('ann', 'patient status')).small_network, true);
  // No browser subscribes here, so the node contacts no push service.
  assert.match((await as('ann', 'patient notifications')).push_key, /^04/);
  await refused(/at least four hospitals/, 'ann', 'patient emergency card');
  await refused(/needs four members/, 'h1', 'hospital hand-over');
  await as('h1', `hospital cancel-invitation --identity ${(await invite('eve')).identity}`);
  await refused(/token_expired/, 'eve', 'patient start eve.invitation');
  await as('h1', 'hospital invite --role doctor --name dr-kay.h1 --out kay.invitation');
  await as('h1', 'hospital cancel-invitation --identity doctor:dr-kay.h1');
  await refused(/invitation_cancelled/, 'kay', 'enrol --token kay.invitation');
}

async function loseDisk(...options) {
  await nodes.h1.stop({ signal: 'SIGKILL' });
  rmSync('h1', { recursive: true });
  await refused(/hospital restore/, 'h1', found);
  return as('h1', restore, ...options);
}

async function expectAnchored(count) {
  await as('lee', `doctor allergy --patient ann/card --substance Substance${count}`);
  await eventually('the records are final', async () => (await status()).unpublished === 0);
  await as('ann', 'patient sync');
  const { records } = await as('ann', 'patient records --verify');
  // The front desk's notices never go to MED.
  assert.deepEqual(
    records.filter((one) => !one.title.startsWith('A change to your account')).map((one) => one.state),
    Array(count).fill('anchored'),
  );
}

async function revivesWithoutFork() {
  await as('h1', 'hospital invite --role doctor --name dr-lee.h1 --out lee.invitation');
  await as('lee', 'doctor start lee.invitation');
  await expectAnchored(1);
  await invite('bob');
  for (let loss = 0; loss < 3; ++loss) {
    const { sup } = await status();
    const block = async () => (await as('h1', `sup block --height ${sup}`)).block;
    const seen = await block();
    assert.ok(seen);
    if (loss === 1) assert.ok((await as('h1', 'hospital rotate')).done);
    const restored = await loseDisk();
    assert.ok(restored.chains && restored.complete, JSON.stringify(restored));
    assert.doesNotMatch(restored.warnings.join(), /earlier state/);
    await start('h1');
    await eventually('SUP goes on', async () => (await status()).sup > sup + 1, { patience: 20_000 });
    assert.equal(await block(), seen);
  }
  assert.match(await warnings(), /restore-shares/);
  await nodes.h1.stop();
  const verified = await run(program, ['chain', 'verify', '--dir', 'h1']);
  assert.equal(verified.status, 0, verified.err);
  writeFileSync('wrong', '01'.repeat(32));
  await refused(/not the offline key/, 'h1', 'hospital restore-shares --key-file wrong');
  await as('h1', 'hospital restore-shares --key-file paper');
  await start('h1');
  await as('bob', 'patient start bob.invitation');
  await refused(/used/, 'second-ann', 'patient start ann.invitation');
  await expectAnchored(2);
}

/** Returns the HTTP status with which a health link's host answers. */
async function openLink({ url, passcode }) {
  const manifest = JSON.parse(Buffer.from(url.split('shlink:/')[1], 'base64url').toString()).url;
  return (await fetch(manifest, { method: 'POST', body: JSON.stringify({ recipient: 'Dr Sol', passcode }) })).status;
}

async function revivesWithoutJournal() {
  await as('lee', 'doctor ask --patient ann/card --hospital h1 --purpose treatment --words please --uses 5');
  await as('ann', 'patient sync');
  await as('lee', 'doctor sync');
  await as('ann', 'patient requests');
  await as('ann', 'patient grant 1 --records 1.1');
  await as('lee', 'doctor sync');
  const [{ grant }] = (await as('lee', 'doctor grants')).grants;
  const link = await as('ann', 'patient health-link create');
  await as('h1', 'hospital backup --out backups/h1');
  await as('ann', `patient health-link revoke ${link.link}`);
  assert.match((await attempt('ann', `patient revoke --grant ${grant}`)).err, /sharing can resume/);
  await as('ann', 'patient close-account --yes');
  assert.match((await loseDisk('--journal', 'none')).warnings.join(), /chains go back/);
  await as('h1', 'hospital restore-shares --key-file paper');
  rmSync('backups/h1/journal', { recursive: true });
  mkdirSync('backups/new-journal');
  writeFileSync('h1.conf', readFileSync('h1.conf', 'utf8').replace('backups/h1/journal', 'backups/new-journal'));
  await start('h1');
  await eventually('the restore has brought the link back', async () => (await openLink(link)) === 200);
  assert.equal((await as('ann', 'patient sync')).standings[0].closure, 'pending');
  await as('ann', 'patient close-account --undo');
  assert.equal(await openLink(link), 404);
  await expectAnchored(3);
  await refused(/revoked/, 'lee', `doctor fetch --grant ${grant} --out fetched`);
  await as('h1', 'hospital backup --out backups/h1');
}

// The backup is of a sole member, and only the journal knows better.
async function abstainsOnceAnotherHasJoined(network) {
  await as('h1', 'hospital invite --role hospital --name h2 --out h2.invitation');
  const applied = await as(
    'h2',
    `hospital join h2.invitation --host 127.0.0.1 --port ${port + 21} --backup backups/h2 --network-id ${network}`,
  );
  await start('h2');
  await as('h1', `hospital admit --application ${applied.file} --fingerprint`, applied.fingerprint);
  await eventually('h2 votes', async () => (await as('h2', 'hospital members')).votes);
  await refused(/only the founding hospital/, 'h2', 'hospital invite --role hospital --name h3 --out h3.invitation');
  await invite('cy');
  await as('cy', 'patient start cy.invitation');
  assert.equal((await as('rehearsal', `${restore} --journal none --members-from h2`)).chains, false);
  assert.equal((await loseDisk()).chains, false);
  await start('h1');
  assert.ok((await status()).votes_again > 0);
  assert.equal((await as('h1', 'hospital resume --survivor h2')).resumed, true);
}

async function revivesAfterAllDisksAreLost() {
  await as('h2', 'hospital backup --out backups/h2');
  await as('h1', 'hospital backup --out backups/h1');
  const { sup } = await status();
  await nodes.h2.stop({ signal: 'SIGKILL' });
  rmSync('h2', { recursive: true });
  assert.equal((await loseDisk('--all-hospitals-lost')).chains, true);
  await as('h2', restore.replace('h1', 'h2'));
  await Promise.all([start('h1'), start('h2')]);
  assert.equal((await as('h2', 'hospital resume --survivor h1')).resumed, true);
  await eventually('SUP goes on', async () => (await status()).sup > sup + 5, { patience: 30_000 });
}

try {
  await checksBeforeWriting();
  const network = await resumesAtEveryStep();
  for (const part of [
    saysItsLimits,
    revivesWithoutFork,
    revivesWithoutJournal,
    abstainsOnceAnotherHasJoined,
    revivesAfterAllDisksAreLost,
  ]) {
    console.log(part.name);
    await part(network);
  }
} catch (error) {
  for (const node of Object.values(nodes)) console.error(node.errors.slice(-2500));
  throw error;
} finally {
  for (const node of Object.values(nodes)) await node.stop();
  rmSync(dir, { recursive: true, force: true });
}
