// A patient loses her computer while a hospital is down, and comes back by the code that she has on paper: the same identity, her grants, and
// her records again. The lost computer is found; later she ends the code.
//   node recovery_test.mjs BUILD
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, doctors, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('recovery'));
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const doctorOf = (hospital) => Object.keys(doctors).find((name) => doctors[name] === hospital);

async function write(hospital, text) {
  writeFileSync(net.path(`${hospital}.txt`), text);
  await net.of(doctorOf(hospital), 'doctor', 'write', '--patient', net.path('pat-a', 'card'), net.path(`${hospital}.txt`));
}
const records = async () => (await patient('records', '--verify')).records;
const recordOf = (hospital) => until(`the record of ${hospital} is there, and anchored`, async () =>
  (await records()).find((one) => one.hospital === hospital && one.state === 'anchored'));

function recover(folder, code, ...at) {
  writeFileSync(net.path('code'), `${code}\n`);
  return net.attempt('patient', 'recover', '--dir', net.path(folder), '--code-file', net.path('code'), ...at, ...net.words);
}

async function main() {
  await net.up();
  const first = await patient('recovery');
  expect(first.has_all && first.places.length === 2 && first.places.includes('h1'), JSON.stringify(first));
  const away = first.places.find((name) => name !== 'h1');
  const stranger = hospitals.find((name) => !first.places.includes(name));  // who has no backup of hers, and knows the others
  for (const hospital of ['h1', away]) {
    await patient('visit', '--hospital', hospital);
    await write(hospital, `written at ${hospital}\n`);
  }
  for (const hospital of ['h1', away]) await recordOf(hospital);
  const grant = await share(net, { patient: 'pat-a', hospital: 'h1', records: ['1.1'], who: doctorOf(stranger) });
  await patient('sync');
  const before = await patient('status');
  expect(before.recoverable && before.warnings.every((one) => !/backup/.test(one)), JSON.stringify(before));
  const { code, qr } = await patient('recovery');
  expect(code === first.code && qr.includes(code) && qr.includes(net.network.hospitals.h1.records), `${code} ${qr}`);

  cpSync(net.path('pat-a'), net.path('found again'), { recursive: true });
  rmSync(net.path('pat-a'), { recursive: true });
  await net.daemon(away).stop();

  const at = ['--at', net.network.hospitals[stranger].records];
  const wrong = await recover('pat-a', code.replace(/^./, (c) => (c === '7' ? '8' : '7')), ...at);
  expect(wrong.status === 1 && /look at group 1/.test(wrong.err), wrong.err);
  const nowhere = await recover('pat-a', code);
  expect(nowhere.status === 1 && /--at/.test(nowhere.err), nowhere.err);
  const others = await recover('pat-a', '000G-40R4-0M30-E209-185G-R38E-1WHQ', ...at);
  expect(others.status === 1 && /none of the hospitals/.test(others.err), others.err);
  const back = await recover('pat-a', code.toLowerCase().replaceAll('-', ' '), ...at);
  expect(back.status === 0 && back.json.identity === before.identity, `${back.err} ${back.out}`);
  const again = await recover('pat-a', code, ...at);
  expect(again.status === 1 && /somebody has enrolled/.test(again.err), again.err);

  await recordOf('h1');
  const { grants } = await patient('grants');
  expect(grants.some((one) => one.grant === grant && one.state === 'in_force'), JSON.stringify(grants));
  verified(await fetch(net, grant, { who: doctorOf(stranger) }), 1);
  expect((await patient('recovery')).places.length === 2, 'another hospital keeps her backup meanwhile');

  await net.start(away);
  await recordOf(away);

  // Both copies have gone on. Neither loses what the other one agreed on.
  await patient('visit', '--hospital', stranger);
  const last = hospitals.find((name) => !['h1', away, stranger].includes(name));
  const old = (...args) => net.call('patient', ...args, '--dir', net.path('found again'), ...net.words);
  await old('visit', '--hospital', last);
  expect((await old('status')).hospitals.length === 4, 'the wallet that was found does not know of the last visit');

  // Somebody may have seen the paper.
  const fresh = await old('recovery', '--new');
  expect(fresh.has_all && fresh.code !== code, JSON.stringify(fresh));
  const ended = await recover('third', code, ...at);
  expect(ended.status === 1 && /replaced/.test(ended.err), ended.err);
  const third = await recover('third', fresh.qr);
  expect(third.status === 0, third.err);
  const { hospitals: known } = await net.call('patient', 'status', '--offline', '--dir', net.path('third'), ...net.words);
  expect(known.length === 4, JSON.stringify(known));
  await net.down();
}

await runAndReset(net, main);
