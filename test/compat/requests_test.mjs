// Sends the FHIR, HL7 v2 and HTTP requests that the releases have documented to today's program, and expects their outcomes. The tables
// are in the directory `requests`.
//   node requests_test.mjs BUILD [RELEASE]
// With RELEASE, only the requests that this release documented are sent. That checks the tables themselves, if BUILD is a directory
// with that release's `caduceus` and any `caduceus-demo`.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { mrn } from '../e2e/feeds/fhir.mjs';
import { linkPatient } from '../e2e/feeds/patients.mjs';
import { Agent } from '../e2e/fhir/agent.mjs';
import { writeNote } from '../e2e/notes.mjs';
import { consentRows, doctorFhirRows } from './requests/doctor_fhir.mjs';
import { hl7Rows } from './requests/hl7v2.mjs';
import { hospitalFhirRows } from './requests/hospital_fhir.mjs';
import { apiRows, portalRows, publicRows } from './requests/http.mjs';
import { clientOf, idOf, sendRows, since020 } from './requests/table.mjs';

const release = process.argv[3];
assert(release === undefined || since020.includes(release), `RELEASE must be one of: ${since020.join(', ')}`);

const net = new Devnet(forTest('requests'));
// These ports lie between the miners' and the first hospital's.
const [feedPort, mllpPort, portalPort, gatewayPort, metricsPort, consolePort, agentPort] = [3, 4, 5, 6, 7, 8, 9].map((i) => net.port + i);
const [doctorPort, patientPort] = [net.port + 44, net.port + 45];
const at = (/** @type {number} */ port) => `127.0.0.1:${port}`;

/** Opens the one-time link of a member's web app. Returns a client of its API, which also has the `origin` and the `cookie`. */
async function openApp(/** @type {string} */ member) {
  const link = readFileSync(net.path(member, 'page-link'), 'utf8').trim();
  const cookie = (await fetch(link, { redirect: 'manual' })).headers.get('set-cookie').split(';')[0];
  const { origin } = new URL(link);
  return Object.assign(clientOf(origin, { cookie, 'content-type': 'application/json' }), { origin, cookie });
}

/** Returns the names in a patient's own chart. A result's name has its value. */
async function chartOf(/** @type {{ wallet: string }} */ { wallet }) {
  await net.of(wallet, 'patient', 'sync');
  const { allergies, medicines, problems, results } = await net.of(wallet, 'patient', 'summary');
  const names = (lines) => lines.map((one) => one.name);
  return {
    allergies: names(allergies),
    medicines: names(medicines),
    problems: names(problems),
    results: results.map((one) => one.headline),
  };
}

/** Gives three patients a record number at h2. Nora Vik has joined at h1, without a number. */
async function linkPatients() {
  const nora = { wallet: 'nora', name: 'Nora Vik', born: '1961-05-14', number: '7007' };
  const ola = { wallet: 'pat-a', name: 'Ola Berg', born: '1970-01-01', number: '8008' };
  const siv = { wallet: 'pat-b', name: 'Siv Dahl', born: '1975-01-01', number: '6006' };
  const { invitation } = await net.of('h1', 'hospital', 'invite', '--role', 'patient', '--known-as', nora.name, '--born', nora.born);
  await net.of(nora.wallet, 'patient', 'start', invitation);
  await net.of('h2', 'hospital', 'identifiers', '--system', `${mrn}|urn:oid:2.999.2|H2`);
  const linked = async (who) => {
    const identity = await linkPatient(net, 'h2', who);
    return { ...who, identity, id: idOf(identity) };
  };
  return { nora: await linked(nora), ola: await linked(ola), siv: await linked(siv) };
}

/** Gives h2's staff portal a clerk, and a doctor who knows the patient. */
async function staffPortal(/** @type {string} */ wallet) {
  await net.call('hospital', 'clerk', '--dir', net.path('h2'), '--name', 'ann', '--new-passphrase-file', net.path('passphrase'));
  await writeNote(net, 'dr-chen', wallet, 'rash');
  const { token } = await net.of('dr-chen', 'doctor', 'token', 'make', '--name', 'ward', '--may', 'read,write');
  symlinkSync(net.path('dr-chen'), net.path('doctors', 'dr-chen'));
  return { origin: `http://${at(portalPort)}`, token, passphrase: readFileSync(net.path('passphrase'), 'utf8').trim() };
}

