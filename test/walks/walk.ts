// Plays the steps of one walk in one tab, and holds every screen against the model.
import { until } from '../../tools/devnet/patience.mjs';
import { inventedWord, marker } from '../lives/markers.ts';
import { Random } from '../lives/random.ts';
import type { Step } from '../lives/steps.ts';
import { type Atlas, placeOf, takesText } from './atlas.ts';
import { apps, type Cast } from './casts.ts';
import { checkPerson, describe, formWith, Model, type Typed, type View, Violation, type Way } from './model.ts';
import { nameOf, slugOf, wordsIn } from './names.ts';
import { type AppName, hospitalOf, type Network } from './network.ts';
import type { Control, Field, Form, Screen } from './probe.ts';
import type { Window } from './window.ts';

const gateOf = ({ forms }: Screen) =>
  forms.find(({ send, isBehindDialog }) => !isBehindDialog && /^(Sign in|Unlock)$/.test(send?.label ?? ''));
const pdfWith = (comment: string) =>
  `%PDF-1.4\n%${comment}\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n` +
  '3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 200 200]>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n';

/** Tells the markers of all walks of a run apart. */
let walkCount = 0;

export class Walk {
  readonly model = new Model();
  readonly steps: Step[] = [];
  readonly isStaff: boolean;
  readonly hospital: string;
  view!: View;
  isDown = false;
  /** The page that each step ended on. */
  readonly visits = new Map<number, View>();

  private readonly serial = ++walkCount;
  private author = 'the parent';
  private home?: string;
  private hasPassedGate = false;
  private lastAddress: string;
  private readonly peopleInHistory = new Map<string, string | undefined>();
  /** How the dialog on the screen was opened, and each of the forms. */
  private wayToDialog?: Way;
  private readonly ways = new Map<number, Way>();

  constructor(
    private readonly net: Network,
    readonly app: AppName,
    readonly cast: Cast,
    private readonly window: Window,
    readonly atlas: Atlas,
  ) {
    this.isStaff = app !== 'wallet';
    this.hospital = hospitalOf[app];
    this.lastAddress = cast.address;
  }

  /** Returns whether the step could be played. */
  async play(step: Step) {
    const event = Object.hasOwn(this.events, step.event) ? this.events[step.event] : undefined;
    this.steps.push(step);
    this.hasPassedGate = false;
    if ((await event?.(step, this.view)) === false || !event) {
      this.steps.pop();
      if (this.view) await this.look();
      return false;
    }
    this.atlas.count(step.event);
    this.visits.set(step.id, this.view);
    return true;
  }

  /** Everybody comes back for the text that they are owed, and all that was reported as done must be stored. */
  async finish() {
    if (this.isDown) await this.startServer(this.view);
    for (const typed of this.model.owed.sort((a, b) => a.author.localeCompare(b.author))) {
      if (typed.isOwed && typed.author !== this.author) await this.endSession(typed.author);
      if (typed.isOwed) await this.findAgain(typed);
    }
    if (this.model.all.length > 0) await this.audit();
  }

