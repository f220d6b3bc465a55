// A hospital keeps its software: FHIR on a doctor's agent. All the demo's records go in and out; clients of others find
// their way, read, write and ask; what is refused is said so that they can show it.
//   node fhir_test.mjs BUILD
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { share } from '../../tools/demo/consent.mjs';
import { expect } from '../../tools/demo/story.mjs';
import { scaled, until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest } from '../../tools/devnet/world.mjs';
import { Agent, clients, resourcesOf } from './fhir/agent.mjs';

const net = new Devnet(forTest('fhir'));
const fixtures = join(dirname(fileURLToPath(import.meta.url)), '../../tools/node_modules/cql-exec-fhir/test/fixtures/r4');
const people = { 'pat-a': 'Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json', 'pat-b': 'Johnnie679_Hermiston71_2cd30bd6-3a87-4191-af90-6daa70f58f55.json' };
const bundleOf = (name) => JSON.parse(readFileSync(join(fixtures, people[name]), 'utf8'));
const ours = 'urn:ietf:rfc:3986';
const agents = [];
const agentOf = async (...args) => {
  agents.push(await Agent.start(net, ...args));
  return agents.at(-1);
};

// Whoever has no token learns how to get one, and nothing else.
async function withoutToken(agent) {
  const { body } = await agent.must(200, 'metadata');
  expect(body.fhirVersion === '4.0.1' && body.rest[0].security.description.includes('doctor token make'), JSON.stringify(body));
  expect(!JSON.stringify(body).includes('lee'), 'it names the doctor');
  await agent.refused(401, 'has no token', 'Patient');
  await agent.refused(401, '令牌', 'Patient', { 'accept-language': 'zh-CN' });
  await agent.refused(401, 'no token', '', { method: 'POST', body: 'x'.repeat(1000), token: `caduceus_${'0'.repeat(64)}` });
  await agent.refused(404, '/fhir/R4', agent.base.replace('R4', 'R5'));
  await agent.refused(404, 'no login', '.well-known/smart-configuration');
  const preflight = await agent.ask('Patient', { method: 'OPTIONS', origin: 'https://ehr.example', 'access-control-request-headers': 'authorization' });
  expect(preflight.status === 200 && preflight.headers.get('access-control-allow-origin') === 'https://ehr.example', 'no page may ask');
}

async function rights(agent) {
  const reads = await agent.token('a viewer', 'read'), asks = await agent.token('a form', 'ask');
  await agent.must(200, 'Patient', { token: reads });
  await agent.refused(403, 'does not allow writing', '', { method: 'POST', token: reads, body: bundleOf('pat-a') });
  await agent.refused(403, 'does not allow reading', 'Patient', { token: asks });
  await agent.refused(405, 'signed record cannot be changed', 'Observation/1', { method: 'DELETE', token: reads });
  await agent.refused(406, 'JSON', 'Patient', { token: reads, accept: 'application/fhir+xml' });
  await agent.refused(400, 'Observation needs a patient', 'Observation', { token: reads });
  await agent.refused(400, 'is not supported', 'Patient?shoe=42', { token: reads, prefer: 'handling=strict' });
  const { tokens } = await net.of('dr-lee', 'doctor', 'token', 'list');
  const viewer = tokens.find((one) => one.name === 'a viewer');
  expect(viewer.used > 0 && viewer.may.join() === 'read', JSON.stringify(tokens));
  await net.of('dr-lee', 'doctor', 'token', 'revoke', viewer.id.slice(0, 8));
  await agent.refused(401, 'revoked', 'Patient', { token: reads });
}

