// A doctor's running agent stops showing what was erased or revoked, in commands and in FHIR, and deletes its copies, which
// are encrypted. A file that the doctor saved stays.
//   node readers_test.mjs BUILD
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { doctor, share } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { Agent } from './fhir/agent.mjs';
import { untilPublished, writeNote } from './notes.mjs';

const net = new Devnet(forTest('readers'));
const chart = () => net.of(doctor, 'doctor', 'chart', '--patient', net.path('pat-a', 'card'));
const employment = (what) => net.of('h4', 'hospital', what, '--doctor', `${doctor}.h4`);
const copies = () =>
  readdirSync(net.path(doctor, 'received'), { recursive: true })
    .filter((name) => name.endsWith('.txt'))
    .map((name) => net.path(doctor, 'received', name));

async function throughFhir(agent, grant, erased) {
  const token = await agent.token('ward', 'read');
  const documents = async () =>
    JSON.parse((await agent.ask('DocumentReference', { token })).text).entry?.map((one) => one.resource.id) ?? [];
  const read = (id) => agent.ask(`Binary/${id}`, { token, accept: '*/*' });
  const ids = await documents();
  assert.equal(ids.length, 2);
  for (const id of ids) assert.match((await read(id)).text, /penicillin/);
  assert.equal(copies().length, 2);
  for (const file of copies()) assert.doesNotMatch(readFileSync(file, 'latin1'), /penicillin/);

  await net.of('h1', 'hospital', 'erase', '--immediately', '--record', erased.htxm, '--reason', 'on request');
  await eventually('the erased record is gone', async () => (await documents()).length === 1 && copies().length === 1);
  await net.of('pat-a', 'patient', 'revoke', '--grant', grant);
  await eventually('the other copy is gone', () => copies().length === 0);
  for (const id of ids) assert.equal((await read(id)).status, 404);
  assert.doesNotMatch((await agent.ask('Consent', { token })).text, /"status": ?"active"|penicillin/);
}

await runAndReset(net, async () => {
  await net.up();
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h1');
  const kept = await writeNote(net, 'dr-lee', 'pat-a', 'allergic to penicillin');
  const erased = await writeNote(net, 'dr-lee', 'pat-a', 'given penicillin');
  await untilPublished(net, 'h1');
  const grantOf = (...records) => share(net, { patient: 'pat-a', hospital: 'h1', records: records.map((one) => one.place) });
  const both = await grantOf(kept, erased);
  const agent = await Agent.start(net, doctor, net.port + 47);
  try {
    await throughFhir(agent, both, erased);
  } finally {
    await agent.stop();
  }
  await net.of('pat-a', 'patient', 'sync');
  const { accesses } = await net.of('pat-a', 'patient', 'accesses');
  assert.deepEqual(
    accesses.map((one) => one.concern),
    [''],
    "the doctor's report and the log's entry are one access, and asking is none",
  );

  const fetchTo = (grant, ...folder) => net.of(doctor, 'doctor', 'fetch', '--grant', grant, '--out', net.path(...folder));
  const saved = await grantOf(kept);
  const [{ file }] = (await fetchTo(saved, 'saved')).records;
  await net.of('pat-a', 'patient', 'revoke', '--grant', saved);
  await assert.rejects(fetchTo(saved, 'saved'), /grant_revoked/);
  assert.deepEqual((await chart()).records, []);
  assert.equal(readFileSync(file, 'utf8'), 'allergic to penicillin');
  rmSync(file);

  // A copy outlasts its grant while another one, which has been used, covers it.
  const later = await writeNote(net, 'dr-lee', 'pat-a', 'later');
  await untilPublished(net, 'h1');
  const [narrow, wide] = [await grantOf(kept), await grantOf(kept, later)];
  await fetchTo(narrow, doctor, 'received', 'narrow');
  await net.of(doctor, 'doctor', 'fetch', '--grant', wide, '--records', later.place, '--out', net.path(doctor, 'received', 'wide'));
  await net.of('pat-a', 'patient', 'revoke', '--grant', narrow);
  assert.deepEqual([(await chart()).records.length, copies().length], [2, 2]);
  await net.of('pat-a', 'patient', 'revoke', '--grant', wide);
  assert.deepEqual([(await chart()).records, copies()], [[], []]);

  const last = await grantOf(kept);
  await fetchTo(last, doctor, 'received', 'old');
  assert.equal((await fetchTo(last, doctor, 'received', 'old')).kept, true);

  await employment('revoke');
  await assert.rejects(chart(), /doctor_revoked/);
  assert.deepEqual(copies(), []);
  assert.match((await net.attemptOf(doctor, 'doctor', 'emergency', 'cases')).err, /doctor_revoked/);
  await employment('reinstate');
  await fetchTo(last, doctor, 'received', 'old');
  assert.equal((await chart()).records.length, 1);
});
