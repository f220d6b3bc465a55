// What happens to a hospital in the field: the disk is full, the clock goes back an hour. Between real processes.
//   node faults_test.mjs BUILD
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest } from '../../tools/devnet/world.mjs';
import { clockAhead } from './clock.mjs';
import { exchangeOn, framed, order, oru, pid, result } from './feeds/hl7v2.mjs';
import { linkPatient } from './feeds/patients.mjs';

const net = new Devnet(forTest('faults'));
const bundle = join(dirname(fileURLToPath(import.meta.url)), '../../tools/node_modules/cql-exec-fhir/test/fixtures/r4/Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json');
const faketime = '/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1';

const acknowledged = new Set();  // records, by their htxm, that a doctor was told are kept
const write = async (number) => {
  const end = await net.attemptOf('dr-chen', 'doctor', 'write', '--patient', net.path('pat-a', 'card'), '--emr', net.path('emr'), '--only', String(number), '--again');
  if (end.status === 0) for (const { htxm } of end.json.records) acknowledged.add(htxm);
  return end;
};
const wallet = async () => {
  await net.of('pat-a', 'patient', 'sync');
  return (await net.of('pat-a', 'patient', 'records', '--verify')).records;
};
const anchored = () => until(`the ${acknowledged.size} records that were acknowledged are anchored`, async () => {
  const there = new Set((await wallet()).filter(({ state }) => state === 'anchored').map(({ htxm }) => htxm));
  return [...acknowledged].every((htxm) => there.has(htxm));
});
const shareOne = async () => verified(await fetch(net, await share(net, { patient: 'pat-a', hospital: 'h2', records: ['1.1'] })), 1);

async function step(what, work) {
  const began = Date.now();
  await work();
  console.log(`${what}: ${((Date.now() - began) / 1000).toFixed(1)} s`);
}

// Whoever sees only the exit code is not to believe that all was tried.
function skip(what) {
  console.log(`SKIPPED: ${what}`);
  process.exitCode = 77;
}

const ports = { metrics: net.port + 44, mllp: net.port + 45, fhir: net.port + 46 };

// Below 1 GiB the node goes on running, and tells every sender why it stores nothing.
async function namesTheDisk(disk, plenty) {
  const system = 'http://h2.example/mrn';
  await net.of('h2', 'hospital', 'identifiers', '--system', `${system}|H2`);
  await linkPatient(net, 'h2', { wallet: 'pat-b', name: 'Nora Vik', born: '1961-05-14', number: '7007' });
  const { token } = await net.of('h2', 'hospital', 'token', 'make', '--name', 'ehr');
  const readiness = (state) => until(`h2 says ${state}`, async () =>
    (await (await globalThis.fetch(`http://127.0.0.1:${ports.metrics}/readyz`)).text()) === `${state}\n`);
  const urea = oru([pid(7007), order('Urea'), result('Urea', 9)]);
  const sendUrea = (onData = () => {}) => exchangeOn(connect(ports.mllp, '127.0.0.1').on('data', onData), framed(urea));
  const names = (who, text) => expect(text.includes("the hospital's disk is full"), `${who} is told: ${text}`);

  const { blocks, bfree, bsize } = statfsSync(disk);
  execFileSync('mount', ['-o', `remount,size=${(blocks - bfree) * bsize + (800 << 20)}`, disk]);
  await readiness('disk_full');
  let said = '';
  expect((await sendUrea((data) => { said += data; })).length === 0, 'an acknowledgement would keep the sender from repeating it');
  names('the MLLP sender', said);
  const posted = await globalThis.fetch(`http://127.0.0.1:${ports.fhir}/fhir/R4/AllergyIntolerance`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/fhir+json' },
    body: JSON.stringify({ resourceType: 'AllergyIntolerance', code: { text: 'Latex' }, patient: { identifier: { system, value: '7007' } } }),
  });
  expect(posted.status === 503, `the FHIR sender gets status ${posted.status}`);
  names('the FHIR sender', await posted.text());
  mkdirSync(net.path('archive'));
  writeFileSync(net.path('archive', 'urea.hl7'), urea);
  names('the import', (await net.attemptOf('h2', 'hospital', 'import', net.path('archive'))).err);
  names('the doctor', (await write(2)).err);

  execFileSync('mount', ['-o', `remount,${plenty}`, disk]);
  await readiness('ok');
  expect(String(await sendUrea()) === 'AA stored', 'the repeated message is not stored');
}

