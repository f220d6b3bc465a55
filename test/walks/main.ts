// ./dev sim --what walks. docs/reference/testing.md explains the walks, and `usage` below has the options.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { Random } from '../lives/random.ts';
import { shrink } from '../lives/shrink.ts';
import { parseSteps, type Step, textOf } from '../lives/steps.ts';
import { Atlas } from './atlas.ts';
import { apps, type Cast } from './casts.ts';
import { nextStep } from './choice.ts';
import { Violation } from './model.ts';
import { surnameOf } from './names.ts';
import { type AppName, Network } from './network.ts';
import { Walk } from './walk.ts';
import { type Browser, type Context, openProfile, Window } from './window.ts';

const usage = `usage: ./dev sim [WALKS] --what walks [OPTIONS]
Walks through the web apps in Chromium, disturbs them at random, and checks what becomes of people and of typed text.
  --seed N            the first seed (1); the seeds take the apps in turn
  --app NAME          only this app: ${Object.keys(apps).join(', ')}
  --steps N           the length of a walk (60)
  --list              also lists the pages and forms that were reached, and the controls that were never pressed
  --shrink-minutes N  how long to shorten the first failing walk (3); with 0 it is printed whole
  --replay STEPS      plays these steps in the app of --app, as a failure prints them, and shows the page after each
  --program FILE      the program caduceus to test, such as a released one`;

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
const { values } = parseArgs({
  args: process.argv.slice(3),
  options: { walks: text, seed: text, app: text, steps: text, list: flag, 'shrink-minutes': text, replay: text, program: text, help: flag },
});

function refuse(message: string): never {
  console.error(`walks: ${message}\n./dev sim --what walks --help lists the options.`);
  process.exit(2);
}

function numberOf(option: 'walks' | 'seed' | 'steps' | 'shrink-minutes', usual: number) {
  const given = values[option] ?? String(usual);
  return /^\d{1,15}$/.test(given) ? Number(given) : refuse(`--${option} takes a whole number, and not "${given}".`);
}

if (values.help) {
  console.log(usage);
  process.exit(0);
}
const [count, firstSeed, length, minutes] = [
  numberOf('walks', 6),
  numberOf('seed', 1),
  numberOf('steps', 60),
  numberOf('shrink-minutes', 3),
];
const names = (Object.keys(apps) as AppName[]).filter((name) => name === (values.app ?? name));
if (names.length === 0) refuse(`There is no app "${values.app}".`);
if (values.replay !== undefined && !values.app) refuse('--replay needs --app.');
const given = values.replay === undefined ? undefined : parseSteps(values.replay);

const net = new Network(values.program && resolve(values.program));
const atlases = { wallet: new Atlas(), doctor: new Atlas(), console: new Atlas() };
const casts = new Map<AppName, { cast: Cast; context: Context; walks: number }>();
let castCount = 0;

async function castFor(browser: Browser, app: AppName) {
  const old = casts.get(app);
  if (old && ++old.walks <= apps[app].walksPerCast) return old;
  await old?.context.close();
  const context = await openProfile(browser, apps[app].viewport);
  const made = { context, cast: await apps[app].cast(net, surnameOf(++castCount), context), walks: 1 };
  casts.set(app, made);
  return made;
}

interface Outcome {
  steps: Step[];
  violation?: Violation;
  screen?: string;
}

async function walkThrough(browser: Browser, app: AppName, play: (walk: Walk) => Promise<void>): Promise<Outcome> {
  const { cast, context } = await castFor(browser, app);
  const page = await context.newPage();
  const walk = new Walk(net, app, cast, new Window(page), atlases[app]);
  try {
    await play(walk);
    await walk.finish();
    return { steps: walk.steps };
  } catch (error) {
    const violation = error instanceof Violation ? error : new Violation('page fault', (error as Error).stack ?? String(error));
    return { steps: walk.steps, violation, screen: `${walk.view?.header} | ${walk.view?.text.slice(0, 700)}` };
  } finally {
    if (walk.isDown) await net.restart(walk.hospital);
    if (walk.isStaff) await context.request.post(new URL('/api/v1/house/sign-out', cast.address).href, { data: '' });
    await page.close();
  }
}