// Empty objects would be a tree of 30 times their size, wherever they stand: 2 GB for 60 MB. At the small size only the bundle is
// large enough to show that, and the others are just above the limit of 50,000 values.
async function manyValues(agent) {
  const token = await agent.token('a broken exporter', 'write');
  const resource = (type, count) => `{"resourceType":"${type}","x":[${'{},'.repeat(count)}{}]}`;
  const [alone, inBundle] = sized([60_000, 3_500_000], [20_000_000, 20_000_000]);
  const bundle = `{"resourceType":"Bundle","type":"transaction","entry":[{"resource":${resource('Patient', inBundle)}}]}`;
  for (const [path, body] of [['Observation', resource('Observation', alone)], ['Binary', resource('Binary', alone)], ['', bundle]]) {
    await agent.must(422, path, { method: 'POST', token, body });
    const peak = readFileSync(`/proc/${agent.daemon.pid}/status`, 'utf8').match(/VmHWM:\s*(\d+)/)[1] * 1024 / 1e6;
    console.log(`${(body.length / 1e6).toFixed(1)} MB to /${path}: the agent's peak is ${Math.round(peak)} MB`);
    expect(peak < 300 || !/(release|quick)$/.test(net.build), 'it takes too much memory'); // sanitizers keep what was freed
  }
}

// Returns her id.
async function write(agent, token, name, count) {
  const bundle = bundleOf(name), post = (body) => ({ method: 'POST', token, body });
  // An agent knows a patient whose card it was shown.
  const note = net.path(`${name}.txt`), [{ given: [given], family }] = bundle.entry[0].resource.name;
  writeFileSync(note, `${name}: fever\n`);
  await net.of(agent.doctor, 'doctor', 'write', '--patient', net.path(name, 'card'), '--patient-name', `${given} ${family}`, note);
  const { body: found } = await agent.must(200, `Patient?name=${family}`, { token });
  const [patient] = resourcesOf(found);
  await agent.refused(422, 'patient could not be identified', '', post(bundle));
  bundle.entry[0].resource.identifier.push(patient.identifier.find(({ system }) => system === ours));
  const refused = name === 'pat-a' ? 2 : 0;
  if (refused) {
    const { body } = await agent.must(422, '', post(bundle));
    expect(body.issue.length === refused && body.issue.every(({ expression }) => /^Bundle.entry\[\d+\]$/.test(expression[0])), JSON.stringify(body));
  }
  bundle.type = 'batch';
  const { body: done } = await agent.must(200, '', post(bundle));
  const statuses = done.entry.map(({ response }) => response.status.slice(0, 3));
  expect(done.type === 'batch-response' && statuses.filter((one) => one === '422').length === refused, JSON.stringify(statuses));
  expect(done.entry.every(({ response }) => response.status.startsWith('422') ? response.outcome.issue : response.location), 'an entry has no answer');
  const { records } = await net.of(agent.doctor, 'doctor', 'written', '--patient', net.path(name, 'card'));
  expect(records.length === count + 1, `${records.length} records`);

  // The same again, now known by its own numbers: nothing is written twice.
  const again = bundleOf(name);
  again.type = 'batch';
  again.entry[0].resource = bundle.entry[0].resource;
  const { body: same } = await agent.must(200, '', post(again));
  expect(same.entry.every(({ response }, i) => response.location === done.entry[i].response.location && !response.status.startsWith('201')), JSON.stringify(same).slice(0, 500));
  expect((await net.of(agent.doctor, 'doctor', 'written', '--patient', net.path(name, 'card'))).records.length === count + 1, 'written twice');
  // What was written can be read where the answer said.
  const { location } = done.entry.find(({ resource }) => resource?.resourceType === 'Observation').response;
  await agent.must(200, location, { token });
  return patient.id;
}

// A narrative is served with its words, and without its markup.
const plain = (resource) => JSON.stringify(resource, (key, value) => {
  if (key === 'div') return value.replace(/<[^>]*>|\s/g, '');
  return ['id', 'meta', 'reference', 'identifier'].includes(key) ? undefined : value;
});

