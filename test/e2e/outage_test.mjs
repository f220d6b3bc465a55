// No single hospital and no slow link stops an emergency. Prints how long each opening took.
//   node outage_test.mjs BUILD [ROUNDS]    with 1 to 6 rounds only slow links are tried, each round with three more openings a delay
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, patients, runAndReset } from '../../tools/devnet/world.mjs';
import { delayed, networkWith } from './slow_links.mjs';

const net = new Devnet(forTest('outage'));
const scan = net.path('scan');
// h1 is the hospital that fails, so none of its doctors asks.
const doctors = ['dr-chen', 'dr-garcia', 'dr-okafor'];

const newcomers = Array.from({ length: Number(process.argv[3] ?? 0) }, (_, i) => `newcomer-${i}`);

async function prepare(patient) {
  if (newcomers.includes(patient)) {
    const { invitation } = await net.of('h2', 'hospital', 'invite', '--role', 'patient');
    await net.of(patient, 'patient', 'start', invitation);
  }
  for (const [hospital, doctor] of [
    ['h1', 'dr-lee'],
    ['h2', 'dr-chen'],
  ]) {
    await net.of(patient, 'patient', 'visit', '--hospital', hospital);
    writeFileSync(net.path(`${patient}.txt`), `a letter about ${patient} from ${hospital}\n`);
    await net.of(doctor, 'doctor', 'write', '--patient', net.path(patient, 'card'), net.path(`${patient}.txt`));
  }
  await net.of(patient, 'patient', 'biometrics', 'enrol', '--scan', scan, '--holder', 'h1');
}

function isIndexed(patient) {
  return eventually(`the index of ${patient} is complete`, async () => {
    await net.of(patient, 'patient', 'sync');
    const { records } = await net.of(patient, 'patient', 'records', '--verify');
    return records.length === 2 && records.every((one) => one.indexed);
  });
}

/** Opens the index once as each doctor, and prints the times. A hospital may back three openings of one patient a day. */
async function opens(when, patient, hasFirst, by = doctors) {
  const seconds = [];
  let opened;
  for (const doctor of by) {
    const began = performance.now();
    const whose = ['--patient', net.path(patient, 'card'), '--scan', scan];
    opened = await net.of(doctor, 'doctor', 'emergency', 'open', ...whose, '--reason', '1', ...net.withPin);
    seconds.push(((performance.now() - began) / 1000).toFixed(2));
    assert.equal(opened.entries.length, 2, when);
    assert.deepEqual(
      opened.hospitals.map((one) => [one.hospital, one.state]),
      [
        ['h1', hasFirst ? 'answered' : 'no_answer'],
        ['h2', 'answered'],
      ],
      when,
    );
  }
  const search = ['--case', opened.case, '--keyword', 'penicillin', '--out', net.path('none'), ...net.withPin];
  const { status, err } = await net.attemptOf(by.at(-1), 'doctor', 'emergency', 'read', ...search);
  assert.notEqual(status, 0);
  assert.match(err, /no entry has the keyword penicillin\. Only titles and keywords/);
  assert.equal(/Records may be missing\. (h1 has not answered|Only the urgent records of h1 are here)/.test(err), !hasFirst, err);
  console.log(`${when}: ${seconds.join(', ')} s`);
  return opened;
}

const moveDoctors = (where) =>
  Promise.all(doctors.map((doctor) => net.of(doctor, 'doctor', 'init', ...where, '--licence', net.path(`${doctor}.licence`))));

async function survivesSlowLinks() {
  const link = { delay: 0 };
  await moveDoctors(await networkWith(net, 'slow.json', (_, address) => delayed(address, link)));
  for (const [i, delay] of [100, 250, 400].entries()) {
    link.delay = delay;
    for (const patient of newcomers) await Promise.all(doctors.map((doctor) => opens(`${delay} ms`, patient, true, [doctor])));
    await opens(`${delay} ms`, 'pat-a', true, [doctors[i]]);
    const opened = await opens(`${delay} ms`, 'pat-b', true, [doctors[i]]);
    const read = await net.of(
      doctors[i],
      'doctor',
      'emergency',
      'read',
      '--case',
      opened.case,
      '--all',
      '--out',
      net.path(`read-${i}`),
      ...net.withPin,
    );
    assert.deepEqual(
      read.records.map((one) => one.verified),
      [true, true],
    );
  }
  await moveDoctors(net.where);
}

async function survivesTheFirstHospital() {
  await opens('all four', 'pat-a', true);
  const { pid } = net.daemon('h1');
  process.kill(pid, 'SIGSTOP');
  try {
    await sleep(3000); // SUP gives up on it as a leader
    await opens('one hangs', 'pat-b', false);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  await net.daemon('h1').stop();
  await opens('one is off', 'pat-a', false);

  // It dials the others, and finds nobody there.
  const alone = await networkWith(net, 'alone.json', (hospital, address) => (hospital === 'h1' ? address : `127.0.0.1:${net.port + 48}`));
  await net.of('h1', 'hospital', 'init', ...alone);
  await net.start('h1');
  await sleep(10_000);
  await opens('one is behind', 'pat-b', false);
}

await runAndReset(net, async () => {
  await net.up();
  assert.equal((await run(net.lab, ['scan', '--new', '--out', scan])).status, 0);
  for (const patient of [...patients, ...newcomers]) await prepare(patient);
  await Promise.all([...patients, ...newcomers].map(isIndexed));
  await survivesSlowLinks();
  // Six rounds use up the doctors' openings of a day (R21).
  if (newcomers.length === 0) await survivesTheFirstHospital();
  await net.down();
});
