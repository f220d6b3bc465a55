// Shortens a failing sequence of steps. Each trial needs real servers, so a round tries several candidates at once.
import { changeOf, faultOfSchedule } from './schedule.ts';
import type { Step } from './steps.ts';

/** Plays candidates. For each one that still fails, it returns the steps that were played up to the failure. */
export type Trial = (candidates: Step[][]) => Promise<(Step[] | undefined)[]>;

const without = (steps: Step[], removed: Step[]) => steps.filter((step) => !removed.some(({ id }) => id === step.id));

function partsOf(steps: Step[], count: number) {
  const size = Math.ceil(steps.length / count);
  return Array.from({ length: Math.ceil(steps.length / size) }, (_, index) => steps.slice(index * size, (index + 1) * size));
}

/** An outage is removed together with its end. */
function changesOf(steps: Step[]) {
  const changes = steps.filter(changeOf);
  return changes.flatMap((step, index) => (step.event === 'up' ? [] : [changes.slice(index, index + (step.event === 'down' ? 2 : 1))]));
}

/** Returns a sequence that still fails, and from which no single step can be removed, unless the time runs out first. */
export async function shrink(failing: Step[], trial: Trial, hasTime: () => boolean): Promise<Step[]> {
  let steps = failing;
  /** Tries the sequence without each part, and then without all parts that were not needed. Returns whether it became shorter. */
  const remove = async (parts: Step[][]) => {
    const useful = parts.filter((part) => part.length > 0 && !faultOfSchedule(without(steps, part)));
    if (useful.length === 0 || !hasTime()) return false;
    const results = await trial(useful.map((part) => without(steps, part)));
    const unneeded = useful.filter((_, index) => results[index]);
    if (unneeded.length > 1 && hasTime()) results.push(...(await trial([without(steps, unneeded.flat())])));
    const [shortest] = results.filter((result) => result !== undefined).sort((a, b) => a.length - b.length);
    steps = shortest ?? steps;
    return shortest !== undefined;
  };

  const eventsOf = () => steps.filter((step) => !changeOf(step));
  const people = new Set(eventsOf().map(({ args }) => args.who));
  if (people.size > 1) await remove([...people].map((who) => eventsOf().filter(({ args }) => args.who === who)));
  await remove([steps.filter(changeOf)]);
  for (let count = 4; hasTime(); count *= 2) {
    const isFinest = count >= eventsOf().length;
    const isShorter = await remove(partsOf(eventsOf(), count));
    if (isFinest && !isShorter && !(await remove(changesOf(steps)))) break;
  }
  return steps;
}