// Another doctor reads all of it, and nothing is lost on the way.
async function readAll(agent, name, id) {
  const places = (await net.of(name, 'patient', 'records')).records.map(({ place }) => place);
  await share(net, { patient: name, hospital: 'h1', records: places, who: agent.doctor, uses: 1 });
  const token = await agent.token(`reader of ${name}`, 'read');
  const { family } = bundleOf(name).entry[0].resource.name[0];
  const { body: everything } = await agent.must(200, `Patient/${id}/$everything`, { token });
  expect(everything.total === undefined && !everything.link.some(({ relation }) => relation === 'next'), 'it is not all');
  const there = resourcesOf(everything), texts = new Set(there.map(plain));
  expect(there.filter(({ resourceType }) => resourceType === 'Patient')[0].name[0].family === family, 'she has no name');
  const kept = bundleOf(name).entry.map(({ resource }) => resource);
  const lost = kept.filter((one) => one.resourceType !== 'Patient' && !texts.has(plain(one)));
  expect(lost.length === (name === 'pat-a' ? 2 : 0), `lost: ${JSON.stringify(lost).slice(0, 2000)}`);
  const known = new Set(there.map((one) => `${one.resourceType}/${one.id}`));
  for (const one of there.filter(({ resourceType }) => resourceType === 'Observation')) {
    expect(one.subject.reference === `Patient/${id}` && known.has(one.encounter.reference), JSON.stringify(one));
  }
  // R4's schema has nothing against any of them.
  const file = net.path(`${name}.everything.json`);
  writeFileSync(file, JSON.stringify(everything));
  const checked = await net.call('emr', 'import', file);
  const warned = checked.warnings.map(({ text }) => text).join(); // of the outcome that has the cutoff, and the records' DocumentReferences
  expect(checked.refused.length === 0 && /^the server's remarks on the search were not imported,attachments that are only links[^:]*: \d+$/.test(warned),
    JSON.stringify([checked.refused, checked.warnings]).slice(0, 2000));
  return { id, token, count: there.length };
}

