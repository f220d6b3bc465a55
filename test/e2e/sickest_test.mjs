// An allergy and then very many results arrive while the wallet is closed. In an emergency the allergy is on the first screen,
// every record is read, and the next patient's card opens. The agent stays within 500 MB, and the patient sees one emergency.
//   node sickest_test.mjs BUILD [RECORDS]
import assert from 'node:assert/strict';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { DoctorApp } from './history/doctor_app.mjs';
import { addLaboratory, sendHistory } from './history/laboratory.mjs';

const records = Number(process.argv[3] ?? process.env.RECORDS ?? sized(1000, 20_000)); // The third page begins at 641.
const net = new Devnet(forTest('sickest'));
net.commandTimeout = 900_000; // One sync loads the whole history.

async function fallIll(patient, count) {
  await net.of(patient, 'patient', 'visit', '--hospital', 'h1');
  await net.of(patient, 'patient', 'emergency', 'card', '--out', net.path(`${patient}.card`));
  await sendHistory(net, (await net.of(patient, 'patient', 'status', '--offline')).identity, count);
}

await runAndReset(net, async () => {
  addLaboratory(net);
  await net.up();
  await fallIll('pat-b', 2);
  await fallIll('pat-a', records);

  const megabytes = await DoctorApp.during(net, 'dr-chen', async (app) => {
    const sickest = await app.unlock(net.path('pat-a.card'));
    const first = await app.firstScreen(sickest, records);
    assert(first.read <= 128, `${first.read} records came before the first screen`);
    const peaks = { first: app.peakMegabytes };
    await app.wholeChart(sickest, records);
    console.log('peak MB:', { ...peaks, ...(await app.openTabs(sickest)) });
    await app.firstScreen(await app.unlock(net.path('pat-b.card')), 2);
    console.log(`the agent took ${Math.round(app.peakMegabytes)} MB for ${records} records`);
    return app.peakMegabytes;
  });
  assert.doesNotMatch(net.daemon('h2').errors, /ALARM/);

  assert.equal((await net.of('pat-a', 'patient', 'sync')).anchored, records);
  const { accesses, complete } = await net.of('pat-a', 'patient', 'accesses');
  assert.deepEqual([complete, accesses.map((one) => one.concern).filter(Boolean)], [true, []]);
  assert.equal(accesses.filter((one) => one.kind === 'opened').length, 1);
  assert.equal(new Set(accesses.flatMap((one) => one.records)).size, records);
  assert(megabytes <= 500);
});
