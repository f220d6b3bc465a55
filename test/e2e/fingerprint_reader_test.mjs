// Runs caduceus-reader against libfprint's virtual devices, with pictures that the test draws.
//   node fingerprint_reader_test.mjs BUILD
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { scaled } from '../../tools/devnet/patience.mjs';
import { askForRetry, environment, fail, touch } from './virtual_reader.mjs';

const program = resolve(process.argv[2], 'caduceus-reader');
const folder = mkdtempSync(join(tmpdir(), 'fingerprint-reader-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
const unplugged = { FP_VIRTUAL_IMAGE: undefined };
const matchOnChip = { FP_VIRTUAL_DEVICE: join(folder, 'chip'), FP_DRIVERS_WHITELIST: 'virtual_device:virtual_image' };

// Runs the program, checks its exit status and standard error, and returns its standard output.
async function run(args, { status = 0, says = /^/, env = {} } = {}) {
  const options = { cwd: folder, env: { ...environment, ...env }, encoding: 'buffer', timeout: scaled() };
  const [error, out, err] = await new Promise((done) => execFile(program, args, options, (...result) => done(result)));
  assert.equal(error ? error.code : 0, status, `${args.join(' ')}: ${err}`);
  assert.match(String(err), says);
  if (status !== 0) assert.equal(out.length, 0);
  return out;
}

function draw(shade) {
  const [width, height] = [256, 300];
  const pixels = Uint8Array.from({ length: width * height }, (_, i) => shade(i % width, Math.floor(i / width)));
  return Buffer.concat([Buffer.from(`P5\n${width} ${height}\n255\n`), pixels]);
}

// Draws rings with ridge endings, because libfprint refuses a picture without minutiae.
function finger(shift) {
  return draw((x, y) => {
    let phase = 0.7 * Math.hypot(x - 120 - shift, y - 140);
    for (let i = 0; i < 12; i++) phase += (-1) ** i * Math.atan2(y - 50 - 18 * i, x - 50 - ((67 * i) % 160));
    return 128 + 110 * Math.cos(phase);
  });
}

test('--stdout writes exactly the picture, also with debug logging', async () => {
  for (const env of [{}, { G_MESSAGES_DEBUG: 'all' }]) {
    const [out] = await Promise.all([run(['--stdout'], { env }), touch(finger(0))]);
    assert.ok(out.equals(finger(0)));
  }
});

test('consecutive touches reach consecutive processes', async () => {
  const pictures = [1, 2, 3].map(finger);
  const reading = (async () => {
    for (const picture of pictures) assert.ok(picture.equals(await run(['--stdout'])));
  })();
  for (const picture of pictures) await touch(picture);
  await reading;
});

test('--out repeats poor touches, saves four private files and never adds to them', async () => {
  const running = run(['--out', 'four'], { says: /1\/4.*not clear.*more slowly.*middle.*Lift.*2\/4.*4\/4/s });
  await touch(draw(() => 255));
  for (const reason of ['tooShort', 'offCentre', 'removeFinger']) await askForRetry(reason);
  for (const n of [1, 2, 3, 4]) await touch(finger(n));
  await running;
  await run(['--out', 'four'], { status: 1, says: /not empty/ });
  await run(['--out', 'four/touch_1.pgm'], { status: 1, says: /cannot be saved/ });
  assert.equal(readdirSync(join(folder, 'four')).length, 4);
  for (const n of [1, 2, 3, 4]) {
    const path = join(folder, 'four', `touch_${n}.pgm`);
    assert.ok(readFileSync(path).equals(finger(n)));
    assert.equal(statSync(path).mode & 0o777, 0o600);
  }
});

test('a capture that fails leaves no fingerprint behind', async () => {
  const running = run(['--out', 'half', '--touches=2'], { status: 1, says: /2\/2.*The reader failed/s });
  await touch(finger(0));
  await fail('general');
  await running;
  assert.deepEqual(readdirSync(join(folder, 'half')), []);
});

test('each problem has its exit status and advice', async () => {
  await run(['--stdout'], { status: 3, says: /Plug in/, env: unplugged });
  await Promise.all([run(['--stdout'], { status: 3 }), fail('removed')]);
  await run(['--stdout'], { status: 4, says: /Use another reader/, env: { ...unplugged, ...matchOnChip } });
  await run(['--stdout', '--seconds', '1'], { status: 5, says: /Try again/ });
  await Promise.all([run(['--stdout'], { status: 6, says: /Close other programs/ }), fail('busy')]);
});

test('a match-on-chip reader is listed, and passed over for one that gives pictures', async () => {
  const list = String(await run(['--list'], { env: matchOnChip }));
  assert.match(list, /virtual_image\): gives pictures/);
  assert.match(list, /virtual_device\): gives no pictures/);
  await Promise.all([run(['--stdout'], { env: matchOnChip }), touch(finger(0))]);
});

test('wrong usage points to the help', async () => {
  await run([], { status: 2, says: /--help/ });
  for (const more of ['--list', '--out', '--what', '--touches 2', '--lang fr', '--seconds 0', '--seconds 1x', '--seconds 3601']) {
    await run(['--stdout', ...more.split(' ')], { status: 2, says: /--help/ });
  }
  assert.match(String(await run(['--help'])), /Exit status/);
  assert.match(String(await run(['--version'])), /^caduceus-reader \d+\.\d+\.\d+ \(commit /);
});

test('the language follows --lang, then the locale', async () => {
  const env = { ...unplugged, LANG: 'zh_CN.UTF-8' };
  await run(['--list'], { status: 3, says: /未找到指纹仪/, env });
  await run(['--list'], { status: 3, says: /No fingerprint reader/, env: { ...env, LC_ALL: 'C' } });
  await run(['--list', '--lang', 'en'], { status: 3, says: /No fingerprint reader/, env });
  await run(['--what', '--lang', 'zh'], { status: 2, says: /无效/ });
});