// Every answer that stands for the chart names the time of the newest shared record.
async function cutoff(agent, { id, token }) {
  const { records } = await net.of(agent.doctor, 'doctor', 'timeline', '--patient', net.path('pat-a', 'card'), '--offline');
  const date = `${new Date(Math.max(...records.map(({ written }) => written))).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
  for (const [language, sentence] of [['en', `Records after ${date} are not included.`], ['zh', `不含 ${date} 之后的病历。`]]) {
    const entries = async (path) => (await agent.must(200, path, { token, 'accept-language': language })).body.entry;
    for (const path of [`Patient/${id}/$everything?_count=1`, `AllergyIntolerance?patient=${id}`, `Patient/${id}/Flag?_summary=count`]) {
      const { issue } = (await entries(path)).find(({ search }) => search.mode === 'outcome').resource;
      const said = issue.filter(({ diagnostics }) => diagnostics === sentence).map(({ severity, code }) => `${severity} ${code}`);
      expect(said.join() === 'warning incomplete', `${path} lacks "${sentence}": ${JSON.stringify(issue)}`);
    }
    const [{ resource: { text, section } }] = await entries(`Patient/${id}/$summary`);
    const allergies = section.find(({ code }) => code.coding?.[0].code === '48765-2');
    for (const { div } of [text, allergies.text]) expect(div.includes(sentence), div);
  }
  for (const path of [`AllergyIntolerance?patient=${id}`, `Patient/${id}/$summary`]) {
    const answer = JSON.stringify((await agent.must(200, path, { token })).body);
    expect(/Sources: .*Patients can withhold records\./.test(answer), `${path} lacks the Sources line`);
  }
}

// Pages, versions, files and what is proved.
async function details(agent, { id, token, count }) {
  let pages = 0, seen = [];
  for (let next = `Patient/${id}/$everything?_count=50`; next; pages += 1) {
    const { body } = await agent.must(200, next, { token });
    seen.push(...resourcesOf(body).map((one) => `${one.resourceType}/${one.id}`));
    next = body.link.find(({ relation }) => relation === 'next')?.url;
  }
  expect(pages === Math.ceil(count / 50) && new Set(seen).size === count, `${pages} pages, ${new Set(seen).size} of ${count}`);
  const { headers } = await agent.must(200, `Patient/${id}`, { token });
  await agent.must(304, `Patient/${id}`, { token, 'if-none-match': headers.get('etag') });
  const searched = await agent.must(200, 'DocumentReference/_search', { method: 'POST', token, type: 'application/x-www-form-urlencoded', body: `patient=${id}` });
  const documents = resourcesOf(searched.body), note = documents.find(({ description }) => description.endsWith('.txt'));
  const { text } = await agent.must(200, note.content[0].attachment.url, { token, accept: '*/*' });
  expect(text.endsWith('fever\n'), text);
  const { body: binary } = await agent.must(200, note.content[0].attachment.url, { token });
  expect(binary.resourceType === 'Binary' && Buffer.from(binary.data, 'base64').toString() === text, JSON.stringify(binary));
  const { body: proof } = await agent.must(200, `Provenance/${note.id}`, { token });
  expect(proof.agent[0].who.display === 'dr-lee.h1', JSON.stringify(proof));
  const { body: read } = await agent.must(200, `AuditEvent?patient=${id}`, { token });
  expect(resourcesOf(read).length === documents.length, 'an access of each record');
  const { body: summary } = await agent.must(200, `Patient/${id}/$summary`, { token });
  expect(summary.type === 'document' && summary.entry[0].resource.resourceType === 'Composition', JSON.stringify(summary).slice(0, 300));
  // All of it cost her one use.
  const { grants } = await net.of(agent.doctor, 'doctor', 'grants', '--offline');
  expect(grants.every(({ uses_left }) => uses_left === 0), JSON.stringify(grants.map(({ state }) => state)));
}

// Its first line comes before FHIR is served, and a signal that follows at once ends it in order. A program that catches the signal only
// later is lucky about every second time.
async function stoppedAtOnce() {
  const command = ['doctor', 'serve', '--dir', net.path('dr-chen'), '--port', String(net.port + 47), '--fhir', `127.0.0.1:${net.port + 46}`];
  for (let i = 0; i < sized(5, 12); i++) {
    const agent = spawn(net.program, [...command, '--json', ...net.words], { timeout: scaled(), killSignal: 'SIGKILL' });
    agent.stdout.once('data', () => agent.kill('SIGTERM'));
    const [status, signal] = await once(agent, 'exit');
    expect(status === 0, `it ended with ${status ?? signal}`);
  }
}

async function elsewhere() {
  const refused = await net.attemptOf('dr-chen', 'doctor', 'serve', '--fhir', '0.0.0.0:7090');
  expect(refused.status === 1 && refused.err.includes('--fhir-certificate'), refused.err);
  const [key, chain] = [net.path('agent.key'), net.path('agent.pem')];
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '2', '-subj', '/CN=agent', '-addext', 'subjectAltName=IP:127.0.0.1',
    '-keyout', key, '-out', chain], { stdio: 'ignore' });
  const agent = await agentOf('dr-chen', net.port + 46, '--fhir-certificate', chain, '--fhir-key', key);
  expect(agent.base.startsWith('https://127.0.0.1:'), agent.base);
  const status = await new Promise((done, fail) => request(`${agent.base}/metadata`, { ca: readFileSync(chain) }, (answer) => done(answer.statusCode)).on('error', fail).end());
  expect(status === 200, `${status}`);
}

// What a doctor reads of a patient who cannot consent is there for his hospital's software, and shows as what it was.
async function emergency(net, agent) {
  const scan = net.path('scan'), card = net.path('pat-a', 'card');
  const records = async () => (await net.of('pat-a', 'patient', 'records', '--verify')).records;
  const syncUntil = (holds, what) => until(what, async () => {
    if ((await records()).every(holds)) return true;
    await net.of('pat-a', 'patient', 'sync');
    return false;
  });
  expect((await run(net.lab, ['scan', '--new', '--out', scan])).status === 0, 'no scan');
  await syncUntil(({ state }) => state === 'anchored', 'her records are anchored');
  await net.of('pat-a', 'patient', 'biometrics', 'enrol', '--scan', scan, '--holder', 'h3');
  await net.of('pat-a', 'patient', 'publish');
  await syncUntil(({ indexed }) => indexed, 'her index is whole');
  const opened = await net.of(agent.doctor, 'doctor', 'emergency', 'open', '--patient', card, '--scan', scan, '--reason', 'unconscious', ...net.withPin);
  const newest = opened.entries.find(({ title }) => title.includes('kit') || title.includes('Observation')) ?? opened.entries[0];
  await net.of(agent.doctor, 'doctor', 'emergency', 'read', '--case', opened.case, '--records', `${newest.hospital}:${newest.place}`, '--out', net.path('urgent'),
    ...net.withPin);
  const token = await agent.token('the emergency room', 'read');
  const { body } = await agent.must(200, 'AuditEvent?purpose=BTG', { token });
  const [first, second] = resourcesOf(body);
  expect(resourcesOf(body).length === 2 && first.outcomeDesc === 'unconscious', JSON.stringify(body));
  const { reference } = second.entity[1].what;
  const { body: record } = await agent.must(200, reference, { token });
  expect(record.description === newest.title, JSON.stringify([record, newest]));
  await agent.must(200, record.content[0].attachment.url, { token });
}

// Records that have left the chart are a gap, and not a finding of nothing.
async function endedConsent(agent, id) {
  const token = await agent.token('the ward', 'read');
  const allergies = async () => JSON.stringify((await agent.must(200, `AllergyIntolerance?patient=${id}`, { token })).body);
  const sentence = 'ended on or before';
  expect(!(await allergies()).includes(sentence), 'it warns while the consent lasts');
  const { grants } = await net.of('pat-b', 'patient', 'grants');
  for (const { grant } of grants.filter(({ doctor }) => doctor.includes(agent.doctor))) await net.of('pat-b', 'patient', 'revoke', '--grant', grant);
  const { summary } = await net.of(agent.doctor, 'doctor', 'chart', '--patient', net.path('pat-b', 'card'));
  expect(summary.gaps.join().includes(sentence) && !summary.is_complete, JSON.stringify(summary.completeness));
  expect((await allergies()).includes(sentence), 'FHIR does not warn');
}

// While a hospital does not answer, what is written is kept, what is missing is named, and neither costs anything.
async function silence(net, writer, reader, token, patient) {
  await share(net, { patient: 'pat-b', hospital: 'h1', records: ['1.1', '2.1'], who: writer.doctor, uses: 1 });
  const body = { resourceType: 'Observation', status: 'final', code: { text: 'Pulse' }, subject: { reference: `Patient/${patient}` }, valueString: '72' };
  const post = { method: 'POST', token, body };
  const documents = async () => resourcesOf((await writer.must(200, `DocumentReference?patient=${patient}`, { token })).body);
  const granted = (await documents()).find(({ description }) => description.startsWith('pat-b'));

  await net.daemon('h1').stop();
  const { headers } = await writer.must(202, 'Observation', post);
  expect((await writer.must(202, 'Observation', post)).headers.get('location') === headers.get('location'), 'it was signed twice');
  const { body: batch } = await writer.must(200, '', { ...post, body: { resourceType: 'Bundle', type: 'batch', entry: [
    { resource: body, request: { method: 'POST', url: 'Observation' } }, { request: { method: 'GET', url: `Patient/${patient}` } }] } });
  const [kept, read] = batch.entry;
  expect(kept.response.outcome.issue[0].diagnostics.includes('Do not send it again') && read.resource.id === patient, JSON.stringify(batch));
  // Authors read their own copy. Without one, as for a note written with an earlier release, the hospital is needed.
  await writer.must(200, `Binary/${granted.id}`, { token });
  const copy = readdirSync(net.path(writer.doctor), { recursive: true }).find((name) => name.includes(granted.id));
  rmSync(net.path(writer.doctor, copy));
  await writer.refused(503, 'no node answered', `Binary/${granted.id}`, { token });
  const { body: part } = await writer.must(200, `Patient/${patient}/$everything`, { token });
  const issues = part.entry.filter(({ search }) => search.mode === 'outcome').flatMap(({ resource }) => resource.issue);
  expect(issues.some(({ expression }) => expression?.[0] === `DocumentReference/${granted.id}`), JSON.stringify(issues));
  expect(!issues.some(({ diagnostics }) => /not loaded|not available/.test(diagnostics)), 'a missing letter has its own issue, and is also counted as a gap');

  await net.start('h1');
  await net.of(writer.doctor, 'doctor', 'sync');
  expect((await writer.must(200, 'Observation', post)).headers.get('location') === headers.get('location'), 'it was written twice');
  await writer.must(200, `Binary/${granted.id}`, { token });
  const range = await writer.ask(`Binary/${granted.id}`, { token, accept: 'application/octet-stream', range: 'bytes=0-2' });
  expect(range.status === 206 && range.text.length === 3, `${range.status}: ${range.text}`);
}

// One search finds out that a hospital hangs. The next ones name the gap without waiting, except when the agent tries it again.
async function hanging(agent, id) {
  const token = await agent.token('a ward with many screens', 'read'), { pid } = net.daemon('h1');
  process.kill(pid, 'SIGSTOP');
  try {
    const waits = [];
    for (let i = 0; i < 12; i++) {
      const began = performance.now();
      const { text } = await agent.must(200, `AllergyIntolerance?patient=${id}`, { token });
      waits.push(Math.round(performance.now() - began));
      expect(/has not confirmed its records|has not answered|urgent records of/.test(text), text);
    }
    expect(waits.filter((ms) => ms > 4000).length <= 3, `the searches took ${waits} ms`);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

async function step(title, work) {
  const began = Date.now();
  const result = await work();
  console.log(`ok      ${title} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
  return result;
}

