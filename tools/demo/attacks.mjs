// The demo's chapters in which something goes wrong: a doctor loses his licence, somebody cheats, a hospital fails.
import { cpSync } from 'node:fs';
import { hospitals, patients } from '../devnet/world.mjs';
import { doctor, fetch, share, shareAll, verified } from './consent.mjs';
import { expect, expectRefusal } from './story.mjs';

// A doctor's licence is revoked, and given back.
export async function trust(story, net) {
  story.chapter('trust');
  const asked = [['pat-a', 'h1'], ['pat-a', 'h2'], ['pat-a', 'h3'], ['pat-b', 'h4']];
  let grants;
  await story.step('grants', async () => {
    const records = {};
    for (const name of patients) records[name] = (await net.of(name, 'patient', 'records')).records;
    grants = await shareAll(net, asked.map(([patient, hospital]) => (
      { patient, hospital, records: [records[patient].find((one) => one.hospital.includes(hospital)).place] })));
    return { grants: grants.length };
  });
  const nodes = Object.entries(net.network.hospitals).flatMap(([name, { sup }]) => ['--node', `${name}=${sup}`]);
  const licence = ['--licence', net.path(`${doctor}.licence`), ...nodes];
  await story.step('licence', async () => {
    await net.of('h4', 'hospital', 'revoke', ...licence);
    for (const grant of grants) await story.until(() => fetch(net, grant), (outcome) => outcome.status !== 0);
    for (const grant of grants) expectRefusal(await fetch(net, grant), 'doctor_revoked');
    return { hospitals: grants.length };
  });
  await story.step('reinstated', async () => {
    await net.of('h4', 'hospital', 'reinstate', ...licence);
    for (const grant of grants) {
      verified(await story.until(() => fetch(net, grant), (outcome) => outcome.status === 0, { show: (outcome) => outcome.err }), 1);
    }
    return { hospitals: grants.length };
  });
}

// Who cheats is refused, each for his reason; and what is killed comes back.
export async function attacks(story, net) {
  story.chapter('attacks');
  const { records } = await net.of('pat-a', 'patient', 'records');
  const at = (hospital) => records.filter((one) => one.hospital.includes(hospital));
  const lab = (...args) => net.labCall('attack', ...args, ...net.words);
  const grant = await share(net, { patient: 'pat-a', hospital: 'h2', records: [at('h2')[0].place] });
  await story.step('forged', async () => expectRefusal(await lab('forged-grant', '--dir', net.path(doctor), '--grant', grant), 'grant_forged'));
  await story.step('replay', async () => {
    verified(await fetch(net, grant), 1);
    return expectRefusal(await lab('replay', '--dir', net.path('dr-lee'), '--from', net.path(doctor), '--grant', grant), 'caller_other');
  });
  await story.step('stolen', async () => expectRefusal(await lab('stolen-grant', '--dir', net.path('dr-lee'), '--from', net.path(doctor), '--grant', grant), 'grant_not_for_us'));
  await story.step('tampered', async () => {
    const record = at('h3')[0];
    const wanted = await share(net, { patient: 'pat-a', hospital: 'h3', records: [record.place] });
    await net.daemon('h3').stop();
    const done = await lab('tampered-record', '--dir', net.path('h3'), '--record', record.htxm);
    expect(done.status === 0, done.err);
    await net.start('h3');
    return expectRefusal(await fetch(net, wanted), 'record_hash');
  });

  story.chapter('failure');
  await story.step('killed', async () => {
    const before = await net.of('h1', 'hospital', 'status');
    const wanted = await share(net, { patient: 'pat-a', hospital: 'h1', records: [at('h1')[0].place] });
    await net.daemon('h2').stop({ signal: 'SIGKILL' });
    verified(await fetch(net, wanted), 1);
    const after = await story.until(() => net.of('h1', 'hospital', 'status'), (now) => now.sup > before.sup && now.med > before.med);
    await net.start('h2');
    verified(await story.until(() => fetch(net, grant), (outcome) => outcome.status === 0, { show: (outcome) => outcome.err }), 1);
    return { sup: after.sup - before.sup, med: after.med - before.med };
  });
  await story.step('audit', async () => {
    let entries = 0;
    for (const name of hospitals) {
      const done = await net.of(name, 'hospital', 'audit');
      expect(done.ok, JSON.stringify(done));
      entries += done.entries;
    }
    return { entries };
  });
  await story.step('verify', async () => {
    await net.down();
    const heights = [];
    for (const name of hospitals) heights.push(await net.of(name, 'chain', 'verify'));
    return { sup: heights[0].sup_height, med: heights[0].height, records: heights[0].records, hospitals: heights.length };
  });
  await story.step('block', async () => {
    const copy = 'h4.changed';  // the hospital itself may go on after the story
    cpSync(net.path('h4'), net.path(copy), { recursive: true });
    const done = await lab('tampered-block', '--dir', net.path(copy));
    expect(done.status === 0, done.err);
    const outcome = await net.attemptOf(copy, 'chain', 'verify');
    expect(outcome.status !== 0, 'a tampered block was not noticed');
    return { said: outcome.err.split('\n').at(-1).replace(/^caduceus: /, '') };
  });
}