  private readonly events: Record<string, (step: Step, before: View) => Promise<unknown>> = {
    open: async ({ args }) => {
      if (this.isStaff) this.author = String(args.as ?? Object.keys(this.cast.accounts)[0]);
      await this.window.loadAnyway(this.cast.address);
      await this.look();
      this.home = slugOf(this.view.heading);
      this.view.isHome = true;
    },
    press: async ({ args }, before) => {
      const control = before.controls.filter(({ label }) => slugOf(label) === args.what)[Number(args.n ?? 0)];
      return !!control && this.mayPress(control) && this.press(control, args.gap === undefined ? undefined : Number(args.gap));
    },
    type: async (step) => {
      const form = this.formOf(step);
      return !!form && this.type(step, form);
    },
    send: async (step, before) => {
      const form = this.formOf(step);
      return !!form && this.maySend(form) && this.send(step, form, before);
    },
    comeBack: async ({ args }) => {
      const typed = this.model.owed.find(({ step, author }) => step === args.to && author === this.author);
      return !!typed && !this.isDown && this.findAgain(typed);
    },
    reload: async (_, before) => {
      if (this.isDown && this.isStaff) return false;
      await this.window.run(() => location.reload());
      return this.afterDisturbance(before, this.isStaff);
    },
    lock: async (_, before) => {
      if (this.isStaff) return false;
      await this.window.run(() => {
        const now = Date.now;
        Date.now = () => now() + 6 * 60_000;
      });
      await until('the idle app locks', async () => gateOf(await this.window.look()), { pause: 200 });
      return this.afterDisturbance(before, false);
    },
    back: async (_, before) => {
      if (!before.canGoBack) return false;
      const people = new Map(this.peopleInHistory);
      await this.window.run(() => history.back());
      const after = await this.look();
      checkPerson(people.get(after.entry), after);
      return this.model.leave(before, after);
    },
    revisit: async ({ args }) => {
      const earlier = this.visits.get(Number(args.step));
      return !!earlier?.address && !this.isDown && this.goTo(earlier.address, earlier.person);
    },
    switch: async (_, { person, controls }) => {
      const switcher = controls.find(
        ({ place, kind, label }) => place === 'header' && kind === 'button' && person && label.includes(person),
      );
      if (!switcher || !(await this.press(switcher))) return false;
      const other = this.cast.patients.find(({ name }) => name !== person)?.name ?? '';
      const choice = this.view.controls.find(({ label }) => label.includes(other));
      if (choice && (await this.press(choice))) checkPerson(other, this.view, false);
      return true;
    },
    signOut: async (step, before) => {
      const button = before.controls.find(({ label }) => label === 'Sign out');
      if (!button || this.isDown || !this.isStaff) return false;
      await this.slowDown(step);
      if (!(await this.window.click(button.id))) return false;
      return this.signInAgain(String(step.args.as ?? this.author), before);
    },
    endSession: async ({ args }) => this.isStaff && !this.isDown && this.endSession(String(args.as ?? this.author)),
    down: async (_, before) => {
      if (this.isDown) return false;
      this.isDown = true;
      await this.net.daemon(this.hospital).stop();
      return this.afterDisturbance(before, true);
    },
    up: async (_, before) => this.isDown && this.startServer(before),
  };

  mayPress(control: Control) {
    return control.label !== 'Sign out' && !apps[this.app].neverPressed.test(this.atlas.keyOf(this.view, control));
  }
  maySend(form: Form) {
    return !!form.send && !apps[this.app].neverPressed.test(placeOf(this.view, form));
  }
  private formOf({ args }: Step) {
    return this.view.forms.find((form) => !form.isBehindDialog && nameOf(form) === args.form);
  }

  /** Reads the screen. Whoever is asked for a password enters it first. */
  private async look() {
    let screen = await this.window.look();
    for (let gate = gateOf(screen), tries = 0; gate?.send && !(this.isDown && this.isStaff); gate = gateOf(screen)) {
      if (++tries > 3) throw new Violation('page fault', `${this.author} cannot get past "${gate.title}": ${screen.errors.join(' ')}`);
      for (const field of gate.fields)
        await this.window.enter(field, field.type === 'password' ? this.cast.password : (this.cast.accounts[this.author] ?? ''));
      await this.window.click(gate.send.id);
      this.hasPassedGate = true;
      screen = await this.window.look();
    }
    const named = this.isStaff ? screen.heading : screen.header;
    const person = this.cast.patients.find(({ name }) => named.includes(name))?.name;
    this.view = { ...screen, person, author: this.author, isHome: slugOf(screen.heading) === this.home && !screen.dialog };
    this.lastAddress = screen.address || this.lastAddress;
    this.peopleInHistory.set(screen.entry, person);
    this.atlas.see(screen);
    const [fault] = this.window.faults;
    if (fault) throw new Violation('page fault', fault);
    const stranger = Object.keys(this.cast.accounts).find(
      (name) => name !== this.author && new RegExp(`\\b${name}\\b`, 'i').test(screen.header),
    );
    if (stranger) throw new Violation('wrong author', `${this.author} has signed in, and the header says "${screen.header}".`);
    this.model.check(this.view);
    return this.view;
  }

  private async press(control: Control, gapMs?: number) {
    const before = this.view;
    if (!(await this.window.click(control.id, gapMs))) return false;
    const after = await this.look();
    const stays = before.address === after.address;
    const presses = stays ? [...(before.dialog ? (this.wayToDialog?.presses ?? []) : []), control] : [];
    const isRival = ({ kind, label, row }: Control) => kind === 'button' && (label !== control.label || row !== control.row);
    const way = { address: after.address, presses, rivals: stays && control.kind === 'button' ? before.controls.filter(isRival) : [] };
    if (after.dialog !== before.dialog) this.wayToDialog = way;
    for (const form of after.forms) {
      const old = before.forms.find(({ id }) => id === form.id);
      const hasChanged = !old || old.title !== form.title || wordsIn(old).join() !== wordsIn(form).join();
      // A form that opens with text in it may be a draft, to which several buttons lead.
      if (hasChanged) this.ways.set(form.id, wordsIn(form).length > 0 ? { ...way, rivals: [] } : way);
    }
    this.atlas.press(control, before, after);
    this.model.press(control, before, after);
    return true;
  }

