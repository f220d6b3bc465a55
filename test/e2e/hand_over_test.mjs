// The authority hands its secrets over: not while it serves or somebody is half enrolled, and although it is killed in the middle and a
// hospital is down. Then hospitals that have no shares get some.
//   node hand_over_test.mjs BUILD
import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect } from '../../tools/demo/story.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, hospitals } from '../../tools/devnet/world.mjs';

class Hospitals extends Devnet {
  get members() { return [...hospitals, 'm1', 'dr-lee']; }
}
const net = new Hospitals(forTest('hand-over'));
const command = ['pkg', 'hand-over', '--genesis', net.path('genesis'), ...hospitals.flatMap((name) => ['--node', `${name}=${net.network.hospitals[name].sup}`])];
const handOver = (...more) => net.attemptOf('authority', ...command, ...more);
const shares = (name = 'h1') => net.of(name, 'hospital', 'shares');
const refused = (outcome, why) => expect(outcome.status === 1 && why.test(outcome.err), `not refused for ${why}: ${outcome.err || outcome.out}`);
const allHold = (after) => eventually('all hold shares', async () => {
  const now = await shares();
  return now.round > after && now.lacking.length === 0 && now.current && now;
});

async function begin() {
  await net.enrolAll();
  await net.makeGenesis();
  await net.startHospitals();
  for (const name of hospitals.slice(0, 3)) await net.register(name);
}

// The first upload has the authority enrol one. It has no account, and does not hold the hand-over up.
async function enrolServiceSigner() {
  await net.of('ann', 'patient', 'start', (await net.of('h1', 'hospital', 'invite', '--role', 'patient')).invitation);
  writeFileSync(net.path('letter.pdf'), '%PDF-1.4\n');
  await net.of('ann', 'patient', 'document', 'add', net.path('letter.pdf'), '--hospital', 'h1', '--title', 'Letter');
}

async function isRefusedWhileItWouldHarm() {
  expect(!(await shares()).handed_over, 'the hospitals hold shares from the start');
  refused(await handOver(), /pkg serve or pkg hand-over is running/);
  await net.daemon('authority').stop();
  refused(await handOver('--anyway'), /the member h4 has no account/);
  await net.startAuthority();
  await net.register('h4');
  await enrolServiceSigner();
  await net.daemon('authority').stop();
  refused(await handOver(), /1 have enrolled and have no account yet, among them: dr-lee\.h1\./);
  refused(await handOver('--lang', 'zh'), /还没有账户/);
}

// With a hospital down the first phase lasts, so the kill comes before the authority has dealt. That round fails.
async function goesOnAfterAKill() {
  await net.daemon('h4').stop();
  const child = spawn(net.program, [...command, '--anyway', '--dir', net.path('authority'), ...net.words], { stdio: 'ignore' });
  const ended = new Promise((done) => { child.on('exit', done); });
  await eventually('the round begins', async () => (await shares()).phase !== 'over', { pause: 100 });
  child.kill('SIGKILL');
  await ended;
  const done = await eventually('the same command goes on', async () => {
    const outcome = await handOver('--anyway');
    if (outcome.status !== 0) throw new Error(outcome.err);
    return outcome.json;
  });
  expect(done.threshold === 2 && [...done.holders].sort().join() === 'h1,h2,h3', JSON.stringify(done));
  expect(readdirSync(net.path('authority')).sort().join() === 'authority,handed-over,server', `left: ${readdirSync(net.path('authority'))}`);
  for (const again of [command, ['pkg', 'init'], ['pkg', 'serve', '--listen', net.network.pkg]])
    refused(await net.attemptOf('authority', ...again), /has handed its secrets over/);
}

async function sharesComeByThemselves() {
  let now = await shares();
  expect(now.lacking.join() === 'h4', JSON.stringify(now));
  await net.start('h4');
  now = await allHold(now.round);
  await net.of('h2', 'hospital', 'backup', '--out', net.path('backup'));
  expect(!/shares/.test(readFileSync(net.path('backup', 'manifest'), 'utf8')) && existsSync(net.path('h2', 'shares')), 'a backup has shares');
  await net.daemon('h2').stop({ signal: 'SIGKILL' });
  writeFileSync(net.path('h2', 'shares'), 'damaged');
  await net.start('h2');
  now = await allHold(now.round);
  expect(/ALARM: the file of this hospital's shares/.test(net.daemon('h2').errors), net.daemon('h2').errors);
  await eventually('the damaged file goes', () => readdirSync(net.path('h2')).filter((name) => name.startsWith('shares')).length === 1);
  await net.of('h3', 'hospital', 'rotate');
  const began = Date.now();
  now = await allHold(now.round);
  return { rounds: now.round, dealt_anew_ms: Date.now() - began };
}

try {
  await begin();
  await isRefusedWhileItWouldHarm();
  await goesOnAfterAKill();
  console.log(JSON.stringify(await sharesComeByThemselves()));
  await net.reset();
} catch (error) {
  for (const name of hospitals) console.error(`${name}: ${net.daemon(name).errors.split('\n').slice(-3).join(' | ')}`);
  console.error(`FAILED: ${error.stack}; what is left is in ${net.dir}`);
  process.exitCode = 1;
  await net.down();
}
