// A clerk erases records in the staff portal: they are a named gap, and return unless a colleague approves and a week passes. A restore
// lists the erasures that it would repeat and those that it cancels, and the operator rejects one.
//   node erasure_test.mjs BUILD
import assert from 'node:assert/strict';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, namesOf } from './consents.mjs';
import { goToDay, untilPublished, writeNote } from './notes.mjs';

const net = new Devnet(forTest('erasure'));
const portal = `127.0.0.1:${net.port + 48}`;
const passphrase = 'four words nobody guesses';
const hospital = (...args) => net.of('h1', 'hospital', ...args, '--lang', 'en');
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const doctor = (who, command, ...args) => net.of(who, 'doctor', command, '--patient', net.path('pat-a', 'card'), ...args, '--lang', 'en');
const chart = async (who = 'dr-okafor') => (await doctor(who, 'chart')).summary;
const written = async (...args) => (await doctor('dr-lee', ...args)).records[0].htxm;
net.serveOptions.h1 = ['--pages', portal, '--doctors', net.path('doctors')];

async function stateOf(htxm) {
  const { erased, hidden } = (await hospital('records')).records.find((one) => one.htxm === htxm);
  return (erased && 'erased') || (hidden ? 'hidden' : 'readable');
}
const inWallet = async (htxm) => (await patient('records')).records.find((one) => one.htxm === htxm).state;

async function newClerk(name) {
  writeFileSync(net.path('staff-passphrase'), passphrase, { mode: 0o600 });
  await net.call('hospital', 'clerk', '--dir', net.path('h1'), '--name', name, '--new-passphrase-file', net.path('staff-passphrase'));
  const signedIn = await fetch(`http://${portal}/api/v1/house/sign-in?name=${name}`, { method: 'POST', body: passphrase });
  const headers = { cookie: signedIn.headers.get('set-cookie').split(';')[0], 'content-type': 'application/json' };
  return async (operation, input) => {
    const response = await fetch(`http://${portal}/api/v1/hospital/${operation}`, { method: 'POST', headers, body: JSON.stringify(input) });
    const answer = await response.json();
    assert.ok(response.ok, JSON.stringify(answer));
    return answer.report;
  };
}
const order = async (clerk, record) => ({ order: (await clerk('erase', { record, reason: 'duplicate' })).order.order });

