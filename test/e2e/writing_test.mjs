// A doctor writes a record once, also when her hospital is down, in the right chart; corrects it, and withdraws another one. The patient sees both.
//   node writing_test.mjs BUILD
import { rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('writing'));
const luna = join(dirname(fileURLToPath(import.meta.url)), '../../tools/node_modules/cql-exec-fhir/test/fixtures/r4/Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json');
const card = () => ['--patient', net.path('pat-a', 'card')];
const doctor = (...args) => net.attemptOf('dr-chen', 'doctor', ...args);
const file = (name, text) => {
  writeFileSync(net.path(name), text);
  return net.path(name);
};
async function good(...args) {
  const end = await doctor(...args);
  expect(end.status === 0, `doctor ${args[0]}: ${end.err}`);
  return end.json;
}
async function refused(why, ...args) {
  const end = await doctor(...args);
  expect(end.status === 1 && end.err.includes(why), `doctor ${args[0]}: ${end.status}, ${end.err}`);
}

async function writtenOnce() {
  const letter = file('letter.txt', 'She has asthma.\n');
  const first = await good('write', ...card(), letter, '--title', 'Letter', '--date', '2023-05-17', '--keyword', 'asthma', '--patient-name', 'Ann Lee');
  expect(first.records[0].place === '1.1' && first.records[0].title === '2023-05-17 Letter', JSON.stringify(first));
  const again = await good('write', ...card(), letter, file('new.txt', 'She has a cough.\n'));
  expect(again.records[0].place === '1.1' && again.records[0].before, JSON.stringify(again));
  expect(again.records[1].place === '2.1' && !again.records[1].before, JSON.stringify(again));
}

async function writtenWhileTheHospitalIsDown() {
  const note = file('note.txt', 'Her blood pressure is high.\n');
  await net.daemon('h2').stop();
  await refused('do not write it again', 'write', ...card(), note);
  await refused('do not write it again', 'write', ...card(), note);
  rmSync(note);
  await net.start('h2');
  await good('sync');
  const { records } = await good('written', ...card());
  expect(records.length === 3 && records[2].place === '3.1' && records[2].title === 'note.txt', JSON.stringify(records));
}

async function theRightChart() {
  await refused('Luna', 'write', ...card(), luna, '--only', '0');
  const { patients } = await good('patients');
  expect(patients.length === 1 && patients[0].name === 'Ann Lee' && patients[0].records === 3, JSON.stringify(patients));
}

async function correctedAndWithdrawn() {
  const better = file('better.txt', 'She has no asthma.\n');
  const corrected = await good('correct', ...card(), '--record', '1.1', better);
  expect(corrected.records[0].place === '4.1' && corrected.records[0].replaces === '1.1', JSON.stringify(corrected));
  await refused('replaced by 4.1', 'correct', ...card(), '--record', '1.1', better);
  await refused('not a record that you wrote', 'withdraw', ...card(), '--record', '9.1', '--reason', 'x');
  await good('withdraw', ...card(), '--record', '3.1', '--reason', 'of another patient');
  await refused('withdrawn already', 'withdraw', ...card(), '--record', '3.1', '--reason', 'of another patient');
}

async function thePatientSeesIt() {
  const holds = ({ records }) => {
    const at = (place) => records.find((one) => one.place === place);
    return records.length === 5 && at('1.1').replaced_by?.includes('4.1') && at('3.1').withdrawn;
  };
  await until('the patient sees what replaces what', () => net.of('pat-a', 'patient', 'sync').then(() => net.of('pat-a', 'patient', 'records')), { holds });
}

async function lostInARestore() {
  const erased = file('erased.txt', 'To be erased.\n'), lost = file('lost.txt', 'A rash.\n'), fixed = file('fixed.txt', 'No cough.\n');
  const { htxm } = (await good('write', ...card(), erased)).records[0];
  await net.of('h2', 'hospital', 'erase', '--immediately', '--record', htxm, '--reason', 'order');
  await net.of('h2', 'hospital', 'backup', '--out', net.path('backup'));
  const withdraw = () => good('withdraw', ...card(), '--record', '4.1', '--reason', 'a mistake');
  await good('write', ...card(), lost);
  await good('correct', ...card(), '--record', '2.1', fixed);
  await withdraw();
  const late = file('late.txt', 'Erased after the backup.\n');
  await net.of('h2', 'hospital', 'erase', '--immediately', '--record', (await good('write', ...card(), late)).records[0].htxm, '--reason', 'order');
  const wrong = file('wrong.txt', 'Warfarin 50 mg.\n'), right = file('right.txt', 'Warfarin 5 mg.\n');
  await good('correct', ...card(), '--record', (await good('write', ...card(), wrong)).records[0].place, right);
  await net.daemon('h2').stop();
  rmSync(net.path('h2'), { recursive: true });
  await net.of('h2', 'hospital', 'restore', '--from', net.path('backup'), '--old-machine-is-off');
  await net.start('h2');
  const written = async () => (await good('written', ...card())).records;
  expect((await written()).filter((one) => one.lost).length === 5, 'five records are lost');
  expect((await good('write', ...card(), late)).records[0].before, 'an erased record stays erased, though no backup had it');
  await good('write', ...card(), right);
  await refused('which you corrected later', 'write', ...card(), wrong);
  const skipped = async (command) => (await good(command, ...card(), erased, lost, fixed)).records.map((one) => !!one.before).join();
  for (const command of ['check', 'write']) expect((await skipped(command)) === 'true,false,false', `${command} skips only the erased one`);
  expect((await skipped('write')) === 'true,true,true', 'they are written once');
  await withdraw();
  const all = await written();
  expect(all.length === 11 && !all.some((one) => one.lost) && all[1].replaced_by && all[3].withdrawn_by, JSON.stringify(all));
}

async function main() {
  await net.up();
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h2');
  await writtenOnce();
  await writtenWhileTheHospitalIsDown();
  await theRightChart();
  await correctedAndWithdrawn();
  await thePatientSeesIt();
  await lostInARestore();
  await net.down();
}

await runAndReset(net, main);