// h2 on a file system of its own, which becomes as small as what is in it, and 1 MiB that h2 fills up itself.
async function diskFull() {
  const plenty = 'size=4g';  // of which memory is taken for what is there
  const small = net.path('small');
  await net.daemon('h2').stop();
  execFileSync('mkdir', [small]);
  execFileSync('mount', ['-t', 'tmpfs', '-o', plenty, 'tmpfs', small]);
  try {
    cpSync(net.path('h2'), join(small, 'h2'), { recursive: true });
    renameSync(net.path('h2'), net.path('h2.before'));
    execFileSync('ln', ['-s', join(small, 'h2'), net.path('h2')]);
    net.serveOptions.h2 = Object.entries(ports).flatMap(([name, port]) => [`--${name}`, String(port)]);
    await net.start('h2');
    await net.waitForSup(Date.now());
    await namesTheDisk(small, plenty);
    await until('the disk is as small as that', () => {
      const { blocks, bfree, bsize } = statfsSync(small);  // and h2 may need more before mount is there: that is refused
      return spawnSync('mount', ['-o', `remount,size=${(blocks - bfree) * bsize + (1 << 20)}`, small]).status === 0;
    });
    // The doctor hears no, or nothing; never a yes that is not kept.
    let status = 0, err = '';
    for (let i = 0; i < 20 && status === 0; ++i) ({ status, err } = await write(2));
    expect(status !== 0, 'twenty records on a full disk');
    // It says no for as long as its small writes still find room, and halts at the first that does not, saying why.
    await sleep(5000);
    const { pid, errors } = net.daemon('h2');
    if (pid) expect(err.includes('disk_full'), `h2 goes on, and the doctor hears of another reason: ${err}`);
    else expect(/HALTED: .*(No space left|full)/.test(errors), `h2 does not say why it ended: ${errors.split('\n').at(-1)}`);
    expect((await net.attemptOf('h1', 'hospital', 'status')).status === 0, 'h1 ended as well');
    execFileSync('mount', ['-o', `remount,${plenty}`, small]);
    await net.start('h2');  // if it halted
    expect((await write(3)).status === 0, 'h2 takes no records after its disk has room again');
    await anchored();
    expect((await net.of('h2', 'hospital', 'audit')).ok, 'the audit fails');
    await shareOne();
  } finally {
    await net.daemon('h2').stop();
    if (existsSync(join(small, 'h2'))) {
      rmSync(net.path('h2'), { force: true });
      cpSync(join(small, 'h2'), net.path('h2'), { recursive: true });
    }
    execFileSync('umount', [small]);
  }
  await net.start('h2');
}

// Members have had their certificates for two hours: a clock that goes back an hour is not noticed when they connect.
async function enrolTwoHoursAgo() {
  const before = { ...process.env };
  Object.assign(process.env, clockAhead(-7200));
  await net.enrolAll();
  await net.daemon('authority').stop();
  for (const name of Object.keys(clockAhead(0))) delete process.env[name];
  Object.assign(process.env, before);
}

async function restartH2({ publishSeconds, env = {} }) {
  await net.daemon('h2').stop();
  const config = net.path('h2', 'hospital.json');
  writeFileSync(config, JSON.stringify({ ...JSON.parse(readFileSync(config, 'utf8')), publish_seconds: publishSeconds }));
  await net.start('h2', { env });
}

// h2's clock goes back an hour, while a record waits for its bundle: it answers nobody by a wrong time. It signs the bundle under the slot after its
// last one, not under one of an hour ago: MED refuses a slot that was used. When the clock is right, all goes on.
async function clockBack() {
  await restartH2({ publishSeconds: 3600 });
  expect((await write(4)).status === 0, 'no record before the clock goes back');
  await restartH2({ publishSeconds: 1, env: clockAhead(-3600) });
  const grant = await share(net, { patient: 'pat-a', hospital: 'h2', records: ['1.1'] });
  const outcome = await fetch(net, grant);
  console.log(`h2 says: ${outcome.err}`);
  expect(outcome.status !== 0 && outcome.err.includes('(request_time)'), `with a clock of an hour ago: ${outcome.err || outcome.out}`);
  await anchored();
  expect((await net.attemptOf('h1', 'hospital', 'status')).status === 0, 'h1 is troubled by the clock of h2');
  await restartH2({ publishSeconds: 1 });
  verified(await fetch(net, grant), 1);
  expect((await write(5)).status === 0, 'no record after the clock was put right');
  await anchored();
  expect(!net.daemon('h2').errors.includes('MED refuses a bundle'), 'h2 has used a slot twice');
}

try {
  if (existsSync(faketime)) await enrolTwoHoursAgo();
  await net.up();
  await net.call('emr', 'import', bundle, '--out', net.path('emr'));
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h2');
  expect((await write(0)).status === 0, 'no record');
  await anchored();
  await shareOne();
  if (process.getuid() === 0) await step('a disk is full', diskFull);
  else skip('a disk that is full: it takes root to mount a small one');
  if (existsSync(faketime)) await step('a clock goes back an hour', clockBack);
  else skip('a clock that goes back: the package faketime is missing');
  await net.down();
  for (const name of ['h1', 'h2']) await net.of(name, 'chain', 'verify');
} catch (error) {
  for (const name of net.servers) console.error(`${name}: ${net.daemon(name).errors.split('\n').at(-1)}`);
  console.error(`FAILED: ${error.message}`);
  process.exitCode = 1;
}
await net.reset();
