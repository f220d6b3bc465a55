// Staff sessions and FHIR access tokens end with a new passphrase, an expired licence and a dismissal, but not with an outage.
//   node access_end_test.mjs BUILD
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { Agent } from './fhir/agent.mjs';
import { Person } from './pages/person.mjs';

class WithPortal extends Devnet {
  get portal() {
    return `127.0.0.1:${this.port + 48}`;
  }
  start(name, more) {
    if (name !== 'h1') return super.start(name, more);
    const portal = ['--pages', this.portal, '--doctors', this.path('doctors')];
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), ...portal, '--json', ...this.words], more);
  }
}

const net = new WithPortal(forTest('access-end'));
const doctor = 'dr-lee';
const chinese = { 'accept-language': 'zh' };
const passphrase = () => readFileSync(net.path('passphrase'), 'utf8').trim();
let agent;
let browser;

async function ask(path, headers, body) {
  const response = await fetch(`http://${net.portal}${path}`, { method: body ? 'POST' : 'GET', headers, body });
  return { status: response.status, text: await response.text(), cookie: response.headers.get('set-cookie')?.split(';')[0] };
}
const trySignIn = (headers = {}, words = passphrase()) => ask(`/api/v1/house/sign-in?name=${doctor}`, headers, words);

// Repeats a request until it gets this answer.
function soon(status, words, request) {
  return until(`status ${status} with "${words}"`, request, { holds: (answer) => answer.status === status && answer.text.includes(words) });
}

// Returns a new session and a new token, both working.
async function gainAccess() {
  const { cookie } = await soon(200, doctor, trySignIn);
  const token = await agent.token('ward', 'read');
  await soon(200, 'Bundle', () => agent.ask('Patient', { token }));
  return { cookie, token };
}

async function sessionEnds(cookie, inEnglish, inChinese) {
  await soon(401, inEnglish, () => ask('/api/v1/me', { cookie }));
  await soon(401, inChinese, () => ask('/content/record', { cookie, ...chinese }));
}

async function newPassphrase() {
  const { cookie, token } = await gainAccess();
  const other = 'four other long words';
  writeFileSync(net.path('other'), other, { mode: 0o600 });
  const changed = await net.of(doctor, 'doctor', 'change-passphrase', '--new-passphrase-file', net.path('other'));
  assert.equal(changed.tokens_ended, 1);
  await agent.refused(401, 'passphrase was changed', 'Patient', { token });
  await sessionEnds(cookie, 'passphrase was changed', '口令已更改');

  // The doctor changes it back, in the portal.
  const headers = { cookie: (await trySignIn({}, other)).cookie, 'content-type': 'application/json' };
  const made = await soon(200, 'caduceus_', () => ask('/api/v1/doctor/token-make', headers, '{"name": "lab", "may": ["read"]}'));
  assert.equal((await ask('/api/v1/house/passphrase', headers, `${other}\n${passphrase()}`)).status, 200);
  for (const one of [token, JSON.parse(made.text).report.token])
    await agent.refused(401, '更改口令', 'Patient', { token: one, ...chinese });
}

async function expiredLicence() {
  const { cookie, token } = await gainAccess();
  const { expires } = await net.of(doctor, 'doctor', 'status', '--offline');
  // The portal would take the hospital's copy for a renewal.
  renameSync(net.path('h1', 'licences'), net.path('licences'));
  // No command issues a licence for less than a day, so its date is overwritten.
  const licence = readFileSync(net.path(doctor, 'licence'));
  licence.writeBigUInt64BE(BigInt(Date.now()), licence.indexOf(expires.toString(16).padStart(16, '0'), 'hex'));
  writeFileSync(net.path('expired'), licence);
  renameSync(net.path('expired'), net.path(doctor, 'licence'));
  await agent.refused(401, 'expired', 'Patient', { token });
  await sessionEnds(cookie, 'expired', '到期');
  await soon(403, 'expired', trySignIn);
  await assert.rejects(agent.token('late', 'read'), /expired/);
  renameSync(net.path('licences'), net.path('h1', 'licences'));
  await soon(200, doctor, trySignIn);
  await agent.must(200, 'Patient', { token });
}

// Restarts the agent while no hospital runs, and then the portal while SUP has no quorum.
async function inOutage(ofAgent, ofPortal) {
  await agent.stop();
  for (const name of hospitals) await net.daemon(name).stop();
  agent = await Agent.start(net, doctor, net.port + 47);
  await ofAgent();
  await net.start('h1');
  await ofPortal();
  await net.startHospitals();
  await net.waitForSup(Date.now());
}

async function outage() {
  const { token } = await gainAccess();
  await inOutage(async () => {
    for (const one of [await agent.token('lab', 'read'), token]) await agent.must(200, 'Patient', { token: one });
  }, gainAccess);
}

async function dismissal() {
  const { cookie, token } = await gainAccess();
  const reason = 'no longer has access';
  const person = await Person.open(browser, `http://${net.portal}`, []);
  await person.fill('Your name here', doctor);
  await person.fill('Your passphrase', passphrase());
  await person.press('Sign in');
  await person.link('Lee').first().waitFor();

  await net.of('h1', 'hospital', 'revoke', '--doctor', `${doctor}.h1`);
  await sessionEnds(cookie, reason, '权限已终止');
  await soon(401, '离职', () => agent.ask('Patient', { token, ...chinese }));
  await person.sees(reason);
  await assert.rejects(agent.token('late', 'read'), new RegExp(reason));
  await agent.refused(401, 'has no token', 'Patient');
  assert.match((await trySignIn({}, 'a wrong guess')).text, /is not right/);
  const tokenStaysEnded = () => agent.refused(401, 'left the hospital', 'Patient', { token });
  await inOutage(tokenStaysEnded, async () => assert.match((await trySignIn()).text, new RegExp(reason)));

  await net.of('h1', 'hospital', 'reinstate', '--doctor', `${doctor}.h1`);
  await gainAccess();
  await tokenStaysEnded();
}

await runAndReset(net, async () => {
  await net.up();
  mkdirSync(net.path('doctors'), { recursive: true });
  symlinkSync(net.path(doctor), net.path('doctors', doctor));
  try {
    agent = await Agent.start(net, doctor, net.port + 47);
    browser = await openBrowser();
    for (const step of [newPassphrase, expiredLicence, outage, dismissal]) {
      await step();
      console.log(`ok      ${step.name}`);
    }
  } finally {
    await browser?.close();
    await agent?.stop();
  }
  await net.down();
});