/** Starts the doctor's agent with its web app, whose line comes before that of the FHIR service. */
async function startAgent() {
  const agent = await Agent.start(net, 'dr-lee', agentPort, '--port', String(doctorPort));
  [, agent.base] = await until('the agent serves FHIR', () => /"fhir":"(.*?)"/.exec(agent.daemon.log));
  return agent;
}

/**
 * Starts the network. The doctor works at h1, and h2 has the feeds, the staff portal and the public gateway.
 * @typedef {Awaited<ReturnType<typeof makeWorld>>} World
 */
async function makeWorld() {
  mkdirSync(net.path('doctors'));
  net.serveOptions.h1 = ['--pages', String(consolePort)];
  net.serveOptions.h2 = [
    ...['--fhir', at(feedPort), '--mllp', at(mllpPort), '--metrics', at(metricsPort)],
    ...['--pages', at(portalPort), '--doctors', net.path('doctors')],
    ...['--gateway', at(gatewayPort), '--gateway-url', `http://localhost:${gatewayPort}`],
  ];
  await net.up();
  const { nora, ola, siv } = await linkPatients();
  const note = await writeNote(net, 'dr-lee', nora.wallet, 'fever');
  await net.of(ola.wallet, 'patient', 'visit', '--hospital', 'h1');
  await writeNote(net, 'dr-lee', ola.wallet, 'cough');
  const agent = await startAgent();
  const serve = ['patient', 'serve', '--dir', net.path(nora.wallet), '--every', '1', '--port', String(patientPort), '--json', ...net.words];
  await net.daemon('nora.app').start(net.program, serve);
  const feedToken = async (name, may) => (await net.of('h2', 'hospital', 'token', 'make', '--name', name, '--may', may)).token;
  const apps = { patient: await openApp(nora.wallet), doctor: await openApp('dr-lee'), hospital: await openApp('h1') };
  return {
    ...{ nora, ola, siv, note, apps, mllpPort, chartOf },
    stranger: { name: 'Per Moe', born: '1940-01-01', number: '9009' },
    agent: {
      base: agent.base,
      token: await agent.token('ehr', 'read,write,ask'),
      readToken: await agent.token('viewer', 'read'),
      writeToken: await agent.token('form', 'write'),
    },
    feed: {
      base: `http://${at(feedPort)}/fhir/R4`,
      token: await feedToken('ehr', 'write,members,invite'),
      writeToken: await feedToken('lab', 'write'),
    },
    gateway: `http://localhost:${gatewayPort}`,
    metrics: `http://${at(metricsPort)}`,
    restartAgent: () => agent.stop().then(startAgent),
    declareAtDoctorsHospital: (...options) => net.of('h1', 'hospital', 'identifiers', ...options),
  };
}

const send = (table, rows) =>
  sendRows(
    table,
    rows.filter(([releases]) => release === undefined || releases.includes(release)),
  );

await runAndReset(net, async () => {
  const apps = [net.daemon('dr-lee.agent'), net.daemon('nora.app')];
  try {
    const world = await makeWorld();
    const failed = [
      ...(await send("a doctor's FHIR service", doctorFhirRows(world))),
      ...(await send("a hospital's FHIR interface", hospitalFhirRows(world))),
      ...(await send('HL7 v2', hl7Rows(world))),
      ...(await send('consent', consentRows(world))),
      ...(await send('the HTTP API', apiRows(world))),
      ...(await send('the staff portal', portalRows(await staffPortal(world.nora.wallet), world.nora))),
      ...(await send('the gateway and monitoring', publicRows(world))),
    ];
    assert.deepEqual(failed, []);
  } finally {
    for (const app of apps) await app.stop();
  }
  for (const app of apps) assert.equal(app.bug, undefined);
});
