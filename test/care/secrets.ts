// Measures how much ordinary care the judge holds back when a patient withholds one sensitive visit (docs/reference/testing.md, "Years
// of care"). A record is unrelated if its text has no word for that visit's diagnosis or medicine, in any hospital's vocabulary.
//   tsx test/care/secrets.ts CARE_CHART [--years N] [--seed N] [--show N]
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { sensitiveTherapies, type Therapy } from './catalogue.ts';
import { byHospital } from './chart.ts';
import { calendarOf, historyOf } from './history.ts';

/** The greatest share of unrelated records that each judge may hold back. Older terms keep their stricter rules, and have no goal. */
const goals = {
  'app, nothing withheld': 0,
  'hospital, nothing withheld': 0,
  app: 0.01,
  'app, emergency': 0.01,
  hospital: 0.01,
  'hospital, emergency': 0.01,
  'hospital, older terms': 1,
};
type Judge = keyof typeof goals;

interface Judged {
  related: string[];
  judges: Record<Judge, Record<string, { verdict: 'withheld' | 'repeat' | 'for safety' | 'passes'; names: string[] }>>;
}

/** Counts records. Those that are related are counted only at the hospital of the sensitive visit, whose words the judge knows. */
class Tally {
  unrelated = 0;
  heldBack = 0;
  related = { withheld: 0, repeat: 0, 'for safety': 0, passes: 0 };
  findings: string[] = [];
}

function wordsOf({ diagnosis, drugs }: Therapy) {
  const medicines = drugs.flatMap(({ products }) => products.flatMap(({ ingredient, brand }) => [...ingredient, brand]));
  return [...diagnosis.words, diagnosis.billed, ...medicines].map((word) => word.toLowerCase());
}

function judgedYear(program: string, seed: number) {
  const secret = sensitiveTherapies[seed % sensitiveTherapies.length] as Therapy;
  const { files, events } = historyOf(seed, { date: calendarOf(new Date().toISOString().slice(0, 10)), secret });
  const visit = events.find((event) => event.kind === 'visit' && event.encounter.diagnoses.includes(secret.diagnosis));
  const withheld = { words: wordsOf(secret), files: files.filter(({ event }) => event === visit).map(({ name }) => name) };
  const folder = mkdtempSync(join(tmpdir(), 'caduceus-care-'));
  try {
    for (const { name, content } of files) writeFileSync(join(folder, name), content);
    const args = ['--secret', JSON.stringify(withheld), ...byHospital(program).argsFor(files)];
    const judged = JSON.parse(
      execFileSync(program, args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 26, timeout: 300_000 }),
    ) as Judged;
    const ownFiles = new Set(files.filter(({ event }) => event.hospital === visit?.hospital).map(({ name }) => name));
    return { ...judged, ownFiles };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const text = { type: 'string' } as const;
const { values, positionals } = parseArgs({ options: { years: text, seed: text, show: text }, allowPositionals: true });
const [first, years, mostShown] = [Number(values.seed ?? 1), Number(values.years ?? 200), Number(values.show ?? 5)];
if (positionals.length !== 1 || ![first, years, mostShown].every(Number.isSafeInteger) || years < 1)
  throw new Error('usage: tsx test/care/secrets.ts CARE_CHART [--years N] [--seed N] [--show N]');

const tallies = new Map((Object.keys(goals) as Judge[]).map((judge) => [judge, new Tally()]));
for (let seed = first; seed < first + years; ++seed) {
  const { related, judges, ownFiles } = judgedYear(resolve(positionals[0] as string), seed);
  for (const [judge, tally] of tallies) {
    for (const [record, { verdict, names }] of Object.entries(judges[judge])) {
      if (related.includes(record)) {
        if (ownFiles.has(record.split(':')[0] as string)) ++tally.related[verdict];
        continue;
      }
      ++tally.unrelated;
      if (verdict === 'passes' || verdict === 'for safety') continue;
      ++tally.heldBack;
      tally.findings.push(`seed ${seed}, ${record}: ${names.join('; ')}`);
    }
  }
}

const row = (title: string, ...cells: (string | number)[]) => title.padEnd(28) + cells.map((cell) => `${cell}`.padStart(12)).join('');
for (const [judge, { findings }] of tallies)
  if (findings.length > 0 && mostShown > 0) console.log([`${judge}:`, ...findings.slice(0, mostShown)].join('\n  '));
console.log(`\n${row('', 'Unrelated records', '', '').padEnd(76)}Related records at the hospital of the sensitive visit`);
console.log(row('Judge', 'All', 'Held back', 'Share', 'Goal', 'Withheld', 'Repeats', 'For safety', 'Passed'));
for (const [judge, { unrelated, heldBack, related }] of tallies) {
  const goal = goals[judge];
  // Without a secret nothing may change. With one, the judge has to have found repeats, or the share would mean nothing.
  const isMet = goal === 0 ? heldBack + related.repeat + related['for safety'] === 0 : heldBack < goal * unrelated && related.repeat > 0;
  const shownGoal = goal === 1 ? 'none' : goal === 0 ? '0' : `< ${100 * goal} %`;
  const share = `${((100 * heldBack) / unrelated).toFixed(2)} %`;
  console.log(`${row(judge, unrelated, heldBack, share, shownGoal, ...Object.values(related))}  ${isMet ? 'ok' : 'MISSED'}`);
  if (!isMet) process.exitCode = 3;
}
console.log(`\nSeeds ${first} to ${first + years - 1}.`);