  private answerFor(field: Field, form: Form, random: Random, place: string) {
    const { type, label, isRequired, isChecked, options, min } = field;
    const known = this.cast.answers.find(([pattern]) => pattern.test(label))?.[1];
    if (type === 'checkbox') return !isChecked && (isRequired || random.next() < 0.35) ? 'on' : undefined;
    if (type === 'radio') {
      const group = form.fields.filter((one) => one.group === field.group);
      const isOpen = !group.some((one) => one.isChecked);
      return random.next() < (isOpen ? 0.5 : 0.3 / group.length) || (isOpen && field === group[0]) ? 'on' : undefined;
    }
    if (type === 'select-one') return options.length > 0 && (!field.value || random.next() < 0.2) ? random.pick(options) : undefined;
    if (type === 'password') return known ?? this.cast.password;
    if (type === 'date') return !field.value && (isRequired || random.next() < 0.2) ? min || '2020-01-02' : undefined;
    if (type === 'number') return isRequired && !field.value ? min || '3' : undefined;
    if (type === 'file') return known ?? this.net.newFile('letter.pdf', pdfWith(inventedWord(place)));
    if (type === 'email') return 'someone@example.invalid';
    const isKept = takesText(form) && !apps[this.app].keepsNothing?.test(nameOf(form));
    return known ?? (isKept ? marker(place) : random.pick(['', ...this.cast.patients.map(({ name }) => name)]));
  }

  private async type(step: Step, before: Form) {
    const way = this.ways.get(before.id) ?? { address: this.view.address, presses: [], rivals: [] };
    const random = new Random(`type ${step.args.way}`);
    const seen = new Set<number>();
    // A tick may bring up further fields, and a required tick confirms what was typed.
    const rounds = [
      ({ type, isRequired }: Field) => ['checkbox', 'radio', 'select-one'].includes(type) && !isRequired,
      ({ type }: Field) => type !== 'checkbox',
      ({ isRequired }: Field) => isRequired,
    ];
    let form = before;
    for (const isDue of rounds) {
      const fields = form.fields.filter((field) => !seen.has(field.id) && isDue(field));
      for (const field of fields) {
        seen.add(field.id);
        const answer = this.answerFor(field, form, random, `walk ${this.serial} step ${step.id} field ${field.id}`);
        if (answer !== undefined) await this.window.enter(field, answer);
      }
      if (fields.length > 0) form = (await this.window.look()).forms.find(({ id }) => id === before.id) ?? { ...form, fields: [] };
    }
    ++this.atlas.form(this.view, before).typed;
    this.model.type(step.id, this.view, before, form, way);
    await this.look();
  }

  private async send(step: Step, form: Form, before: View) {
    const typed = this.model.all.findLast((one) => formWith({ ...before, forms: [form] }, one) && (one.isOwed || !one.isSent));
    // Text that is not from this walk may be stored already.
    if (!form.send || (!typed && wordsIn(form).length > 0)) return false;
    const isStoring = !apps[this.app].storesNothing.test(nameOf(form));
    await this.slowDown(step);
    if (!(await this.window.click(form.send.id, step.args.gap === undefined ? undefined : Number(step.args.gap)))) return false;
    ++this.atlas.form(before, form).sent;
    if (step.args.waits === 'no') return typed && this.model.send(typed, before, undefined, isStoring);
    const after = await this.look();
    checkPerson(before.person, after);
    // The user who had to sign in again has seen no success.
    if (typed) this.model.send(typed, before, this.hasPassedGate && this.isStaff ? undefined : after, isStoring);
    if (typed?.isOwed) await this.findAgain(typed);
    this.model.leave(before, after);
    if (typed?.isDue && !this.isDown) await this.audit();
    return true;
  }

  /** On a slow link, requests overtake each other. */
  private slowDown({ args }: Step) {
    const random = new Random(`link ${args.link}`);
    const delays = args.link === undefined ? [] : Array.from({ length: 4 }, () => random.pick([0, 50, 150, 300]));
    return this.window.run((all: number[]) => Object.assign(probe, { delays: all }) && undefined, delays);
  }

