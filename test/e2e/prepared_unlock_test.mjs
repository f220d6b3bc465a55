// A running agent prepares an emergency unlock before the doctor confirms it. Nothing is logged or counted until then. Afterwards the
// allergy takes one Argon2id and eleven round trips, and neither the preparation nor the kept key of the PIN replaces a check.
//   LD_PRELOAD=BUILD/test/libcheap_argon2.so node prepared_unlock_test.mjs BUILD    That library counts the runs of Argon2id.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { addEmergencyPatient, confirmEmergency, untilIndexed } from './emergency_patient.mjs';
import { DoctorApp } from './history/doctor_app.mjs';
import { RoundTrips } from './round_trips.mjs';
import { networkWith } from './slow_links.mjs';

// The network that other stories copy has keystores of the real Argon2id.
const net = new Devnet({ ...forTest('prepared-unlock'), isCopied: false });
const counter = new RoundTrips();
const records = 6;
const runsFile = net.path('argon2-runs');
const withAgent = (doctor, work) => DoctorApp.during(net, doctor, work, { CADUCEUS_ARGON2_LOG: runsFile });
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const prepare = async (app, shown) => app.call('emergency-locks', await app.present(shown));

async function argon2RunsOf(work) {
  writeFileSync(runsFile, '');
  await work();
  return readFileSync(runsFile, 'utf8').split('\n').length - 1;
}

const emergenciesLogged = async () => (await patient('accesses')).accesses.length;

// A hospital's doctors may unlock a patient's index three times a day, so the later unlocks would fail if these were counted.
async function preparingLeavesNoTrace(app, { card, finger }) {
  const runs = await argon2RunsOf(async () => {
    for (const shown of [card, finger, card, card]) assert.equal((await prepare(app, shown)).patient, finger.known);
  });
  assert.equal(runs, 1, "the patient's account is derived once");
  assert.deepEqual((await app.call('emergency-cases', { offline: true })).cases, []);
  assert.equal(await emergenciesLogged(), 0);
  const unconfirmed = { ...(await app.present(card)), reason: 'unconscious', pin: '000000' };
  await assert.rejects(app.call('emergency-open', unconfirmed), /not the PIN that you chose/);
  assert.equal(await emergenciesLogged(), 0);
}

// A count of round trips errs only upwards, so one that is too high is taken again.
async function allergyInElevenTrips(app, card) {
  for (let attempt = 0; attempt < 3; ++attempt) {
    await prepare(app, card);
    let counted;
    const runs = await argon2RunsOf(async () => {
      counted = await counter.during(app.pid, () => confirmEmergency(app, card));
    });
    console.log(`from the confirmation to the allergy: ${counted.trips} round trips, ${runs} Argon2id`);
    assert.equal(runs, 1);
    if (counted.trips <= 11) return counted.result;
  }
  assert.fail('the allergy takes more than eleven round trips');
}

async function everyReadNeedsThePin(app, id) {
  const [{ entries }] = (await app.call('emergency-cases', { offline: true, case: id })).cases;
  const read = (pin) =>
    app.call('emergency-read', { case: id, records: [`${entries[0].hospital}:${entries[0].place}`], out: 'again', pin });
  assert.equal(await argon2RunsOf(() => read(net.pin)), 0);
  await assert.rejects(read(undefined), /PIN/);
  await assert.rejects(read('000000'), /not the PIN that you chose/);
  assert.equal(await argon2RunsOf(() => read(net.pin)), 1, 'a wrong PIN removes the kept key');
}

async function onlyThePresentedFingerCounts(app, finger) {
  await prepare(app, finger);
  await assert.rejects(confirmEmergency(app, { ...finger, scan: await net.touches(2, '5-6') }), /biometrics_differ/);
  await prepare(app, finger);
  assert.equal(await argon2RunsOf(() => confirmEmergency(app, finger)), 1);
}

// The finger's guess was made for the keyslot that the new card replaces.
async function aNewKeyslotOutranksThePreparation(app, { card, finger }) {
  await prepare(app, finger);
  await patient('emergency', 'card', '--renew', '--out', net.path('new.card'));
  await untilIndexed(net, records);
  await confirmEmergency(app, finger);
  await assert.rejects(prepare(app, card), /card_cancelled/);
}

await runAndReset(net, async () => {
  await net.up();
  const shown = await addEmergencyPatient(net, records);
  const relayed = await networkWith(net, 'relayed.json', (hospital, address) => counter.relay(hospital, address));
  await net.of('dr-okafor', 'doctor', 'init', ...relayed, '--licence', net.path('dr-okafor.licence'));
  await withAgent('dr-okafor', async (app) => {
    await preparingLeavesNoTrace(app, shown);
    await everyReadNeedsThePin(app, await allergyInElevenTrips(app, shown.card));
  });
  assert((await emergenciesLogged()) > 0);
  await withAgent('dr-garcia', (app) => onlyThePresentedFingerCounts(app, shown.finger));
  await withAgent('dr-chen', (app) => aNewKeyslotOutranksThePreparation(app, shown));
  await net.down();
});
