// Shows that each rule of the model can fail, and that it allows what users were not promised.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { marker } from '../lives/markers.ts';
import { checkPerson, Model, type Rule, type Typed, type View } from './model.ts';
import { slugOf, surnameOf } from './names.ts';
import type { Control, Form } from './probe.ts';

const word = marker('example');
const button = (label: string): Control => ({ id: 0, kind: 'button', label, row: '', place: 'page' });
const field = { id: 1, type: 'text', label: 'Reason', group: '', isRequired: true, isChecked: false, min: '', options: [] };
const form = (value: string, more: Partial<Form> = {}): Form => ({
  ...{ id: 2, title: 'Stop a medicine', send: { id: 3, label: 'Sign' }, buttons: ['Discard'], isBehindDialog: false, hasError: false },
  ...{ fields: [{ ...field, value }], ...more },
});
const view = (more: Partial<View> = {}): View => ({
  ...{ address: 'chart', entry: '', canGoBack: false, header: '', heading: '', dialog: '', text: '', storage: '' },
  ...{ controls: [], forms: [], errors: [], successes: [], person: 'Rosa', author: 'amin', isHome: false, ...more },
});
const filled = view({ forms: [form(word)] });
const breaks = (rule: Rule, work: () => unknown) => assert.throws(work, { rule });

function afterTyping(more: Partial<Form> = {}) {
  const model = new Model();
  const way = { address: 'chart', presses: [button('Stop: Ramipril')], rivals: [button('Stop: Metformin')] };
  model.type(1, view(), form('', more), form(word, more), way);
  return { model, typed: model.all[0] as Typed };
}

test('a page stays with its person, or becomes Home', () => {
  breaks('wrong person', () => checkPerson('Walter', view()));
  checkPerson('Walter', view({ isHome: true }));
  breaks('wrong person', () => new Model().press(button('Next'), view({ person: 'Walter' }), view()));
  new Model().press(button('Switch to Rosa'), view({ person: 'Walter' }), view());
});

test('unsent text appears only in its own form, for its person and its author', () => {
  const { model } = afterTyping();
  model.check(filled);
  breaks('wrong person', () => model.check({ ...filled, person: 'Walter' }));
  breaks('wrong author', () => model.check(view({ text: word, author: 'berg' })));
  breaks('wrong form', () => model.check(view({ forms: [form(word, { title: 'Write a note' })] })));
  breaks('text in plain', () => model.check(view({ storage: JSON.stringify({ draft: word }) })));
});

test('a draft is opened by its own button, and not by the one beside it', () => {
  const { model } = afterTyping();
  for (const label of ['Stop: Ramipril', 'Unsigned draft: Stop a medicine']) model.press(button(label), view(), filled);
  breaks('wrong form', () => model.press(button('Stop: Metformin'), view(), filled));
});

test('a draft is owed until it is discarded, and other text until its form is left', () => {
  const [draft, other] = [afterTyping(), afterTyping({ buttons: [] })];
  for (const { model } of [draft, other]) model.press(button('Close'), filled, view());
  assert.deepEqual([draft.typed.isOwed, other.typed.isOwed], [true, false]);
  draft.model.press(button('Discard'), filled, view());
  assert.equal(draft.typed.isOwed, false);
});

test('a failed save keeps the text owed, and a success must be stored', () => {
  const { model, typed } = afterTyping();
  model.send(typed, filled, view({ errors: ['No answer.'] }), true);
  assert.deepEqual([model.owed, model.audit([])], [[typed], []]);
  model.send(typed, filled, view(), true);
  assert.deepEqual([model.owed, model.audit([])], [[], [typed]]);
  assert.deepEqual(model.audit([{ list: 'records', text: word, person: 'Rosa' }]), []);
});

test('text is stored only if it was sent, once, and for its person', () => {
  const { model, typed } = afterTyping();
  const record = { list: 'records', text: word, person: 'Rosa' };
  breaks('done twice', () => model.audit([record]));
  model.send(typed, filled, undefined, true);
  breaks('done twice', () => model.audit([record, record]));
  breaks('wrong person', () => model.audit([{ ...record, person: 'Walter' }]));
});

test('the name of a control has nothing that differs between runs', () => {
  assert.equal(slugOf(`Stop: ${word} for Rosa ${surnameOf(3)}, 14 May 2027, h1:2.1`), 'Stop-for-Rosa-h');
});