  private async audit() {
    let due: Typed[] = [];
    const look = async () => {
      due = this.model.audit(await this.cast.stored());
      return due.length === 0;
    };
    await until('all is stored', look, { patience: 45_000, pause: 1500 }).catch((error) => {
      if (error instanceof Violation || !due[0]) throw error;
      throw new Violation('not done', `The app reported success, and nothing that is stored has ${describe(due[0])}.`);
    });
    this.atlas.count('(audits)');
  }

  private async endSession(next: string) {
    const before = this.view;
    await this.window.page.context().request.post(new URL('/api/v1/house/sign-out', this.cast.address).href, { data: '' });
    await this.signInAgain(next, before);
  }

  private async startServer(before: View) {
    await this.net.restart(this.hospital);
    this.isDown = false;
    await (this.isStaff ? this.signInAgain(this.author, before) : this.afterDisturbance(before, true));
  }

  /** A page that does not ask by itself is loaded again. A colleague who signs in then opens the forms that had text in them. */
  private async signInAgain(next: string, before: View) {
    const isAsking = async () => gateOf(await this.window.look());
    const patience = before.address ? 12_000 : 0;
    await until('the page asks to sign in', isAsking, { patience, pause: 200 }).catch(() => this.window.loadAnyway(this.lastAddress));
    const [typed, isSame] = [this.model.shownIn(before), next === this.author];
    this.author = next;
    await this.afterDisturbance(before, isSame, isSame);
    if (!isSame) for (const one of typed) await this.retrace(one);
  }

  private async afterDisturbance(before: View, keepsText: boolean, givesUp = true) {
    const shown = this.model.shownIn(before);
    const after = await this.look();
    checkPerson(before.person, after);
    if (keepsText) for (const typed of shown) await this.findAgain(typed);
    else if (givesUp) for (const typed of shown) typed.isOwed = !!formWith(after, typed);
  }

  private async goTo(address: string, person?: string) {
    const before = this.view;
    if (address !== before.address) await this.window.run((to: string) => location.assign(to), address);
    const after = await this.look();
    if (after.address !== before.address || after.person !== before.person) checkPerson(person, after);
    this.model.leave(before, after);
  }

  /** Goes the way by which the form was opened. Returns whether it led to that form. */
  private async retrace({ way, person, form }: Typed) {
    if (this.view.dialog) await this.window.page.keyboard.press('Escape');
    await this.goTo(way.address, person);
    const find = ({ label, row }: Control) => {
      const alike = this.view.controls.filter((one) => one.label === label);
      return alike.find((one) => one.row === row) ?? (alike.length === 1 && !row ? alike[0] : undefined);
    };
    for (const wanted of way.presses) {
      if (!find(wanted)) {
        await this.window.run(() =>
          document.querySelectorAll<HTMLElement>('details:not([open]) > summary').forEach((one) => void one.click()),
        );
        await this.look();
      }
      const control = find(wanted);
      if (!control || !(await this.press(control))) return false;
    }
    return this.view.forms.some((one) => nameOf(one) === form);
  }

  /** The text must be on the screen, where it was typed, or behind a button that offers a draft. */
  private async findAgain(typed: Typed) {
    const isFound = () => this.model.isWhole(typed, this.view);
    if (isFound() || !typed.isOwed) return this.atlas.count('(text found again)');
    const isReached = !this.isStaff || this.isDown || !!formWith(this.view, typed) || (await this.retrace(typed));
    const offers = this.isStaff ? this.view.controls.filter(({ kind, label }) => kind === 'button' && /draft/i.test(label)) : [];
    for (const { label } of offers) {
      const control = this.view.controls.find((one) => one.label === label);
      if (control && !isFound() && !/^discard/i.test(label)) await this.press(control);
    }
    const comesLate = async () => this.model.isWhole(typed, await this.look());
    if (isFound() || (isReached && (await until('the text is back', comesLate, { patience: 4000, pause: 300 }).catch(lost))))
      return this.atlas.count('(text found again)');
    if (isReached) throw new Violation('text lost', `${this.author} does not get back ${describe(typed)}.`);
    typed.isOwed = false;
    return this.atlas.count('(form no longer offered)');
  }
}

function lost(error: unknown) {
  if (error instanceof Violation) throw error;
  return false;
}