const bySeed = (seed: number) => async (walk: Walk) => {
  const [first, ...others] = Object.keys(walk.cast.accounts);
  const random = new Random(`walk ${seed}`);
  await walk.play({ id: 1, event: 'open', args: first ? { as: random.pick(walk.app === 'doctor' ? [first] : [first, ...others]) } : {} });
  for (let id = 2; id <= length; ++id) await walk.play(nextStep(walk, id, new Random(`walk ${seed} step ${id}`)));
};

const bySteps = (steps: Step[], isShown: boolean) => async (walk: Walk) => {
  if (steps[0]?.event !== 'open') await walk.play({ id: 0, event: 'open', args: {} });
  for (const step of steps) {
    const isPlayed = await walk.play(step);
    const { person = 'nobody', heading, dialog, errors } = walk.view;
    if (isShown)
      console.log(
        `${textOf(step)}\n    ${isPlayed ? '' : 'NOT PLAYED; '}${[person, heading, dialog, ...errors].filter(Boolean).join(' | ')}`,
      );
  }
};

function printFailure(app: AppName, { steps, violation, screen }: Outcome) {
  const program = values.program ? ` --program ${values.program}` : '';
  console.log(`  ${violation?.rule}: ${violation?.message}\n  the screen: ${screen}`);
  console.log(`./dev sim --what walks --app ${app}${program} --replay '\n${steps.map((step) => `  ${textOf(step)}`).join('\n')}'`);
}

async function shortened(browser: Browser, app: AppName, failed: Outcome) {
  const end = performance.now() + minutes * 60_000;
  const hasTime = () => performance.now() < end;
  const outcomes = [failed];
  const trial = async (candidates: Step[][]) => {
    const results = [];
    for (const steps of candidates) {
      const outcome = hasTime() ? await walkThrough(browser, app, bySteps(steps, false)) : undefined;
      if (outcome && outcome.violation?.rule === failed.violation?.rule) outcomes.push(outcome);
      results.push(outcome === outcomes.at(-1) ? outcome?.steps : undefined);
    }
    return results;
  };
  const steps = await shrink(failed.steps, trial, hasTime);
  return outcomes.find((one) => one.steps === steps) ?? failed;
}

async function playSeeds(browser: Browser) {
  const failed: string[] = [];
  for (let seed = firstSeed; seed < firstSeed + count; ++seed) {
    const [app, began] = [names[seed % names.length] as AppName, performance.now()];
    const outcome = await walkThrough(browser, app, bySeed(seed));
    const seconds = Math.round((performance.now() - began) / 1000);
    console.log(`${outcome.violation ? 'FAILED' : 'ok    '}  seed ${seed}, ${app}: ${outcome.steps.length} steps in ${seconds} s`);
    if (!outcome.violation) continue;
    printFailure(app, failed.length === 0 ? await shortened(browser, app, outcome) : outcome);
    failed.push(`seed ${seed}, ${app}, ${outcome.violation.rule}: ${outcome.violation.message.split('\n')[0]}`);
  }
  for (const app of names) console.log(`${app}: ${atlases[app].report(!!values.list)}`);
  assert(failed.length === 0, `${failed.length} of ${count} walks:\n${failed.join('\n')}`);
}

async function replay(browser: Browser, app: AppName, steps: Step[]) {
  const outcome = await walkThrough(browser, app, bySteps(steps, true));
  if (outcome.violation) printFailure(app, outcome);
  assert(!outcome.violation, 'A check does not hold.');
  assert(
    steps.every((step) => outcome.steps.includes(step)),
    'Not every step was played.',
  );
}

// An interrupted run would leave its servers behind, because they have sessions of their own.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => net.reset().finally(() => process.exit(130)));

await runAndReset(net, async () => {
  await net.found();
  const browser = (await openBrowser()) as Browser;
  try {
    await (given ? replay(browser, names[0] as AppName, given) : playSeeds(browser));
  } finally {
    await browser.close();
  }
});
