// ./dev sim --what lives. docs/reference/testing.md explains the lives, and `usage` below has the options.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { type Plan, playSeed, playSequences, type Setting, themes } from './batch.ts';
import { events, topics } from './events/index.ts';
import { exits } from './exits.ts';
import type { Family } from './family.ts';
import { fixedFaults } from './fixed_faults.ts';
import { knownFaults } from './known_faults.ts';
import type { Life, Weights } from './life.ts';
import { Network } from './network.ts';
import { changeOf, faultOfSchedule } from './schedule.ts';
import { shrink } from './shrink.ts';
import { parseSteps, type Step, textOf } from './steps.ts';

/** So many lives that are weighted towards secrets have to come to every exit. */
const livesForAllExits = 30;
const usage = `usage: ./dev sim [LIVES] --what lives [OPTIONS]
Plays the lives of families on real hospitals, and compares what everybody sees with the truth after each event.
  --seed N            the first seed (1); each seed names a batch of ${Network.mostLives} lives, which share a network and its outages
  --events N          the length of a life (${themes.mixed.length})
  --weight NAME=N     makes an event, or the events of a topic, N times as likely; may be repeated
                      topics: ${Object.keys(topics).join(', ')}; --list shows their events
  --outages           weights the lives towards emergencies (${themes.outages.length} events). The apps then stay closed for a month, and an emergency with
                      each hospital down in turn has to show the same allergies, medicines and directives as with all four running
  --secrets           weights the lives towards secrets, their repeats and all ways of sharing (${themes.secrets.length} events), and ends them as --outages
                      does. From ${livesForAllExits} lives on, the run fails if one of those ways never had a secret to keep
  --twins             plays each life twice (${themes.twins.length} events), once with new keys at random points, and compares all screens. LIVES counts both
  --resume FILE       keeps the progress in this file, and goes on from there when the same command runs again
  --shrink-minutes N  how long to shorten the first failing life (10); with 0 it is printed whole
  --replay STEPS      plays these steps, as a failure prints them, and shows their commands
  --examples          plays the example of each known fault, and fails if one no longer shows its fault
  --regressions       plays the example of each fault that was fixed, and fails if a check does not hold
  --unlist ID         treats this known fault as a failure, which gives its shortest sequence; may be repeated
  --keep              keeps the directory of each stopped network
  --program FILE      the program caduceus to test, such as a released one`;

const aboutSteps = `the network, for --replay only: down at=h2, up at=h2, restore at=h2, days count=8 (an even number),
  closeApps (everybody makes a card and closes their app), outages (the comparison of --outages)

Every event takes who=adult|child|elder, and app=closes if the person closes their app straight afterwards. Its other arguments depend on
what has happened before. To see them, replay the step with one that it does not have, as in 'join; feed show=arguments'.`;

class UsageError extends Error {}

function numberOf(option: string, text: string) {
  if (!/^\d{1,15}(\.\d+)?$/.test(text)) throw new UsageError(`${option} takes a number such as 0, 0.5 or 3, and not "${text}".`);
  return Number(text);
}

function countOf(option: string, text: string, least = 1) {
  if (!/^\d{1,15}$/.test(text) || Number(text) < least)
    throw new UsageError(`${option} takes a whole number from ${least} on, and not "${text}".`);
  return Number(text);
}

function weightsOf(options: string[]): Weights {
  const pairs = options.map((option) => {
    const [name = '', factor = ''] = option.split('=');
    if (!Object.hasOwn(events, name) && !Object.hasOwn(topics, name))
      throw new UsageError(`There is no event or topic "${name}". --list shows them.`);
    return [name, numberOf(`--weight ${name}`, factor)];
  });
  return Object.fromEntries(pairs);
}

