// Shortening finds the steps that a failure needs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultOfSchedule, scheduleOf } from './schedule.ts';
import { shrink } from './shrink.ts';
import type { Step } from './steps.ts';

const schedule = scheduleOf(1, 60);
const life: Step[] = Array.from({ length: 60 }, (_, index) => index + 1).map(
  (id) => schedule.find((step) => step.id === id) ?? { id, event: 'feed', args: { who: id % 3 === 0 ? 'child' : 'adult' } },
);

/** Shortens the life for a fault that needs these steps. Returns the ids that are left, and how many candidates were played. */
async function shortened(needed: number[], hasTime = () => true) {
  let count = 0;
  const trial = async (candidates: Step[][]) =>
    candidates.map((steps) => {
      ++count;
      assert.equal(faultOfSchedule(steps), undefined);
      const isFailing = needed.every((id) => steps.some((step) => step.id === id));
      return isFailing ? steps.filter(({ id }) => id <= Math.max(...needed)) : undefined;
    });
  return { ids: (await shrink(life, trial, hasTime)).map(({ id }) => id), count };
}

test('only the needed events are left, after fewer trials than the life has steps', async () => {
  const { ids, count } = await shortened([1, 20, 22, 58]);
  assert.deepEqual(ids, [1, 20, 22, 58]);
  assert.ok(count < life.length, `${count} trials`);
});

test('a needed change of the network stays, and the others go', async () => {
  const days = schedule.find(({ event }) => event === 'days')?.id ?? 0;
  assert.deepEqual((await shortened([2, days, 58])).ids, [2, days, 58]);
});

test('without time, the sequence stays whole', async () => {
  assert.deepEqual(await shortened([1, 58], () => false), { ids: life.map(({ id }) => id), count: 0 });
});
