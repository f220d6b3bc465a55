// One invitation takes a patient, or a doctor, from nothing to the first record: also when the start is killed again and again, and when the hospital
// is down meanwhile. Who has no good invitation is told what to do.
//   node start_test.mjs BUILD
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('start'));
const about = (value) => JSON.stringify(value).slice(0, 800);
const invite = (hospital, role, ...more) => net.of(hospital, 'hospital', 'invite', '--role', role, ...more);
const start = (folder, role, invitation) => net.attemptOf(folder, role, 'start', invitation);

// Who is told that an answer took too long, as on a busy machine, does as after any interruption: the same again.
async function starts(folder, role, invitation) {
  let ended = await start(folder, role, invitation);
  for (let again = 0; again < 3 && ended.err.includes('in time'); ++again) ended = await start(folder, role, invitation);
  expect(ended.status === 0, `${role} start: ${ended.err}`);
  return ended.json;
}
async function refused(why, folder, role, invitation) {
  const { status, err } = await start(folder, role, invitation);
  expect(status === 1 && err.includes(why), `${role} start: expected "${why}", not ${status}: ${err}`);
}
async function killed(folder, role, invitation, after) {
  const child = spawn(net.program, [role, 'start', invitation, '--dir', net.path(folder), ...net.words], { stdio: 'ignore' });
  const timer = setTimeout(() => child.kill('SIGKILL'), after);
  await once(child, 'close');
  clearTimeout(timer);
}
async function writes(doctor, folder, text) {
  const note = net.path(`${doctor}.txt`);
  writeFileSync(note, text);
  return net.of(doctor, 'doctor', 'write', '--patient', net.path(folder, 'card'), note);
}
function has(folder, count) {
  return until(`${folder} has ${count} records`, () => net.of(folder, 'patient', 'records'), { holds: ({ records }) => records.length === count });
}

async function aPatientWhoIsInterrupted() {
  const invited = await invite('h1', 'patient', '--known-as', '王小明', '--born', '1950-03-02');
  expect(invited.invitation.length <= 400, `too long for a phone: ${invited.invitation}`);
  for (const after of [100, 500, 900, 1400, 2000, 3000]) await killed('ann', 'patient', invited.invitation, after);
  const ann = await starts('ann', 'patient', invited.invitation);
  expect(ann.identity === invited.identity && ann.hospital === 'h1', about(ann));
  await writes('dr-lee', 'ann', 'first visit\n');
  await has('ann', 1);
  const again = await starts('ann', 'patient', invited.invitation);
  expect(about(again) === about(ann), about(again));

  const { patients: [known, ...others] } = await net.of('h1', 'hospital', 'patients');
  expect(known.patient === ann.identity && known.known_as === '王小明' && known.born === '1950-03-02' && !others.length, about([known, ...others]));
  expect((await net.of('h2', 'hospital', 'patients')).patients.length === 0, 'another hospital knows her name');
  return invited.invitation;
}

async function aHospitalThatIsDown() {
  const { invitation, identity } = await invite('h2', 'patient', '--known-as', 'Bea', '--out', net.path('bea.txt'));
  await net.daemon('h2').stop();
  const another = await net.attemptOf('h2', 'hospital', 'invite', '--role', 'patient');
  expect(another.status === 1 && another.err.includes('node must be running'), `an invitation while the node is down: ${another.err}`);
  await refused('will resume from here', 'bea', 'patient', invitation);
  await net.start('h2');
  const bea = await starts('bea', 'patient', net.path('bea.txt'));
  expect(bea.identity === identity, about(bea));
  const { patients } = await net.of('h2', 'hospital', 'patients');
  expect(patients.length === 1 && patients[0].known_as === 'Bea', about(patients));
}

async function aDoctor() {
  const { invitation } = await invite('h1', 'doctor', '--name', 'dr-new.h1');
  expect(invitation.length <= 400, `too long for a phone: ${invitation}`);
  await refused('caduceus doctor start', 'nobody', 'patient', invitation);
  for (const after of [300, 1200, 2500]) await killed('dr-new', 'doctor', invitation, after);
  const doctor = await starts('dr-new', 'doctor', `caduceus:${invitation}`);
  expect(doctor.identity === 'doctor:dr-new.h1#1' && doctor.device === 0, about(doctor));
  await writes('dr-new', 'ann', 'second visit\n');
  await has('ann', 2);
  const { doctors } = await net.of('h1', 'hospital', 'doctors');
  expect(doctors.some((one) => one.doctor === doctor.identity && one.expires === doctor.expires), about(doctors));
  await net.of('h1', 'hospital', 'revoke', '--doctor', 'dr-new.h1');
}

async function aBadInvitation(used) {
  await refused('token_used', 'thief', 'patient', used);
  await refused('invitation_damaged', 'nobody', 'patient', used.slice(0, -7));
  await refused('there is no file', 'nobody', 'patient', net.path('invitation.txt'));
  const { invitation } = await invite('h3', 'patient', '--known-as', 'Someone Else');
  await refused('patient use-code', 'ann', 'patient', invitation);
}

async function main() {
  await net.up();
  const used = await aPatientWhoIsInterrupted();
  await aHospitalThatIsDown();
  await aDoctor();
  await aBadInvitation(used);
  await net.down();
}

await runAndReset(net, main);
