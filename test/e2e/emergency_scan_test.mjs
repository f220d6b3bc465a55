// A wallet reads other patients' emergencies once, from its own hospital, and none from before its account. Prints the counts.
//   node emergency_scan_test.mjs BUILD
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { concat, text, u8, u32, variable } from '../../tools/vectors/protocol/encoding.mjs';
import { RoundTrips } from './round_trips.mjs';
import { networkWith } from './slow_links.mjs';

const net = new Devnet(forTest('emergency-scan'));
const counter = new RoundTrips();
const cardOf = (patient) => ['--patient', net.path(patient, 'card')];
let bytesFromSup = 0;
let files = 0;

function newFile(content) {
  const path = net.path(`file-${++files}.txt`);
  writeFileSync(path, content, { mode: 0o600 });
  return path;
}
const write = (patient) => net.of('dr-chen', 'doctor', 'write', ...cardOf(patient), newFile(`invented note ${files}`));

async function metered(address) {
  const server = createServer((near) => {
    const far = connect(Number(address.split(':')[1]), '127.0.0.1');
    for (const socket of [near, far]) socket.setNoDelay(true).on('error', () => socket.destroy());
    far.on('data', (data) => {
      bytesFromSup += data.length;
    });
    near.pipe(far).pipe(near);
  }).unref();
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  return `127.0.0.1:${server.address().port}`;
}

async function firstPage(what, patient) {
  bytesFromSup = 0;
  const counted = await counter.count(net.program, ['patient', 'accesses', '--dir', net.path(patient), ...net.words, '--json']);
  console.log(`${what}: ${counted.trips} round trips, ${bytesFromSup} bytes from SUP`);
  assert.ok(counted.output.complete, what);
  return { ...counted, bytes: bytesFromSup };
}

async function makeEmergencies(patient, reads) {
  const scan = ['--scan', newFile(Buffer.concat([randomBytes(256), Buffer.alloc(256, 0xff)]))];
  const emergency = (...args) => net.of('dr-lee', 'doctor', 'emergency', ...args, ...net.withPin);
  await write(patient);
  await net.of(patient, 'patient', 'biometrics', 'enrol', ...scan, '--holder', 'h2');
  await eventually('the record is in the index', async () => {
    const { anchored, not_in_index } = await net.of(patient, 'patient', 'sync');
    return anchored === 1 && not_in_index === 0;
  });
  await net.of(patient, 'patient', 'publish');
  const opened = await emergency('open', ...cardOf(patient), ...scan, '--reason', 'unconscious');
  for (let i = 0; i < reads; ++i) await emergency('read', '--case', opened.case, '--all', '--out', net.path(`read-${i}`));
}

// A browser asks all hospitals in one request to its gateway.
async function gatewayTakesBatches(gateway) {
  const post = (body) => fetch(`http://${gateway}/wallet/relay?to=several`, { method: 'POST', body });
  const hello = concat(u8(0), u8(1), text(''), randomBytes(32));
  const { h1, h3 } = net.network.hospitals;
  const frameFor = (name, frame) => concat(text(name), variable(frame));
  const frames = [frameFor(h1.records, hello), frameFor('nobody', hello), frameFor(h3.records, u8(9)), frameFor(h3.sup, hello)];
  let rest = Buffer.from(await (await post(concat(u32(4), ...frames))).arrayBuffer()).subarray(4);
  for (const hospital of ['h1', undefined, undefined, 'h3']) {
    const end = 4 + rest.readUInt32BE(0);
    assert.equal(rest.toString('latin1', 4, end).match(/hospital.(h\d)/)?.[1], hospital); // in its certificate
    rest = rest.subarray(end);
  }
  for (const wrong of ['junk', u32(0), concat(u32(129), ...new Array(129).fill(frames[0]))]) assert.equal((await post(wrong)).status, 400);
}

await runAndReset(net, async () => {
  const gateway = `127.0.0.1:${net.port + 48}`;
  net.serveOptions.h2 = ['--door', gateway, '--door-url', `http://${gateway}`];
  await net.up();
  await gatewayTakesBatches(gateway);
  const { sup } = net.network.hospitals.h2;
  const relay = async (hospital, address) => counter.relay(hospital, address === sup ? await metered(address) : address);
  const where = await networkWith(net, 'relayed.json', relay);
  for (const patient of ['pat-a', 'pat-b']) {
    await net.of(patient, 'patient', 'init', ...where, '--relay', 'h2');
    await net.of(patient, 'patient', 'visit', '--hospital', 'h2');
  }
  const first = await firstPage('a first scan', 'pat-b');
  assert.deepEqual(first.hospitals, ['h2']);
  const idle = await firstPage('nothing new', 'pat-b');

  await makeEmergencies('pat-a', 19);
  const all = await firstPage('20 requests of another patient', 'pat-b');
  assert.deepEqual(all.output.accesses, []);
  const half = (all.bytes - idle.bytes) / 2;
  assert.ok(half > 1000 && half < 5000);

  await write('pat-b');
  assert.equal((await net.of('pat-b', 'patient', 'sync')).records, 1);
  assert.ok((await firstPage('after a new record', 'pat-b')).bytes < idle.bytes + half);

  const { invitation } = await net.of('h2', 'hospital', 'invite', '--role', 'patient');
  await net.of('pat-c', 'patient', 'start', invitation);
  await net.of('pat-c', 'patient', 'init', ...where, '--relay', 'h2');
  assert.ok((await firstPage('a first scan after them', 'pat-c')).bytes < first.bytes + half);

  const own = await firstPage('20 requests of this patient', 'pat-a');
  assert.equal(own.output.accesses.filter((one) => one.on_sup && one.in_log && one.signed && one.concern === '').length, 20);
  const again = await firstPage('four hospitals, nothing new', 'pat-a');
  assert.equal(again.hospitals.length, 4);
  assert.ok(Math.min(own.trips, again.trips) <= 6); // a count errs only upwards
  await net.down();
});
