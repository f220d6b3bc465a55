// Damages valid FHIR, HL7 v2 and CDA inputs, sends them through every way in, and compares the answers with the patient's chart.
//   tsx main.ts BUILD [--cases N]
// Each command gets N damaged inputs, and each server eight times as many. CADUCEUS_SEED chooses them, and a larger N only adds more.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import type { OwnChart } from '../../web/src/api_types.ts';
import { Dice } from '../care/dice.ts';
import { askSyncedWallet, linkPatient } from '../e2e/feeds/patients.mjs';
import { Agent } from '../e2e/fhir/agent.mjs';
import { type Damage, damaged, damages } from './damages.ts';
import { type Input, numberSystem, patient, validInput } from './inputs.ts';
import { type Answer, judgeDamaged, judgeValid, Shown } from './verdict.ts';
import { doctor, doctorsFile, fhirService, hospital, hospitalImport, mllp, upload, type Way } from './ways.ts';

const { values } = parseArgs({ allowPositionals: true, options: { cases: { type: 'string', default: '15' } } });
assert(/^\d+$/.test(values.cases), `--cases takes a whole number, and not "${values.cases}".`);
const seed = process.env.CADUCEUS_SEED || '1';

interface Case {
  way: string;
  input: Input;
  /** A valid input has no damage. */
  damage?: Damage;
  change?: string;
  file: string;
  answer: Answer;
}

const settings = forTest('damaged-inputs');
const net = new Devnet(settings);
// These ports lie between the miners' and the first hospital's.
const [feedPort, mllpPort, agentPort] = [settings.port + 3, settings.port + 4, settings.port + 5];
const kept = mkdtempSync(join(tmpdir(), 'damaged-inputs-kept-'));
const cases: Case[] = [];

async function send(way: Way, one: Pick<Case, 'input' | 'damage' | 'change'>) {
  const { name, shape, format, text } = one.input;
  const ending = shape === 'NDJSON' ? 'ndjson' : { FHIR: 'json', 'HL7 v2': 'hl7', CDA: 'xml' }[format];
  const file = join(kept, String(cases.length), `${name}.${ending}`);
  mkdirSync(dirname(file));
  writeFileSync(file, text);
  const answer = await way.send(one.input, file).catch((error): Answer => ({ outcome: 'failed', complaints: '', text: String(error) }));
  writeFileSync(`${dirname(file)}.answer`, answer.text);
  cases.push({ ...one, way: way.name, file, answer });
}

/** The valid inputs come last, so they also show that the damaged ones have left the way in working. */
async function sendAll(way: Way) {
  for (let index = 0; index < Number(values.cases) * (way.isServer ? 8 : 1); index++) {
    const place = `${seed} ${way.name} ${index}`;
    const dice = new Dice(`damage ${place}`);
    const damage = dice.pick(damages);
    await send(way, { damage, ...damaged(validInput(dice.pick(way.shapes), place), damage, dice) });
  }
  for (const shape of new Set(way.shapes)) await send(way, { input: validInput(shape, `${seed} ${way.name} ${shape}`) });
  const outcomes = cases.filter((one) => one.way === way.name && one.damage).map(({ answer }) => answer.outcome);
  console.log(`${way.name}: ${outcomes.filter((one) => one === 'refused').length} of ${outcomes.length} damaged inputs were refused`);
}

async function sendThroughEveryWay(identity: string) {
  await sendAll(upload(net));
  await sendAll(doctorsFile(net));
  const agent = await Agent.start(net, doctor, agentPort);
  try {
    const fileHeaders = { 'x-security-context': `Patient/${/[0-9a-f]{20,}/.exec(identity)}` };
    await sendAll(fhirService("the doctor's FHIR service", agent.base, await agent.token('ward', 'write'), fileHeaders));
  } finally {
    await agent.stop();
  }
  const { token } = await net.of(hospital, 'hospital', 'token', 'make', '--name', 'ehr');
  await sendAll(fhirService("the hospital's FHIR feed", `http://127.0.0.1:${feedPort}/fhir/R4`, token));
  await sendAll(mllp(mllpPort));
  await sendAll(hospitalImport(net));
}

/** Returns the report of each failed case, by the kind of failure. */
function failuresIn(shown: Shown) {
  const kinds = new Map<string, string[]>();
  for (const { way, input, damage, change, file, answer } of cases) {
    const failure = (damage ? judgeDamaged : judgeValid)(input, answer, shown);
    if (!failure) continue;
    const kind = `${way}, ${input.format}, ${damage ?? 'no damage'}: ${failure.fault}`;
    const report = [
      `  seed ${seed}, ${input.shape}: ${file}`,
      `damage:  ${change ?? 'none'}`,
      `entries: ${failure.entries.map(({ word, section }) => `${word} (${section})`).join(', ')}`,
      `answer:  ${answer.text.replace(/\s+/g, ' ').slice(0, 600)}`,
    ];
    kinds.set(kind, [...(kinds.get(kind) ?? []), report.join('\n    ')]);
  }
  return kinds;
}

/** A wallet may need several rounds for so many records, so a chart with failures is read again until it has stopped growing. */
async function judgeByChart() {
  let known = -1;
  return until('the chart stops growing', async () => {
    const chart: OwnChart = await askSyncedWallet(net, hospital, patient.wallet, 'summary');
    writeFileSync(join(kept, 'chart.json'), JSON.stringify(chart));
    const shown = new Shown(chart);
    const [failures, hasGrown] = [failuresIn(shown), shown.words.size > known];
    known = shown.words.size;
    return failures.size > 0 && hasGrown ? undefined : failures;
  });
}

await runAndReset(net, async () => {
  console.log(`seed ${seed}`);
  Object.assign(net.serveOptions, { [hospital]: ['--fhir', `127.0.0.1:${feedPort}`, '--mllp', `127.0.0.1:${mllpPort}`] });
  await net.up();
  await net.of(hospital, 'hospital', 'identifiers', '--system', numberSystem);
  await sendThroughEveryWay(await linkPatient(net, hospital, patient));
  const failures = await judgeByChart();
  for (const [kind, reports] of failures) console.log(`\n${kind} (${reports.length})\n${reports.join('\n')}`);
  assert(
    failures.size === 0,
    `${failures.size} kinds of failure with CADUCEUS_SEED=${seed}. ${kept} has all inputs, answers and the chart.`,
  );
  rmSync(kept, { recursive: true });
});
