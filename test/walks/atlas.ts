// What the walks of a run have found in one app. It draws later walks towards what is still unknown, and reports what they reached.
import { nameOf, slugOf } from './names.ts';
import type { Control, Form, Screen } from './probe.ts';

/** A form is worth coming back to, because the checks are about typed text. */
const worthOfTyping = 0.3;
const withoutNames = (text: string) => text.replace(/\b(Nora|Leo|Rosa|Walter|Amin|Berg)\b/g, 'NAME');

export const pageOf = ({ heading, dialog }: Screen) => withoutNames([heading, dialog].filter(Boolean).map(slugOf).join('/'));
export const placeOf = (screen: Screen, form: Form) => `${pageOf(screen)}/${withoutNames(nameOf(form))}`;
export const takesText = ({ send, fields }: Form) =>
  !!send && fields.some(({ type }) => type === 'text' || type === 'textarea') && !fields.some(({ type }) => type === 'search');

export class Atlas {
  private readonly pages = new Set<string>();
  private readonly forms = new Map<string, { typed: number; sent: number }>();
  /** `behind` is the interest of the best thing that its last press brought up. */
  private readonly controls = new Map<string, { presses: number; behind: number }>();
  readonly counts = new Map<string, number>();

  count(what: string) {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
  }

  keyOf(screen: Screen, { place, label }: Control) {
    return `${place === 'page' ? pageOf(screen) : place}/${withoutNames(slugOf(label))}`;
  }

  private control(screen: Screen, control: Control) {
    const key = this.keyOf(screen, control);
    const known = this.controls.get(key) ?? { presses: 0, behind: 0 };
    this.controls.set(key, known);
    return known;
  }

  form(screen: Screen, form: Form) {
    const known = this.forms.get(placeOf(screen, form)) ?? { typed: 0, sent: 0 };
    this.forms.set(placeOf(screen, form), known);
    return known;
  }

  see(screen: Screen) {
    if (screen.heading) this.pages.add(pageOf(screen));
    for (const control of screen.controls) this.control(screen, control);
    for (const form of screen.forms) if (!form.isBehindDialog) this.form(screen, form);
  }

  interestIn(screen: Screen, control: Control) {
    const { presses, behind } = this.control(screen, control);
    return Math.max(1 / (1 + presses) ** 2, 0.7 * behind, 0.03);
  }

  press(control: Control, before: Screen, after: Screen) {
    const known = this.control(before, control);
    const old = new Set(before.controls.map((one) => this.keyOf(before, one)));
    const controls = after.controls.filter((one) => !old.has(this.keyOf(after, one)));
    const forms = after.forms.filter((form) => !before.forms.some(({ id }) => id === form.id));
    ++known.presses;
    known.behind = Math.max(
      0,
      ...controls.map((one) => this.interestIn(after, one)),
      ...forms.map((form) => Math.max(1 / (1 + this.form(after, form).typed) ** 2, takesText(form) ? worthOfTyping : 0)),
    );
  }

  report(isFull: boolean) {
    const forms = [...this.forms].sort();
    const unpressed = [...this.controls].filter(([, { presses }]) => presses === 0).map(([key]) => key);
    const [typed, sent] = (['typed', 'sent'] as const).map((how) => forms.filter(([, known]) => known[how] > 0).length);
    const lines = [
      `${this.pages.size} pages and dialogs; ${this.controls.size - unpressed.length} of ${this.controls.size} controls pressed; ` +
        `${typed} of ${forms.length} forms filled in, ${sent} sent`,
      [...this.counts]
        .sort()
        .map(([what, count]) => `${what} ${count}`)
        .join(', '),
    ];
    const lists = [
      ...[...this.pages].sort().map((page) => `page ${page}`),
      ...forms.map(([name, known]) => `form ${name}: filled in ${known.typed}, sent ${known.sent}`),
      ...unpressed.sort().map((key) => `not pressed ${key}`),
    ];
    return [...lines, ...(isFull ? lists : [])].join('\n  ');
  }
}