function expectGap(seen) {
  assert.deepEqual([namesOf(seen.allergies), seen.is_complete], [[], false]);
  assert.match(seen.sources.alert.text, /hidden pending erasure \(2: .*Allergy recorded/);
}
const expectWhole = (seen) => assert.deepEqual([seen.allergies, seen.medicines].map(namesOf), [['Penicillin'], []]);

async function hideAndUndo(clerk, records) {
  const orders = [];
  for (const record of records) orders.push(await order(clerk, record));
  await assert.rejects(clerk('approve', orders[0]), /order_own/);
  for (const who of ['dr-okafor', 'dr-lee']) expectGap(await chart(who));
  const emergency = (...args) => net.attemptOf('dr-chen', 'doctor', 'emergency', ...args, ...net.withPin, '--lang', 'en');
  const opened = await emergency('open', '--card', net.path('emergency-card'), '--reason', 'unconscious');
  assert.equal(opened.status, 0, opened.err);
  const read = async () => (await emergency('read', '--case', opened.json.case, '--all', '--out', net.path('seen'))).json.summary;
  expectGap(await read());
  assert.notEqual(await inWallet(records[0]), 'erased');
  const offered = await eventually('the proposal marks the hidden records', async () => {
    const { records: all } = await patient('proposal', '--all');
    return all.some((one) => one.hidden) && all;
  });
  assert.equal(offered.filter((one) => one.hidden).length, records.length);
  assert.doesNotMatch(JSON.stringify(offered), /front desk/);
  for (const one of orders) await clerk('cancel-order', one);
  for (const seen of [await chart(), await chart('dr-lee'), await read()]) expectWhole(seen);
}

async function undoOperatorsErasure(clerk, record) {
  await assert.rejects(clerk('erase', { record, reason: 'now', immediately: true }), /destroys no record at once/);
  const made = await hospital('erase', '--record', record, '--reason', 'by mistake');
  assert.deepEqual([made.erased, made.order.state, await stateOf(record)], [false, 'approved', 'hidden']);
  await hospital('cancel-order', '--order', made.order.order);
  expectWhole(await chart());
  const notice = await eventually('the patient has a notice', async () => {
    await patient('sync');
    return (await patient('records')).records.find((one) => one.title.includes('has requested a change'));
  });
  await assert.rejects(hospital('erase', '--record', notice.htxm, '--reason', 'tidying up'), /only be destroyed with --immediately/);
}

async function restore() {
  await net.daemon('h1').stop();
  rmSync(net.path('h1'), { recursive: true });
  return hospital('restore', '--from', net.path('backup'), '--old-machine-is-off');
}
const verdicts = ({ erasures }) => erasures.map((one) => [one.htxm, one.rejected]);

await runAndReset(net, async () => {
  mkdirSync(net.path('doctors'), { mode: 0o700 });
  await net.up();
  await eventually('the network has level 3', async () => (await hospital('members')).level >= 3);
  await patient('visit', '--hospital', 'h1');
  await written('prescribe', '--medicine', 'Warfarin', '--dosage', '5 mg daily');
  await consent(net, 'dr-okafor', 'pat-a', { options: ['--follow'] });
  const allergy = await written('allergy', '--substance', 'Penicillin', '--reaction', 'anaphylaxis');
  const stop = await written('stop', '--entry', 'warfarin', '--reason', 'bleeding');
  const { htxm: misfiled } = await writeNote(net, 'dr-lee', 'pat-a', 'misfiled');
  await untilPublished(net, 'h1');
  await patient('emergency', 'card', '--out', net.path('emergency-card'));
  await eventually('the card works', () => patient('sync').then((now) => !now.locks_pending && now.not_in_index === 0));
  expectWhole(await chart());
  const [clerk, colleague] = [await newClerk('colin'), await newClerk('mei')];
  await hideAndUndo(clerk, [allergy, stop]);
  await undoOperatorsErasure(clerk, allergy);

  const [, undone, approved] = [await order(clerk, allergy), await order(clerk, stop), await order(clerk, misfiled)];
  for (const one of [undone, approved]) await colleague('approve', one);
  await hospital('backup', '--out', net.path('backup'));
  await clerk('cancel-order', undone);
  assert.equal(await stateOf(misfiled), 'hidden');
  await net.waitForSup(await goToDay(net, 8));
  await eventually('the approved erasure is final', async () => (await stateOf(misfiled)) === 'erased');
  await eventually('the unapproved one has lapsed', async () => (await stateOf(allergy)) === 'readable');
  expectWhole(await chart());

  // The cutoff counts in seconds.
  const { erased_at } = (await hospital('records')).records.find((one) => one.htxm === misfiled);
  await net.waitForSup(erased_at + 2000);
  const { time } = await hospital('erase', '--immediately', '--record', allergy, '--reason', 'by mistake');
  assert.deepEqual((await chart()).allergies, []);
  await eventually('the wallet has the receipt', async () => (await inWallet(allergy)) === 'erased');
  assert.match((await patient('summary', '--lang', 'en')).gaps.join(), /has erased are not in this summary \(1\)/);
  const restored = await restore();
  assert.deepEqual(restored.cancelled_erasures, [], 'each order of the backup was undone, has lapsed or was carried out');
  assert.deepEqual(verdicts(restored), [
    [misfiled, false],
    [allergy, false],
  ]);
  await assert.rejects(hospital('reject-erasures', '--after', 'yesterday'), /give the moment as a date/);
  const chosen = [
    [misfiled, false],
    [allergy, true],
  ];
  assert.deepEqual(verdicts(await hospital('reject-erasures', '--after', new Date(time).toISOString())), chosen);
  await net.start('h1');
  await eventually('the earlier erasure is repeated', async () => (await stateOf(misfiled)) === 'erased');
  assert.equal(await stateOf(stop), 'readable', 'the restore has lost the undo');
  expectWhole(await chart());
  await eventually('the wallet has the record back', async () => (await patient('sync')) && (await inWallet(allergy)) !== 'erased');

  await eventually('an erasure is ordered', () => hospital('erase', '--record', stop, '--reason', 'newer than the backup'));
  // An erasure is answered once the journal has all that was queued.
  await eventually('the rejection is on SUP', () => hospital('erase', '--immediately', '--record', misfiled, '--reason', 'again'));
  const again = await restore();
  assert.deepEqual(verdicts(again), chosen);
  assert.deepEqual(
    again.cancelled_erasures.map((one) => one.htxm),
    [stop],
  );
  await net.start('h1');
  const isWarned = async () => (await hospital('status')).warnings.some((one) => one.includes(stop.slice(0, 16)));
  await eventually('the status names the cancelled erasure', isWarned);
  await eventually('it is ordered again', () => hospital('erase', '--record', stop, '--reason', 'after the restore'));
  assert.ok(!(await isWarned()));
});
