// Plays several lives at once in one new network. They wait for each other at each change of the network.
import { secretWeights } from './exits.ts';
import type { KnownFault } from './known_faults.ts';
import { Life, type Weights } from './life.ts';
import { Network, type Programs } from './network.ts';
import { outageWeights, weightsWhileClosed } from './outages.ts';
import { changeOf, scheduleOf, scheduleWithOutages, scheduleWithSecrets } from './schedule.ts';
import { type Step, textOf } from './steps.ts';
import { Twins, twinSchedule, twinStride, twinWeights } from './twins.ts';

export interface Setting extends Programs {
  faults: KnownFault[];
  /** Keeps the network's directory, and is told where it is. */
  keep?: (folder: string) => void;
}

/** Plays a life's events up to the next change of the network, which has this place in the schedule. */
type Player = (life: Life, period: number, batch: Life[]) => Promise<void>;

async function playBatch(setting: Setting, schedules: Step[][], play: Player) {
  const net = new Network(setting);
  const lives = schedules.map((_, index) => new Life(net, index, setting.faults));
  const living = () => lives.filter(({ isOver }) => !isOver);
  // An interrupted run would leave its servers behind, because they have sessions of their own.
  let closing: Promise<never> | undefined;
  const interrupt = () => {
    closing = net.close(false).then(() => process.exit(130));
  };
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, interrupt);
  try {
    await net.found();
    await Promise.all(lives.map(({ family }) => family.hireDoctors()));
    for (let period = 0; ; ++period) {
      await Promise.all(living().map((life) => play(life, period, lives)));
      const next = schedules[0]?.[period];
      if (!next || living().length === 0) return lives;
      const stepOf = (life: Life) => schedules[life.family.index]?.[period] as Step;
      await changeOf(next)?.apply(net, next.args, (work) => Promise.all(living().map((life) => life.during(stepOf(life), work))));
      await Promise.all(living().map((life) => life.play(stepOf(life))));
    }
  } finally {
    // The errors that an interruption causes are of no interest.
    await closing;
    for (const signal of ['SIGINT', 'SIGTERM']) process.off(signal, interrupt);
    await net.close(setting.keep !== undefined);
    setting.keep?.(net.dir);
  }
}

/** The kinds of lives, each with its usual number of events. Those of outages and secrets end with each hospital down in turn. */
export const themes = {
  mixed: { length: 60, scheduleOf, weights: {} },
  outages: { length: 36, scheduleOf: scheduleWithOutages, weights: outageWeights },
  secrets: { length: 44, scheduleOf: scheduleWithSecrets, weights: secretWeights },
  twins: { length: 44, scheduleOf: twinSchedule, weights: twinWeights },
};

/** What decides the lives of a seed. */
export interface Plan {
  length: number;
  weights: Weights;
  theme: keyof typeof themes;
}

/** The first life of each pair plays for both. */
function playTwins(setting: Setting, seed: number, count: number, { length, weights }: Plan) {
  const schedule = twinSchedule(seed, length);
  return playBatch(setting, Array(count).fill(schedule), async (life, period, batch) => {
    const { index } = life.family;
    if (index % 2 === 1) return;
    const twins = new Twins(life, batch[index + 1] as Life, `${seed}.${index}`);
    const end = schedule[period]?.id ?? (length + 1) * twinStride;
    for (let id = (schedule[period - 1]?.id ?? 0) + twinStride; id < end && !twins.isOver; id += twinStride) await twins.play(id, weights);
    if (period === schedule.length) await twins.compareAll();
  });
}

/** Plays the random lives that a seed names. */
export function playSeed(setting: Setting, seed: number, count: number, { length, weights, theme }: Plan) {
  const schedule = themes[theme].scheduleOf(seed, length);
  const closing = schedule.find(({ event }) => event === 'closeApps')?.id ?? Infinity;
  const weightsAt = (id: number) => ({ ...themes[theme].weights, ...weights, ...(id > closing && weightsWhileClosed) });
  if (theme === 'twins') return playTwins(setting, seed, count, { length, weights: weightsAt(0), theme });
  return playBatch(setting, Array(count).fill(schedule), async (life, period) => {
    const end = schedule[period]?.id ?? length + 1;
    for (let id = (schedule[period - 1]?.id ?? 0) + 1; id < end && !life.isOver; ++id) {
      const step = life.draw(`${seed}.${life.family.index}`, id, weightsAt(id));
      if (step) await life.play(step);
    }
  });
}

/** Plays given sequences of steps, and returns their lives in the same order. Those with the same changes of the network share one. */
export async function playSequences(setting: Setting, sequences: Step[][], onEnd?: (life: Life, index: number) => void): Promise<Life[]> {
  const scheduleText = (steps: Step[]) =>
    steps
      .filter(changeOf)
      .map((step) => textOf({ ...step, id: 0 }))
      .join();
  const lives = new Map<Step[], Life>();
  for (const text of new Set(sequences.map(scheduleText))) {
    const group = sequences.filter((steps) => scheduleText(steps) === text);
    for (let from = 0; from < group.length; from += Network.mostLives) {
      const batch = group.slice(from, from + Network.mostLives);
      const schedules = batch.map((steps) => steps.filter(changeOf));
      const played = await playBatch(setting, schedules, async (life, period) => {
        const [steps = [], schedule = []] = [batch[life.family.index], schedules[life.family.index]];
        const isNow = ({ id }: Step) => id > (schedule[period - 1]?.id ?? 0) && id < (schedule[period]?.id ?? Infinity);
        for (const step of steps.filter(isNow)) if (!life.isOver) await life.play(step);
      });
      for (const [index, life] of played.entries()) {
        lives.set(batch[index] as Step[], life);
        onEnd?.(life, sequences.indexOf(batch[index] as Step[]));
      }
    }
  }
  return sequences.map((steps) => lives.get(steps) as Life);
}
