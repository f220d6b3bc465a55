// Tests `hospital join` with mistakes, interruptions and too few approvals. operations_test.mjs follows the guide's commands.
//   node join_test.mjs BUILD
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { DevnetWithNewcomers } from './newcomers.mjs';

const net = new DevnetWithNewcomers({ ...forTest('join'), keepsAuthority: true });
const invitation = (name) => net.path(`${name}.invitation`);
const join = (name, ...more) =>
  net.attemptOf(name, 'hospital', 'join', invitation(name), '--host', '127.0.0.1', '--port', net.portsOf(name).sup.split(':')[1], ...more);
const admit = (member, ...how) => net.of(member, 'hospital', 'admit', ...how);

async function applyBeforeTheHandOver(id) {
  const token = (role, name) =>
    net.call(
      'pkg',
      'token',
      '--dir',
      net.path('authority'),
      '--role',
      role,
      '--name',
      name,
      '--address',
      net.network.pkg,
      '--out',
      invitation(name),
    );
  await token('miner', 'm3');
  assert.match((await join('m3')).err, /not for a hospital/);
  await token('hospital', 'h6');
  for (const host of ['h6.example:7001', 'https://h6.example', '0.0.0.0', 'h6 example']) {
    assert.match((await net.attemptOf('h6', 'hospital', 'join', invitation('h6'), '--host', host)).err, /--host takes/);
  }
  assert.ok(!existsSync(net.path('h6')) && !existsSync(net.path('m3')));
  assert.match((await join('h6', '--network-id', id)).err, /add --genesis and --network/);
  assert.equal((await join('h6', '--network-id', id, ...net.where)).json.state, 'applied');
}

async function getKeysApproved() {
  await net.of('h1', 'hospital', 'invite', '--role', 'hospital', '--name', 'h5', '--out', invitation('h5'));
  const { status, json } = await join('h5');
  assert.deepEqual([status, json.state], [1, 'waiting']);
  await admit('h2', '--hospital', 'h5', '--fingerprint', json.fingerprint);
  assert.deepEqual((await join('h5')).json, json, 'two of four approve no keys');
  const { motions } = await net.of('h2', 'hospital', 'members', '--hospital', 'h5');
  assert.match(motions[0].sentence, /keys of h5 await approval.*h1, h2/);
  await admit('h3', '--hospital', 'h5', '--fingerprint', json.fingerprint);
  return json.fingerprint;
}

async function applyDespiteMistakes(id) {
  await eventually('h5 has keys, and asks for the id', async () => /--network-id/.test((await join('h5')).err));
  assert.match((await join('h5', '--network-id', id.slice(0, 8))).err, /first 32 digits/);
  const forged = await join('h5', '--network-id', 'ab'.repeat(32));
  assert.match(forged.err, /do not join/);
  assert.ok(!forged.err.includes(id) && !existsSync(net.path('h5', 'genesis')));
  const spoken = id.slice(0, 32).toUpperCase().replace(/.{4}/g, '$& ');
  assert.match((await join('h5', '--network-id', spoken, '--out', net.path('nowhere', 'application'))).err, /nowhere/);
  const taken = ['--host', '127.0.0.1', '--port', net.portsOf('h1').sup.split(':')[1]];
  assert.match((await net.attemptOf('h5', 'hospital', 'join', invitation('h5'), ...taken)).err, /is the address of h1/);

  await net.daemon('h1').stop();
  const { json, err } = await join('h5');
  assert.equal(json?.state, 'applied', err);
  await net.start('h1');
  await net.start('h5');
  assert.deepEqual((await join('h5')).json, json, 'the fingerprint stays the same');
  return ['--application', json.file, '--fingerprint', json.fingerprint];
}

await runAndReset(net, async () => {
  await net.up();
  net.newcomers.push('h5', 'h6');
  const { network: id } = await net.call('consortium', 'show', net.path('genesis'));
  await applyBeforeTheHandOver(id);
  await net.handOver();
  const first = await getKeysApproved();
  const application = await applyDespiteMistakes(id);
  await assert.rejects(admit('h2', ...application.slice(0, -1), first), /fingerprint of the first approval/);
  for (const member of ['h2', 'h3']) await admit(member, ...application);
  assert.deepEqual((await net.membersAt('h2')).members, ['h1', 'h2', 'h3', 'h4']);
  await admit('h4', ...application);
  await eventually('h5 is a member', async () => (await join('h5')).json?.state === 'member');
  await eventually('h5 holds a share', async () => (await net.of('h5', 'hospital', 'shares')).holders.includes('h5'));
  await net.of('pat-a', 'patient', 'sync');
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h5');
  assert.equal((await net.of('h5', 'hospital', 'status')).patients, 1);
});
