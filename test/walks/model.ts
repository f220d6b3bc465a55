// What users were promised about people and typed text. It sees only screens and what the hospitals store.
import { markersIn } from '../lives/markers.ts';
import { nameOf, slugOf, wordsIn } from './names.ts';
import type { Control, Form, Screen } from './probe.ts';

export type Rule =
  'wrong person' | 'wrong author' | 'wrong form' | 'text lost' | 'text in plain' | 'done twice' | 'not done' | 'page fault';

export class Violation extends Error {
  constructor(
    readonly rule: Rule,
    what: string,
  ) {
    super(what);
  }
}

/** A screen, with the patient whom it is about and the member of staff who is signed in. */
export interface View extends Screen {
  person?: string;
  author: string;
  isHome: boolean;
}

/** How the user came to a form. */
export interface Way {
  address: string;
  /** The buttons that were pressed there, of which the last one opened the form. */
  presses: Control[];
  /** The other buttons that were offered with that one. */
  rivals: Control[];
}

/** What was typed into one form at one time. Each field got a marker word of its own. */
export interface Typed {
  step: number;
  words: string[];
  form: string;
  title: string;
  person?: string;
  author: string;
  way: Way;
  /** A form that offers to discard its text has promised to keep it until then. */
  isDraft: boolean;
  /** The user may expect to find the text again. */
  isOwed: boolean;
  isSent: boolean;
  /** The app has reported success, and the text has not been found in store yet. */
  isDue: boolean;
}

/** One item of a list that a hospital or a patient keeps. */
export interface Stored {
  list: string;
  text: string;
  person?: string;
}

export const isDiscard = (label: string) => /^discard/i.test(label);
export const describe = ({ step, form, person }: Typed) => `the text of step ${step} (${form}${person ? `, for ${person}` : ''})`;
export const formWith = (view: Screen, { words }: Typed) => view.forms.find((form) => wordsIn(form).some((word) => words.includes(word)));

/** The app may always go to Home instead of showing the expected person, since nobody goes on with a task there by mistake. */
export function checkPerson(expected: string | undefined, view: View, mayBeHome = true) {
  if (!expected || !view.person || view.person === expected || (mayBeHome && view.isHome)) return;
  throw new Violation('wrong person', `The page "${view.heading}" is about ${view.person}, and the user was at ${expected}.`);
}

export class Model {
  readonly all: Typed[] = [];
  private readonly audited = new Set<Typed>();

  get owed() {
    return this.all.filter(({ isOwed }) => isOwed);
  }
  shownIn(view: Screen) {
    return this.owed.filter((typed) => formWith(view, typed));
  }

  /** `before` is the form as it was, whose text the user has now replaced. */
  type(step: number, view: View, before: Form, form: Form, way: Way) {
    const replaced = this.all.filter((typed) => formWith({ ...view, forms: [before] }, typed));
    const earlierWay = replaced.find(({ isOwed }) => isOwed)?.way;
    for (const typed of replaced) typed.isOwed = false;
    const words = wordsIn(form).filter((word) => !wordsIn(before).includes(word));
    if (words.length === 0) return;
    const { person, author } = view;
    const about = { form: nameOf(form), title: form.title, person, author, way: earlierWay ?? way, isDraft: form.buttons.some(isDiscard) };
    this.all.push({ step, words, ...about, isOwed: true, isSent: false, isDue: false });
  }

  /** Holds for every screen. */
  check(view: View) {
    const [inText, inStorage] = [markersIn(view.text), markersIn(view.storage)];
    for (const typed of this.all) {
      const form = formWith(view, typed);
      if (typed.words.some((word) => inStorage.has(word)))
        throw new Violation('text in plain', `The browser stores ${describe(typed)} unencrypted.`);
      if (typed.isSent || !(form || typed.words.some((word) => inText.has(word)))) continue;
      if (typed.author !== view.author) throw new Violation('wrong author', `${view.author} sees ${describe(typed)} of ${typed.author}.`);
      if (typed.person && view.person && typed.person !== view.person)
        throw new Violation('wrong person', `A page about ${view.person} has ${describe(typed)}.`);
      if (form && slugOf(form.title) !== slugOf(typed.title))
        throw new Violation('wrong form', `The form "${form.title}" has ${describe(typed)}.`);
    }
  }

  /** Buttons that are offered side by side are different actions, unless one offers to go on with a draft. */
  press(control: Control, before: View, after: View) {
    const mayChangePerson = after.person && `${control.label} ${control.row}`.includes(after.person);
    if (!mayChangePerson) checkPerson(before.person, after, control.kind !== 'link');
    const shownBefore = this.shownIn(before);
    for (const typed of this.shownIn(after)) {
      const isRival = typed.way.rivals.some(({ label, row }) => label === control.label && row === control.row);
      if (shownBefore.includes(typed) || !isRival || before.address !== after.address || /draft/i.test(control.label)) continue;
      throw new Violation('wrong form', `"${control.label}" opens ${describe(typed)}, which "${typed.way.presses.at(-1)?.label}" began.`);
    }
    if (isDiscard(control.label)) for (const typed of shownBefore.length > 0 ? shownBefore : this.owed) typed.isOwed = false;
    this.leave(before, after);
  }

  /** A user who leaves a form gives its text up, unless it is a draft. */
  leave(before: Screen, after: Screen) {
    for (const typed of this.shownIn(before)) if (!typed.isDraft && !formWith(after, typed)) typed.isOwed = false;
  }

  /** Without `after`, the user has not waited for the outcome. */
  send(typed: Typed, before: Screen, after: Screen | undefined, isStoring: boolean) {
    const isNew = (list: 'errors' | 'successes') => !!after?.[list].some((text) => !before[list].includes(text));
    const form = after && formWith(after, typed);
    typed.isSent = true;
    typed.isOwed = form ? form.hasError : isNew('errors');
    if (!after || typed.isOwed) return;
    const asksMore = after.dialog !== '' && after.dialog !== before.dialog;
    typed.isDue = isStoring && (isNew('successes') || (!form && !asksMore));
  }

  isWhole(typed: Typed, view: Screen) {
    const form = formWith(view, typed);
    return !!form && typed.words.every((word) => wordsIn(form).includes(word));
  }

  /** Returns what was reported as done, and is not stored yet. An item that quotes earlier text counts for the newest text in it. */
  audit(items: Stored[]): Typed[] {
    const sourceOf = ({ text }: Stored) => {
      const words = markersIn(text);
      return this.all.findLast((typed) => typed.words.some((word) => words.has(word)));
    };
    const sources = items.map(sourceOf);
    for (const typed of this.all.filter((one) => !this.audited.has(one))) {
      const own = items.filter((_, index) => sources[index] === typed);
      const stranger = own.find(({ person }) => person && typed.person && person !== typed.person);
      if (stranger) throw new Violation('wrong person', `The ${stranger.list} of ${stranger.person} have ${describe(typed)}.`);
      const crowded = own.find(({ list }) => own.filter((one) => one.list === list).length > Number(typed.isSent));
      if (crowded) {
        const often = typed.isSent ? 'more than once' : 'although it was never sent';
        throw new Violation('done twice', `The ${crowded.list} have ${describe(typed)} ${often}.`);
      }
      if (own.length === 0) continue;
      typed.isDue = false;
      // Later actions quote a name that was typed, so a text is counted only until it is both stored and out of its form.
      if (!typed.isOwed) this.audited.add(typed);
    }
    return this.all.filter(({ isDue }) => isDue);
  }
}