function stepsOf(text: string) {
  try {
    const steps = parseSteps(text);
    const unknown = steps.find((step) => !Object.hasOwn(events, step.event) && !changeOf(step));
    const fault = unknown ? `There is no event "${unknown.event}". --list shows them.` : faultOfSchedule(steps);
    if (fault || steps.length === 0) throw new Error(fault ?? '--replay needs at least one step.');
    return steps;
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

function printFailures(life: Life) {
  for (const { kind, what, command } of life.failures) console.log(`  ${kind} ${what}${command ? `\n    shown by: ${command}` : ''}`);
}

function printCommands(life: Life) {
  for (const { step, commands } of life.played) console.log([`# ${textOf(step)}`, ...commands].join('\n    '));
}

const replayCommand = (steps: Step[], again: string) =>
  `./dev sim --what lives${again} --replay '\n${steps.map((step) => `  ${textOf(step)}`).join('\n')}'`;

async function replay(setting: Setting, steps: Step[]) {
  const [life] = (await playSequences(setting, [steps])) as [Life];
  printCommands(life);
  const skipped = steps.filter(({ id }) => life.skipped.has(id));
  for (const step of skipped) console.log(`Not played: ${textOf(step)}\n    ${life.skipped.get(step.id)}`);
  if (life.met.size > 0) console.log(`Known faults: ${[...life.met].join(', ')}`);
  console.log(life.failures.length > 0 ? 'FAILED' : skipped.length > 0 ? 'Not every step was played.' : 'All checks hold.');
  printFailures(life);
  return life.failures.length === 0 && skipped.length === 0;
}

async function playExamples(setting: Setting) {
  const lives = await playSequences(
    setting,
    setting.faults.map(({ example }) => parseSteps(example)),
  );
  const stale = setting.faults.filter(({ id }, index) => {
    const life = lives[index] as Life;
    const isShown = life.met.has(id) && life.failures.length === 0;
    console.log(`${isShown ? 'ok    ' : 'FAILED'}  ${id}`);
    if (!life.met.has(id)) console.log('  It no longer appears. If it is fixed, delete its entry in test/lives/known_faults.ts.');
    if (!isShown) console.log(`  played: ${life.steps.map(textOf).join('; ')}`);
    printFailures(life);
    return !isShown;
  });
  return stale.length === 0;
}

async function playRegressions(setting: Setting) {
  const examples = Object.entries(fixedFaults);
  const holds = (life: Life) => life.failures.length === 0 && life.skipped.size === 0;
  const sequences = examples.map(([, example]) => parseSteps(example));
  const lives = await playSequences(setting, sequences, (life, index) => {
    console.log(`${holds(life) ? 'ok    ' : 'FAILED'}  ${examples[index]?.[0]}`);
    if (!holds(life)) console.log(`  ${replayCommand(sequences[index] as Step[], '')}`);
    for (const [id, reason] of life.skipped) console.log(`  Step ${id} was not played. ${reason}`);
    printFailures(life);
  });
  return lives.every(holds);
}

interface Progress {
  /** The options that decide which lives are played. */
  run: string;
  lives: number;
  seconds: number;
  events: Record<string, number>;
  met: Record<string, number>;
  failed: string[];
  compared?: Family['compared'];
  /** For each exit, the number of lives in which it had to keep a secret. */
  reached?: Record<string, number>;
}

function readProgress(file: string | undefined, run: string): Progress {
  if (!file || !existsSync(file)) return { run, lives: 0, seconds: 0, events: {}, met: {}, failed: [] };
  let progress: Progress;
  try {
    progress = { ...JSON.parse(readFileSync(file, 'utf8')) };
  } catch (error) {
    throw new UsageError(`${file} is no progress file (${(error as Error).message}). Delete it to begin again, or name another file.`);
  }
  if (progress.run !== run)
    throw new UsageError(`${file} belongs to another run (${progress.run}). Repeat those options, or name another file.`);
  console.log(`Going on after ${progress.lives} lives.`);
  return progress;
}

function printSummary({ lives, seconds, events: counts, met, failed, compared, reached }: Progress, setting: Setting) {
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const list = (title: string, items: string[]) => items.length > 0 && console.log(`${title}: ${items.join(', ')}`);
  console.log(
    `\n${lives} lives with ${total} events in ${Math.round(seconds)} s, which is ${Math.round((3600 * lives) / seconds)} lives an hour.`,
  );
  // What a short run has not reached would be most of each list.
  const listRest = (title: string, items: string[]) => items.length < 15 && list(title, items);
  listRest(
    'Events that did not happen',
    Object.keys(events).filter((event) => !counts[event]),
  );
  list(
    'Known faults, with the number of lives that met them',
    Object.entries(met)
      .sort()
      .map(([id, count]) => `${id} ${count}`),
  );
  listRest(
    'Known faults that no life met',
    setting.faults.map(({ id }) => id).filter((id) => !met[id]),
  );
  if (compared)
    console.log(
      `${compared.emergencies} emergencies during an outage were compared, with ${compared.facts} facts of the hospital that was down.`,
    );
  if (reached)
    list(
      'The number of lives in which a repeat or a stop had to be kept back',
      exits.map((exit) => `${exit} ${reached[exit] ?? 0}`),
    );
  console.log(failed.length > 0 ? `FAILED: ${failed.length} of the lives` : 'No life has failed.');
  for (const line of failed) console.log(`  ${line}`);
}

async function explain(setting: Setting, life: Life, minutes: number, again: string) {
  const [end, kind] = [performance.now() + 60_000 * minutes, life.failures[0]?.kind];
  let shortest = life;
  if (minutes > 0) console.log(`Shortening its ${life.steps.length} steps, for about ${minutes} minutes at most …`);
  const trial = async (candidates: Step[][]) => {
    const lives = await playSequences({ ...setting, keep: undefined }, candidates);
    const failing = lives.filter((one) => one.failures.some((failure) => failure.kind === kind));
    for (const one of failing) if (one.steps.length < shortest.steps.length) shortest = one;
    console.log(`  ${shortest.steps.length} steps`);
    return lives.map((one) => (failing.includes(one) ? one.steps : undefined));
  };
  if (minutes > 0 && (await trial([life.steps]))[0] === undefined)
    console.log('The same steps have passed on a new network, so the failure depends on timing or on the other lives of the batch.');
  else await shrink(life.steps, trial, () => performance.now() < end);
  if (shortest !== life) {
    printCommands(shortest);
    printFailures(shortest);
  }
  console.log(`To play it again:\n${replayCommand(shortest.steps, again)}\n`);
}

async function main() {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean' } as const;
  const options = {
    lives: text,
    seed: text,
    events: text,
    resume: text,
    'shrink-minutes': text,
    replay: text,
    program: text,
    examples: flag,
    regressions: flag,
    outages: flag,
    secrets: flag,
    twins: flag,
    keep: flag,
    list: flag,
    help: flag,
  };
  const [build = '', ...args] = process.argv.slice(2);
  const { values } = parseArgs({ args, options: { ...options, weight: { ...text, multiple: true }, unlist: { ...text, multiple: true } } });
  if (values.help) return console.log(usage);
  if (values.list) {
    for (const [topic, own] of Object.entries(topics)) console.log(`${topic}: ${Object.keys(own).join(', ')}`);
    return console.log(aboutSteps);
  }

  const unlisted = values.unlist ?? [];
  const unknown = unlisted.find((id) => !knownFaults.some((fault) => fault.id === id));
  if (unknown) throw new UsageError(`There is no known fault "${unknown}" in test/lives/known_faults.ts.`);
  const setting: Setting = {
    build: resolve(build),
    program: resolve(values.program ?? join(build, 'caduceus')),
    faults: knownFaults.filter(({ id }) => !unlisted.includes(id)),
    keep: values.keep ? (folder) => console.log(`The network's files are in ${folder}.`) : undefined,
  };
  if (!existsSync(setting.program)) throw new UsageError(`There is no program ${setting.program}.`);
  if (values.replay !== undefined) return replay(setting, stepsOf(values.replay));
  if (values.examples) return playExamples(setting);
  if (values.regressions) return playRegressions(setting);

  const [count, firstSeed] = [countOf('LIVES', values.lives ?? '12'), countOf('--seed', values.seed ?? '1', 0)];
  const [theme = 'mixed', other] = (['outages', 'secrets', 'twins'] as const).filter((one) => values[one]);
  if (other) throw new UsageError(`--${theme} and --${other} exclude each other. Give one of them.`);
  if (theme === 'twins' && count % 2 === 1) throw new UsageError('With --twins, LIVES counts both twins. Give an even number.');
  const hasOutages = theme === 'outages' || theme === 'secrets';
  const length = countOf('--events', values.events ?? `${themes[theme].length}`, hasOutages ? 10 : 1);
  const plan: Plan = { length, weights: weightsOf(values.weight ?? []), theme };
  const minutes = numberOf('--shrink-minutes', values['shrink-minutes'] ?? '10');
  const again = [...(values.program ? [` --program ${values.program}`] : []), ...unlisted.map((id) => ` --unlist ${id}`)].join('');
  const run = `--events ${length}${theme === 'mixed' ? '' : ` --${theme}`}${(values.weight ?? []).map((weight) => ` --weight ${weight}`).join('')}${again}`;
  const progress = readProgress(values.resume, `--seed ${firstSeed} ${run}`);
  while (progress.lives < count) {
    const [seed, began] = [firstSeed + Math.ceil(progress.lives / Network.mostLives), performance.now()];
    const lives = await playSeed(setting, seed, Math.min(Network.mostLives, count - progress.lives), plan);
    progress.seconds += (performance.now() - began) / 1000;
    progress.lives += lives.length;
    for (const { event } of lives.flatMap((life) => life.steps)) progress.events[event] = (progress.events[event] ?? 0) + 1;
    for (const id of lives.flatMap((life) => [...life.met])) progress.met[id] = (progress.met[id] ?? 0) + 1;
    for (const { compared } of hasOutages ? lives.map(({ family }) => family) : []) {
      const { emergencies = 0, facts = 0 } = progress.compared ?? {};
      progress.compared = { emergencies: emergencies + compared.emergencies, facts: facts + compared.facts };
    }
    if (theme === 'secrets') {
      progress.reached ??= {};
      for (const exit of lives.flatMap(({ family }) => [...family.exits.reached]))
        progress.reached[exit] = (progress.reached[exit] ?? 0) + 1;
    }
    console.log(`Seed ${seed}: ${progress.lives} of ${count} lives played, after ${Math.round(progress.seconds)} s.`);
    for (const life of lives.filter(({ failures }) => failures.length > 0)) {
      const batch = `./dev sim ${lives.length} --what lives --seed ${seed} ${run}`;
      console.log(`\nFAILED: life ${life.family.index + 1} of seed ${seed} (${batch})`);
      printFailures(life);
      await explain(setting, life, progress.failed.length === 0 ? minutes : 0, again);
      progress.failed.push(
        `seed ${seed}, life ${life.family.index + 1}: ${life.failures[0]?.kind} ${life.failures[0]?.what.split('\n')[0]}`,
      );
    }
    if (values.resume) {
      writeFileSync(`${values.resume}.new`, JSON.stringify(progress, null, 2));
      renameSync(`${values.resume}.new`, values.resume);
    }
  }
  printSummary(progress, setting);
  if (theme === 'twins') {
    const counts = ['signOutOthers', 'restoreAccess', 'comeOfAge', 'newPrintedCard'].map(
      (route) => `${route} ${progress.events[route] ?? 0}`,
    );
    console.log(`Changes of keys: ${counts.join(', ')}`);
  }
  const untried = theme === 'secrets' && count >= livesForAllExits ? exits.filter((exit) => !progress.reached?.[exit]) : [];
  if (untried.length > 0) {
    console.log(`FAILED: these lives show nothing about ${untried.join(', ')}. Play more or longer ones.`);
    return false;
  }
  if (theme === 'outages' && !progress.compared?.facts) {
    console.log('FAILED: no hospital that was down had an urgent fact, so these lives show nothing. Play more or longer ones.');
    return false;
  }
  return progress.failed.length === 0;
}

try {
  process.exitCode = (await main()) === false ? 3 : 0;
} catch (error) {
  if (!(error instanceof UsageError) && !String((error as NodeJS.ErrnoException).code).startsWith('ERR_PARSE_ARGS')) throw error;
  console.error(`lives: ${(error as Error).message}\n./dev sim --what lives --help lists the options.`);
  process.exitCode = 2;
}