async function main() {
  await step('a devnet', () => net.up());
  for (const name of Object.keys(people)) await net.of(name, 'patient', 'visit', '--hospital', 'h1');
  const writer = await agentOf('dr-lee', net.port + 44), reader = await agentOf('dr-okafor', net.port + 45);
  await step('without a token', () => withoutToken(writer));
  await step('what a token is for', () => rights(writer));
  await step('too many values', () => manyValues(writer));
  const token = await writer.token('the hospital', 'read,write,ask');
  const ids = {};
  await step('all the records of the demo go in, once', async () => {
    ids['pat-a'] = await write(writer, token, 'pat-a', 24);
    ids['pat-b'] = await write(writer, token, 'pat-b', 22);
  });
  await step('the patients have them', () => until('the patients have 25 and 23 records', async () => {
    for (const name of Object.keys(people)) await net.of(name, 'patient', 'sync');
    return Promise.all(Object.keys(people).map(async (name) => (await net.of(name, 'patient', 'records')).records.length));
  }, { holds: (counts) => counts.join() === '25,23' }));
  await step('another doctor reads them, and nothing is lost', async () => {
    const her = await readAll(reader, 'pat-a', ids['pat-a']);
    await readAll(reader, 'pat-b', ids['pat-b']);
    await details(reader, her);
    await cutoff(reader, her);
  });
  await step('clients of others', () => clients(net, writer, token, ids['pat-a']));
  await step('a hospital that does not answer', () => silence(net, writer, reader, token, ids['pat-b']));
  await step('an emergency', () => emergency(net, reader));
  await step('a consent that has ended', () => endedConsent(reader, ids['pat-b']));
  await step('a hospital that hangs', () => hanging(reader, ids['pat-a']));
  await step('stopped as soon as it has spoken', stoppedAtOnce);
  await step('from other computers by TLS alone', elsewhere);
  for (const agent of agents) await agent.stop();
  await net.down();
}

try {
  await main();
  console.log('ok');
} catch (error) {
  for (const name of [...net.servers, ...agents.map(({ doctor }) => `${doctor}.agent`)]) console.error(`${name}: ${net.daemon(name).errors.split('\n').slice(-2).join(' | ')}`);
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
}
for (const agent of agents) await agent.daemon.stop();
await net.reset();
