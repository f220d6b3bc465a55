// One code from the front desk enrols, links or re-admits, before and after the authority's hand-over.
//   node desk_code_test.mjs BUILD
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { untilPublished, writeNote } from './notes.mjs';

const net = new Devnet({ ...forTest('desk_code'), keepsAuthority: true });
const app = (folder, ...args) => net.of(folder, 'patient', ...args);
const invite = async (hospital, ...args) => (await net.of(hospital, 'hospital', 'invite', '--role', 'patient', ...args)).invitation;
const inviteNew = (hospital, name) => invite(hospital, '--known-as', name, '--born', '1980-03-02', '--yes');
const inviteAgain = (hospital, patient) => invite(hospital, '--patient', patient, '--reason', 'passport shown');
const has = (folder, { htxm }) =>
  eventually(`${folder} has the record`, async () => (await app(folder, 'records')).records.find((one) => one.htxm === htxm));

async function expectOneEntry(hospital, name, identity) {
  const { patients } = await net.of(hospital, 'hospital', 'patients');
  const { namesakes } = await net.of(hospital, 'hospital', 'namesakes', '--known-as', name, '--born', '1980-03-02');
  for (const found of [patients.filter((one) => one.known_as === name && !one.replaced_by), namesakes])
    assert.deepEqual(
      found.map((one) => one.patient),
      [identity],
    );
  assert.deepEqual(
    (await net.of(hospital, 'hospital', 'invitations')).invitations.filter((one) => one.known_as === name),
    [],
  );
}

async function linking(name, identity) {
  const code = await inviteNew('h2', name);
  const checked = await app(name, 'check-code', code);
  assert.deepEqual([checked.match, checked.code.state, checked.code.name], ['same', 'unused', name]);
  assert.equal((await app(name, 'use-code', code)).first, true);
  assert.equal((await app(name, 'start', code)).identity, identity);
  await expectOneEntry('h2', name, identity);
  await assert.rejects(app('finder', 'start', code), /token_used/);
  await assert.rejects(app('pat-b', 'use-code', code, '--yes'), /token_used/);

  const childs = await inviteNew('h1', 'Twin');
  await assert.rejects(app(name, 'use-code', childs), /The code is for: Twin/);
  await assert.rejects(app(name, 'use-code', childs, '--yes'), /code_other_person/);
  await assert.rejects(app('pat-b', 'use-code', childs), /no name is registered/);
  assert.equal((await app(name, 'check-code', childs)).code.state, 'unused');
}

async function story(name) {
  const [copy, newPhone] = [`${name}-copy`, `${name}-new`];
  const { identity } = await app(name, 'start', await inviteNew('h1', name));
  const status = await app(name, 'status', '--offline');
  assert.deepEqual([status.name, status.born, status.representative], [name, '1980-03-02', null]);
  cpSync(net.path(name), net.path(copy), { recursive: true });
  await linking(name, identity);
  const [first, second] = [await writeNote(net, 'dr-lee', name, 'first'), await writeNote(net, 'dr-chen', name, 'second')];
  await untilPublished(net, 'h2');
  const grant = await share(net, { patient: name, hospital: 'h2', records: [second.place] });

  // An app that works loses nothing.
  assert.equal((await app(name, 'use-code', await inviteAgain('h2', identity))).first, false);
  verified(await fetch(net, grant), 1);
  assert.equal((await app(name, 'records')).records.length, 2);

  // An old copy cannot learn the agreement from the other device while the mailbox host is down.
  await net.daemon('h1').stop();
  assert.equal((await app(copy, 'use-code', await inviteAgain('h2', identity))).first, true);
  await net.start('h1');
  assert.notEqual((await has(copy, second)).place, second.place);
  assert.match((await fetch(net, grant)).err, /grant_forged/);

  // A new phone without the recovery code. Only the newest code counts.
  const [mislaid, code] = [await inviteAgain('h1', identity), await inviteAgain('h1', identity)];
  await assert.rejects(app('finder', 'start', mislaid), /token_expired/);
  const renewed = (await app(newPhone, 'start', code)).identity;
  await app(newPhone, 'start', code);
  await has(newPhone, first);
  await app(newPhone, 'use-code', await inviteAgain('h2', identity));
  await has(newPhone, second);
  for (const hospital of ['h1', 'h2']) await expectOneEntry(hospital, name, renewed);
  await assert.rejects(inviteAgain('h1', identity), /patient_unregistered/);
  await assert.rejects(invite('h1', '--patient', renewed), /--reason/);
}

await runAndReset(net, async () => {
  await net.up();
  await story('Ann');
  await net.handOver();
  await story('Bea');
  await net.down();
});
