// The events cover the operations that write, and their steps can be written down and read again.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { events, leftOut, topics } from './events/index.ts';
import { secretWeights } from './exits.ts';
import { fixedFaults } from './fixed_faults.ts';
import { knownFaults } from './known_faults.ts';
import { changeOf, faultOfSchedule, scheduleOf, scheduleWithOutages, scheduleWithSecrets } from './schedule.ts';
import { parseSteps, type Step, textOf } from './steps.ts';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');

test('every operation that writes is part of an event, or is left out for a reason', () => {
  // The build fails while this file differs from the program's table of operations.
  const declared = [...read('../../web/src/api_types.ts').matchAll(/input: (Patient|Doctor|Hospital)Inputs\["(.+?)"\].*writes: true/g)];
  const writing = declared.map(([, party = '', name]) => `${party.toLowerCase()} ${name}`);
  assert.ok(writing.includes('patient grant') && writing.includes('hospital erase'), 'the table of operations was not understood');

  const files = readdirSync(new URL('events', import.meta.url)).filter((name) => name !== 'index.ts');
  const sources = ['looks.ts', ...files.map((name) => `events/${name}`)].map(read).join();
  const reasoned = Object.values(leftOut).flat();
  const isPlayed = (operation: string) => sources.includes(`'${operation}'`);
  assert.deepEqual(
    writing.filter((operation) => !isPlayed(operation) && !reasoned.includes(operation)),
    [],
    'these need an event in test/lives/events',
  );
  assert.deepEqual(
    reasoned.filter((operation) => isPlayed(operation) || !writing.includes(operation)),
    [],
    'these need no reason any more',
  );
});

test('the model imports nothing', () => {
  assert.doesNotMatch(read('truth.ts'), /^import /m);
});

test('a printed step is read as the same step', () => {
  const steps: Step[] = [
    { id: 3, event: 'feed', args: { who: 'child', at: 'h1' } },
    { id: 9, event: 'stop', args: { fact: 3, by: 'staff-h2' } },
  ];
  assert.deepEqual(parseSteps(steps.map(textOf).join('\n')), steps);
  assert.deepEqual(
    parseSteps('join; 5 firstCard; emergency').map(({ id }) => id),
    [1, 5, 6],
  );
  assert.throws(() => parseSteps('feed at h1'), /is no step/);
  assert.throws(() => parseSteps('2 join; 2 firstCard'), /have to rise/);
});

test("a seed's schedule is always the same, and the seeds together have every change and pass every deadline", () => {
  const schedules = Array.from({ length: 200 }, (_, seed) => scheduleOf(seed, 60));
  assert.deepEqual(scheduleOf(7, 60), schedules[7]);
  assert.deepEqual(
    schedules.flatMap((steps) => faultOfSchedule(steps) ?? []),
    [],
  );
  assert.ok(schedules.every((steps) => steps.every(({ id }, index) => id > (steps[index - 1]?.id ?? 0) && id <= 60)));
  assert.deepEqual(new Set(schedules.flat().map(({ event }) => event)), new Set(['days', 'down', 'up', 'restore']));
  const longest = Math.max(...schedules.map((steps) => steps.reduce((sum, { args }) => sum + Number(args.count ?? 0), 0)));
  assert.ok(longest > 90);
  assert.match(faultOfSchedule(parseSteps('down at=h1; days count=2')) ?? '', /Step 2 does not fit/);
  assert.match(faultOfSchedule(parseSteps('days count=7')) ?? '', /even number/);
});

test('lives with outages close their apps, let a month pass, and end with the comparison', () => {
  for (const length of [10, 11, 36, 60]) {
    for (let seed = 0; seed < 50; ++seed) {
      const steps = scheduleWithOutages(seed, length);
      assert.equal(faultOfSchedule(steps), undefined);
      assert.ok(steps.every(({ id }, index) => id > (steps[index - 1]?.id ?? 0) && id <= length));
      assert.deepEqual(
        steps.slice(-3).map((step) => textOf({ ...step, id: 0 })),
        ['0 closeApps', '0 days count=32', '0 outages'],
      );
    }
  }
});

test('lives with secrets close their apps, and end with the comparison', () => {
  for (const length of [10, 11, 44, 60]) {
    for (let seed = 0; seed < 50; ++seed) {
      const steps = scheduleWithSecrets(seed, length);
      assert.equal(faultOfSchedule(steps), undefined);
      assert.ok(steps.every(({ id }, index) => id > (steps[index - 1]?.id ?? 0) && id <= length));
      assert.deepEqual(
        steps.slice(-2).map(({ event }) => event),
        ['closeApps', 'outages'],
      );
    }
  }
  assert.deepEqual(
    Object.keys(secretWeights).filter((name) => !(name in events) && !(name in topics) && !name.includes('=')),
    [],
  );
});

test('each known fault has a name of its own, and an example that consists of events', () => {
  assert.equal(new Set(knownFaults.map(({ id }) => id)).size, knownFaults.length);
  const steps = [...knownFaults.map(({ example }) => example), ...Object.values(fixedFaults)].flatMap(parseSteps);
  assert.deepEqual(
    steps.filter((step) => !(step.event in events) && !changeOf(step)),
    [],
  );
});
