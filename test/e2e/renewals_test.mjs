// Eleven years pass, in which every certificate and licence ends and a record misses MED's deadline. Certificates renew
// themselves, the admin console renews licences, and the author's agent signs the record again.
//   node renewals_test.mjs BUILD
import assert from 'node:assert/strict';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { goToDay, writeNote } from './notes.mjs';

const net = new Devnet(forTest('renewals'));
const status = (hospital) => net.of(hospital, 'hospital', 'status');
const about = (doctor, what, ...more) =>
  net.of(net.hospitalOf(doctor), 'hospital', what, '--doctor', `${doctor}.${net.hospitalOf(doctor)}`, ...more);

async function renew(doctor) {
  const { expires } = await about(doctor, 'renew');
  assert.equal((await net.of(doctor, 'doctor', 'sync')).expires, expires);
}

await runAndReset(net, async () => {
  await net.up();
  await assert.rejects(about('dr-lee', 'renew', '--days', '30'), /already valid/);
  await about('dr-lee', 'revoke');
  await assert.rejects(about('dr-lee', 'renew'), /reinstate/);

  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h2');
  for (const name of net.miners) await net.daemon(name).stop();
  const late = await writeNote(net, 'dr-chen', 'pat-a', 'late');
  const before = await status('h1');

  const now = await goToDay(net, 11 * 365, ['h1', 'h3', 'h4', ...net.miners]);
  await eventually("MED's time has moved on", async () => (await status('h1')).med_final > before.med_final + 12);
  await net.start('h2');
  await net.waitForSup(now);
  assert.ok(before.certificate_expires < now && now < (await status('h1')).certificate_expires);

  const reinstated = await run(net.program, ['hospital', 'reinstate', '--doctor', 'dr-lee.h1', '--dir', net.path('h1'), ...net.words]);
  assert.match(reinstated.out, /the licence ended on .* hospital renew/, reinstated.err);
  for (const doctor of ['dr-chen', 'dr-okafor']) await renew(doctor);
  await eventually('the late record is on MED', async () => {
    await net.of('dr-chen', 'doctor', 'sync');
    return (await status('h2')).unpublished === 0;
  });
  assert.match(net.daemon('h2').errors, /sign them again/);
  verified(await fetch(net, await share(net, { patient: 'pat-a', hospital: 'h2', records: [late.place] })), 1);

  const { invitation } = await net.of('h1', 'hospital', 'invite', '--role', 'patient');
  await eventually('a newcomer enrols under the renewed certificate', () => net.of('newcomer', 'patient', 'start', invitation));
});
