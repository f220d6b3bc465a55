// Chooses a walk's next step from what is on the screen. It knows how people behave, and nothing of any page.
import type { Random } from '../lives/random.ts';
import type { Step } from '../lives/steps.ts';
import { takesText } from './atlas.ts';
import { formWith } from './model.ts';
import { nameOf, slugOf } from './names.ts';
import type { Control, Form } from './probe.ts';
import type { Walk } from './walk.ts';

type Option = Omit<Step, 'id'> & { weight: number };

const option = (weight: number, event: string, args: Step['args'] = {}): Option => ({ weight, event, args });
const anyNumber = (random: Random) => Math.floor(random.next() * 1000);

/** Scales the options so that they have this weight together. */
function together(weight: number, options: Option[]) {
  const sum = options.reduce((all, one) => all + one.weight, 0);
  return sum > 0 ? options.map((one) => ({ ...one, weight: (weight * one.weight) / sum })) : [];
}

function disturbances(walk: Walk, random: Random) {
  const { view, isStaff, isDown, steps } = walk;
  const others = [...walk.visits].filter(([, { person }]) => person && person !== view.person);
  const as = random.next() < 0.6 ? view.author : random.pick([view.author, ...Object.keys(walk.cast.accounts)]);
  const outages = steps.filter(({ event }) => event === 'down').length;
  const own = isStaff
    ? [option(view.dialog ? 0 : 4, 'signOut', { as, link: anyNumber(random) }), option(1.5, 'endSession', { as }), option(2, 'reload')]
    : [option(1.5, 'lock'), option(1, 'reload'), option(view.dialog || !view.person ? 0 : 4, 'switch')];
  return [
    ...(isDown && isStaff ? [] : [...own, option(view.canGoBack ? 2 : 0, 'back')]),
    ...(isDown ? [] : [option(2 / (1 + outages) ** 2, 'down', { at: walk.hospital })]),
    ...(isDown || others.length === 0 ? [] : [option(1.5, 'revisit', { step: random.pick(others)[0] })]),
  ];
}

/** Somebody who has just typed may have picked the wrong button. They close the form, and try one beside that button. */
function presses(walk: Walk, random: Random, hasText: boolean) {
  const { view, atlas, steps } = walk;
  const recent = walk.model.all.findLast(({ step, isSent }) => !isSent && step >= (steps.at(-3)?.id ?? 0));
  const opener = recent?.way.presses.at(-1);
  const isBeside = ({ label, row }: Control) => {
    const isAlike = row ? row === opener?.row || label.split(' ')[0] === opener?.label.split(' ')[0] : !opener?.row;
    return isAlike && !!recent?.way.rivals.some((one) => one.label === label);
  };
  return view.controls.flatMap((control) => {
    if (!walk.mayPress(control)) return [];
    const what = slugOf(control.label);
    const alike = view.controls.filter(({ label }) => slugOf(label) === what);
    const isClosing = /^(Close|Cancel)$/.test(control.label);
    const urge = hasText && isClosing ? 3 : isBeside(control) ? (hasText ? 0.3 : 2) : 0;
    const gap = control.kind === 'button' && random.next() < 0.1 ? { gap: random.pick([0, 80]) } : undefined;
    const n = alike.indexOf(control) > 0 ? { n: alike.indexOf(control) } : undefined;
    return [option(Math.max(urge, atlas.interestIn(view, control)) / alike.length, 'press', { what, ...n, ...gap })];
  });
}

function formSteps(walk: Walk, random: Random, form: Form) {
  const { view, steps, isDown } = walk;
  const args = { form: nameOf(form) };
  const timesOf = (event: string, among: Step[]) => among.filter((step) => step.event === event && step.args.form === args.form).length;
  const hasText = walk.model.owed.some((typed) => formWith({ ...view, forms: [form] }, typed));
  const isFilled = hasText || form.fields.length === 0 || timesOf('type', steps.slice(-1)) > 0;
  const manner = random.pickBy<Step['args']>([{}, { gap: 0 }, { gap: 80 }, { waits: 'no' }], (one) =>
    'gap' in one ? 1 : 'waits' in one ? 0.8 : 2,
  );
  const eagerness = isFilled ? (isDown && hasText ? 8 : 0.5) : takesText(form) ? 20 : form.send ? 8 : 2;
  return [
    option(form.fields.length > 0 ? eagerness / (1 + timesOf('type', steps.slice(-4))) ** 2 : 0, 'type', {
      ...args,
      way: anyNumber(random),
    }),
    option(isFilled && walk.maySend(form) ? 5 / (1 + timesOf('send', steps.slice(-5))) ** 2 : 0, 'send', {
      ...args,
      ...manner,
      link: anyNumber(random),
    }),
  ];
}

export function nextStep(walk: Walk, id: number, random: Random): Step {
  const { view, steps, model, isDown } = walk;
  const hasText = model.shownIn(view).length > 0;
  const stepsDown = steps.length - steps.findLastIndex(({ event }) => event === 'down');
  const waiting = model.owed.filter((typed) => typed.author === view.author && !formWith(view, typed));
  const usual = () => [
    ...together(hasText ? 4 : 8, presses(walk, random, hasText)),
    ...view.forms.filter(({ isBehindDialog }) => !isBehindDialog).flatMap((form) => formSteps(walk, random, form)),
    ...together(hasText ? 5 : 0.9, disturbances(walk, random)),
    ...together(
      isDown ? 0 : 0.4,
      waiting.map(({ step }) => option(1, 'comeBack', { to: step })),
    ),
    option(isDown ? stepsDown ** 2 : 0, 'up', { at: walk.hospital }),
  ];
  const isHasty = steps.at(-1)?.args.waits === 'no' && !isDown;
  const options = isHasty ? disturbances(walk, random) : usual();
  const { event, args } = options.some(({ weight }) => weight > 0) ? random.pickBy(options, ({ weight }) => weight) : option(1, 'reload');
  return { id, event, args };
}
