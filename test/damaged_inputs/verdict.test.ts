// Shows that the verdicts can fail, and that every damage changes every kind of input.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Dice } from '../care/dice.ts';
import { damaged, damages } from './damages.ts';
import { idOf, validInput } from './inputs.ts';
import { type Answer, judgeDamaged, judgeValid, Shown } from './verdict.ts';

const input = validInput('ORU', 'example');
const [first = '', second = ''] = input.entries.map(({ word }) => word);
const answer = (outcome: Answer['outcome'], complaints = ''): Answer => ({ outcome, complaints, text: input.text });
const quoting = (...words: string[]) => new Shown({ footnotes: words });

test('an accepted entry must be in the chart or be named in a complaint', () => {
  assert.deepEqual(judgeDamaged(input, answer('accepted'), quoting(first))?.entries, [{ section: 'results', word: second }]);
  assert.equal(judgeDamaged(input, answer('accepted', 'something was wrong'), quoting())?.entries.length, 2);
  assert.equal(judgeDamaged(input, answer('accepted', `${idOf(second)} has no value`), quoting(first)), undefined);
});

test('a stored document counts for its entries only if the chart lists that document as unread', () => {
  const listing = (text: string) => new Shown({ left_out: [{ text, date: '', record: 'h1:1.1', reason: 'document', origin: 'doctor' }] });
  assert.equal(judgeDamaged(input, answer('accepted'), listing(input.name)), undefined);
  assert.equal(judgeDamaged(input, answer('accepted'), listing(validInput('ORU', 'another').name))?.entries.length, 2);
});

test('a refusal needs a cause, and a crash is no refusal', () => {
  assert.equal(judgeDamaged(input, answer('refused', 'OBX-5 is no number'), quoting()), undefined);
  assert.equal(judgeDamaged(input, answer('refused', '\n'), quoting())?.fault, 'a refusal has no cause');
  assert.equal(judgeDamaged(input, answer('failed', 'internal error'), quoting())?.fault, 'the input is neither accepted nor refused');
});

test('a valid input must be accepted, and a quotation is no line of the chart', () => {
  assert.equal(judgeValid(input, answer('refused', 'a cause'), quoting())?.fault, 'a valid input is not accepted');
  assert.equal(judgeValid(input, answer('accepted'), quoting(first, second))?.fault, 'a valid entry has no line in its section');
});

test('every damage changes the text, and a cut leaves only the entries before it', () => {
  const dice = new Dice('example');
  for (const valid of (['transaction', 'NDJSON', 'RDE', 'CDA'] as const).map((shape) => validInput(shape, shape))) {
    for (const damage of damages) {
      const results = Array.from({ length: 30 }, () => damaged(valid, damage, dice).input);
      assert(results.every(({ text }) => text !== valid.text));
      if (damage === 'cut') assert(results.some(({ entries }) => entries.length < valid.entries.length));
    }
  }
});
