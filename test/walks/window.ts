// One tab of the browser, with a user's eyes, mouse and keyboard.
import { scaled, until } from '../../tools/devnet/patience.mjs';
import type { openBrowser } from '../../web/test/browser.mjs';
import { watchWorker } from '../e2e/wallet/town.mjs';
import { type Field, installProbe, type Screen } from './probe.ts';

export type Browser = Extract<Awaited<ReturnType<typeof openBrowser>>, { newContext: unknown }>;
export type Context = Awaited<ReturnType<Browser['newContext']>>;
export type Page = Awaited<ReturnType<Context['newPage']>>;

export async function openProfile(browser: Browser, viewport: { width: number; height: number }) {
  const context = await browser.newContext({ locale: 'en-GB', viewport, reducedMotion: 'reduce', acceptDownloads: false });
  context.setDefaultTimeout(scaled());
  // tsx wraps each named function in a call of __name, also in the functions whose text is sent to the page.
  await context.addInitScript('globalThis.__name = (named) => named');
  await context.addInitScript(installProbe);
  await context.addInitScript(watchWorker);
  return context;
}

/** What the browser shows when the server does not answer. */
const errorPage: Screen = {
  ...{ address: '', entry: '', canGoBack: false, header: '', heading: '', dialog: '', text: '', storage: '' },
  ...{ controls: [], forms: [], errors: [], successes: [] },
};

export class Window {
  /** The exceptions that the page has not caught. */
  readonly faults: string[] = [];
  /** The user stays when the browser asks whether to leave, unless nothing else helps. */
  private isLeaving = false;
  private isLoading = false;

  constructor(readonly page: Page) {
    page.on('dialog', (dialog) => (this.isLeaving ? dialog.accept() : dialog.dismiss()).catch(() => {}));
    page.on('pageerror', (error) => this.faults.push(error.stack ?? error.message));
    page.on('filechooser', () => {});
    const note = (isLoading: boolean) => (request: { isNavigationRequest(): boolean }) => {
      if (request.isNavigationRequest()) this.isLoading = isLoading;
    };
    page.on('request', note(true)).on('requestfinished', note(false)).on('requestfailed', note(false));
  }

  /** Returns the screen once it has come to rest, also if the page loads itself again meanwhile. */
  look(): Promise<Screen> {
    const read = async () => {
      if (this.page.url().startsWith('chrome-error:')) return errorPage;
      const screen = await this.page.evaluate((most) => probe.settle(most).then(probe.read), scaled(30_000));
      return this.isLoading ? undefined : screen;
    };
    return until('the page can be read', read, { pause: 20, despiteErrors: true });
  }

  /** Returns whether the element was still there. `gapMs` is the time between the two halves of a double click. */
  async click(id: number, gapMs?: number) {
    const point = await this.page.evaluate((one) => probe.aim(one), id).catch(() => undefined);
    if (point) await this.page.mouse.click(point.x, point.y, gapMs === undefined ? {} : { clickCount: 2, delay: gapMs / 2 });
    return !!point;
  }

  async enter({ id, type }: Field, value: string) {
    if (type === 'file') {
      const handle = await this.page.evaluateHandle((one) => probe.element(one), id);
      return handle.asElement()?.setInputFiles(value);
    }
    const isTyped = !['date', 'select-one', 'checkbox', 'radio'].includes(type);
    const begin = (input: { id: number; value: string; isTyped: boolean }) => {
      const field = probe.element(input.id) as HTMLInputElement | undefined;
      if (!field) return;
      if (field.type === 'checkbox' || field.type === 'radio') return field.click();
      field.focus();
      if (input.isTyped) return field.select();
      field.value = input.value;
      for (const name of ['input', 'change']) field.dispatchEvent(new Event(name, { bubbles: true }));
    };
    await this.page.evaluate(begin, { id, value, isTyped });
    if (isTyped) await this.page.keyboard.insertText(value);
  }

  /** Runs something in the page that may make it load again. */
  async run<Input>(work: (input: Input) => unknown, input?: Input) {
    await this.page.evaluate(work as (input: unknown) => unknown, input).catch((error: Error) => {
      if (!/context was destroyed|navigat/i.test(error.message)) throw error;
    });
  }

  /** Loads the page again, whatever it warns of. */
  async loadAnyway(address: string) {
    this.isLeaving = true;
    await (this.page.url() === address ? this.page.reload() : this.page.goto(address));
    this.isLeaving = false;
  }
}
