// The hospital that serves her page is curious, meddles with her sessions, and lies.
import { closeSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '../../../tools/demo/story.mjs';
import { run } from '../../../tools/devnet/process.mjs';
import { keystore, openKeystore } from '../../../tools/vectors/protocol/sealing.mjs';
import { openRecord } from './story.mjs';

function* filesIn(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) yield* filesIn(join(folder, entry.name));
    else if (entry.isFile()) yield readFileSync(join(folder, entry.name));
  }
}

// Sealed frames show nothing, so the test looks where the hospital has opened them, too. It started that process itself.
function* memoryOf(pid) {
  const memory = openSync(`/proc/${pid}/mem`);
  for (const [, from, to] of readFileSync(`/proc/${pid}/maps`, 'utf8').matchAll(/^(\w+)-(\w+) rw/gm)) {
    const bytes = Buffer.alloc(Math.min(parseInt(to, 16) - parseInt(from, 16), 1 << 28));
    readSync(memory, bytes, 0, bytes.length, parseInt(from, 16));
    yield bytes;
  }
  closeSync(memory);
}

// Her keystore has her public file, then her secrets among names and public points.
function keysIn(folder, password) {
  const file = readFileSync(join(folder, 'member.keystore')), known = readFileSync(join(folder, 'member'));
  const [memory_kib, passes, lanes] = [8, 12, 16].map((at) => file.readUInt32BE(at));
  const { key } = keystore({ memory_kib, passes, lanes, salt: file.subarray(20, 36), password, nonce: Buffer.alloc(12), contents: Buffer.alloc(0) });
  const rest = openKeystore(file, key).subarray(known.length), pieces = [];
  const header = Buffer.from('302e020100300506032b657004220420', 'hex'); // of every key in PKCS#8
  const isPublic = (piece) => [piece.subarray(0, 8), piece.subarray(8)].some((half) => known.includes(half) || header.includes(half));
  for (let at = 0; at + 16 <= rest.length; at += 16) pieces.push(rest.subarray(at, at + 16));
  return { secret: pieces.filter((piece) => !isPublic(piece)), name: known.subarray(5, 21) };
}

export async function curious(net, { tab: she, code }) {
  const { passphrase } = she, { secret, name } = keysIn(net.path('restored'), passphrase);
  expect(secret.length >= 16, `only ${secret.length} pieces of keys`);
  const { pid } = net.daemon('h1');
  process.kill(pid, 'SIGSTOP');
  try {
    const places = { received: net.seen.map(({ url, body }) => Buffer.concat([Buffer.from(url), body])), stored: filesIn(net.path('h1')), memory: memoryOf(pid) };
    for (const [place, all] of Object.entries(places)) {
      let isNamed = false;
      for (const bytes of all) {
        for (const [what, pieces] of Object.entries({ key: secret, passphrase: [passphrase], code: [code] })) {
          expect(!pieces.some((one) => bytes.includes(one)), `${place}: her ${what}`);
        }
        isNamed ||= bytes.includes(name);
      }
      expect(isNamed === (place !== 'received'), `${place}: her name is ${isNamed ? '' : 'not '}there`);
    }
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

// A sealed frame has its kind, 16 bytes of its session, its sender, and 4 bytes of its number (docs/reference/formats.md).
function changed(message, at, by = 1) {
  const body = Buffer.from(message.body);
  body[at] += by;
  return { ...message, body };
}

export async function meddling(net, { tab: she }) {
  const ofSealed = (meddle) => (request, pass) => (request.body[0] === 1 ? meddle(request, pass) : pass(request));
  let before;
  const attacks = [
    ['session_replayed', ofSealed(async (request, pass) => (await pass(request), pass(request)))],
    ['session_replayed', ofSealed(async (request, pass) => (before && request.body[21] > 0 ? before : (before = await pass(request))))],
    ['session_mixed', ofSealed(() => before)],
    ['session_reflected', ofSealed(({ body }) => ({ body }))],
    ['session_reordered', ofSealed((request, pass) => pass(changed(request, 20)))],
    ['session_reordered', ofSealed(async (request, pass) => changed(await pass(request), 20))],
    ['sealed_invalid', ofSealed(async (request, pass) => changed(await pass(request), 40))],
    ['session_server', (request, pass) => pass({ ...request, url: `/wallet/relay?to=${net.network.hospitals.h2.records}` })],
    ['session_signature', async (request, pass) => changed(await pass(request), 5)],
  ];
  await she.to('Account');
  for (const [reason, meddle] of attacks) {
    await net.whileMeddling(meddle, async () => {
      await she.page.evaluate(() => { calls.length = 0; });
      await she.press('Check for new records');
      await she.page.waitForFunction((named) => calls.some(({ error, troubles }) => `${error} ${troubles}`.includes(named)), reason);
      await she.sees(reason === 'sealed_invalid' ? 'it was changed' : reason); // a patient's screen never says "sealed"
    });
  }
  const { body } = net.seen.findLast((one) => one.body[0] === 0);
  const status = async (to, frame) => (await fetch(`${net.origin}/wallet/relay?to=${to}`, { method: 'POST', body: frame })).status;
  expect(await status(`127.0.0.1:${net.port + 47}`, body) === 404, "the door leads to the desk's port");
  expect(await status(net.network.hospitals.h1.records, 'junk') === 400, 'the door passes junk on');
}

// A wallet that is recovered checks everything anew.
export async function lying(net, { tab: she, code }) {
  await openRecord(she, 'A short scan');
  const listed = await she.page.evaluate(() => calls.filter(({ name }) => name === 'records').flatMap(({ report }) => report.records));
  const { htxm } = listed.find(({ title }) => title.includes('A short scan'));
  await net.daemon('h1').stop();
  for (const attack of [['tampered-record', '--record', htxm], ['tampered-log'], ['tampered-chain']]) {
    const done = await run(net.lab, ['attack', ...attack, '--dir', net.path('h1'), ...net.words]);
    expect(done.status === 0, done.err);
  }
  await net.start('h1');
  await she.page.reload();
  await she.recover(code, 'I forgot my password');
  await she.sees('Riverside General Hospital showed you another log before.');
  await she.sees(/Riverside General Hospital sent a false proof.*\(code: merkle_root\)/);
  await openRecord(she, 'A short scan');
  await she.press('Download');
  await she.sees('(code: record_hash)');
}
