// The part of a walk that runs inside the page. It reads the screen by its elements, roles and labels, and knows no address.

export interface Control {
  /** Names the element, and no element of another document. */
  id: number;
  kind: 'link' | 'button' | 'fold';
  label: string;
  /** The text of the row that it is in, which tells controls with one label apart. */
  row: string;
  place: 'header' | 'navigation' | 'page';
}

export interface Field {
  id: number;
  /** The type of an input, or "textarea" or "select-one". */
  type: string;
  label: string;
  value: string;
  /** The name that radio buttons share. */
  group: string;
  isRequired: boolean;
  isChecked: boolean;
  min: string;
  options: string[];
}

/** The fields that are in no form count as one form without a button. */
export interface Form {
  id: number;
  title: string;
  send?: { id: number; label: string };
  fields: Field[];
  /** The labels of its other buttons. */
  buttons: string[];
  isBehindDialog: boolean;
  hasError: boolean;
}

export interface Screen {
  address: string;
  /** Names the entry of the browser's history. */
  entry: string;
  canGoBack: boolean;
  header: string;
  heading: string;
  dialog: string;
  text: string;
  controls: Control[];
  forms: Form[];
  errors: string[];
  successes: string[];
  /** What the next user of this browser could read without a password. */
  storage: string;
}

export interface Probe {
  /** Waits until the page has stopped asking and drawing, but no longer than this. */
  settle(mostMs: number): Promise<void>;
  read(): Screen;
  /** Returns where to click the element, or nothing if it has gone or is covered. */
  aim(id: number): { x: number; y: number } | undefined;
  element(id: number): HTMLElement | undefined;
  /** The next requests take so many milliseconds longer to reach the server. */
  delays: number[];
}

declare global {
  var probe: Probe;
}

/** REQUIRES: this function uses nothing outside itself, because only its text reaches the page. */
export function installProbe() {
  let [pending, changedAt] = [0, 0];
  const count = (change: number) => {
    pending += change;
    changedAt = performance.now();
  };
  const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));
  new MutationObserver(() => count(0)).observe(document, { subtree: true, childList: true, characterData: true });

  const realFetch = fetch;
  globalThis.fetch = async (...request) => {
    count(1);
    const delay = probe.delays.shift();
    if (delay) await pause(delay);
    return realFetch(...request).finally(() => count(-1));
  };
  const realSend = XMLHttpRequest.prototype.send;
  XMLHttpRequest.prototype.send = function (body) {
    count(1);
    this.addEventListener('loadend', () => count(-1));
    realSend.call(this, body);
  };
  // A wallet's worker answers each call about its folder once, and may report progress before that.
  const realPost = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (...message: [{ folder?: string }]) {
    const onAnswer = ({ data }: MessageEvent) => {
      if ('progress' in data) return;
      this.removeEventListener('message', onAnswer);
      count(-1);
    };
    if (message[0]?.folder) {
      count(1);
      this.addEventListener('message', onAnswer);
    }
    realPost.apply(this, message);
  };
  globalThis.print = () => {};

  // The second half of a double click must not press whatever has moved under the pointer, since the model would not know of it.
  let aimed: Element | undefined;
  const guard = (event: MouseEvent) => {
    if (!event.isTrusted || event.detail < 2 || aimed?.contains(event.target as Node)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener('click', guard, true);

  const [elements, firstId] = [[] as HTMLElement[], Math.floor(performance.timeOrigin) * 1000];
  const idOf = (element: HTMLElement) => firstId + (elements.includes(element) ? elements.indexOf(element) : elements.push(element) - 1);
  const shown = <Kind extends HTMLElement>(selector: string, within: ParentNode = document) =>
    [...within.querySelectorAll<Kind>(selector)].filter((one) => one.checkVisibility());
  // biome-ignore lint/performance/useDomNodeTextContent: only the text that the user sees counts
  const textOf = (element?: HTMLElement | null) => element?.innerText.replace(/\s+/g, ' ').trim() ?? '';
  const labelOf = (element: HTMLElement) => element.getAttribute('aria-label') ?? textOf(element);

  function controlOf(element: HTMLElement): Control {
    const kind = element instanceof HTMLAnchorElement ? 'link' : element.localName === 'summary' ? 'fold' : 'button';
    const place = element.closest('nav') ? 'navigation' : element.closest('header') ? 'header' : 'page';
    const row = element.closest<HTMLElement>('li, tr');
    return { id: idOf(element), kind, label: labelOf(element), row: textOf(row?.querySelector('summary') ?? row), place };
  }

  /** Leaves out the choice of language, the buttons that send forms, and whatever leads out of the tab. */
  function isControl(element: HTMLElement) {
    if (element instanceof HTMLAnchorElement)
      return element.origin === location.origin && element.target !== '_blank' && !element.matches('.skip');
    return !element.matches('[lang], :disabled, details[open] > summary') && !isSending(element);
  }
  const isSending = (element: HTMLElement) => element instanceof HTMLButtonElement && element.type === 'submit' && !!element.form;

  const fieldOf = (input: HTMLInputElement): Field => ({
    id: idOf(input),
    type: input.type,
    label: input.getAttribute('aria-label') ?? textOf(input.labels?.[0]),
    value: input.value,
    group: input.name,
    isRequired: input.required,
    isChecked: !!input.checked,
    min: input.min ?? '',
    options: [...input.querySelectorAll('option')].map(({ value }) => value),
  });

  function titleOf(form: HTMLElement) {
    const box = form.closest<HTMLElement>('dialog, section');
    return textOf(box?.querySelector<HTMLElement>('h1, h2')) || textOf(shown('h1')[0]);
  }

  function formsIn(front: HTMLElement): Form[] {
    const inputs = shown<HTMLInputElement>('input, textarea, select').filter((one) => !one.disabled && !one.readOnly);
    const holderOf = (input: HTMLInputElement) => input.form ?? input.closest('dialog') ?? document.body;
    return [...new Set([...shown('form'), ...inputs.map(holderOf)])].map((form) => {
      const buttons = form instanceof HTMLFormElement ? shown('button', form) : [];
      const send = buttons.find(isSending);
      return {
        id: idOf(form),
        title: titleOf(form),
        send: send && { id: idOf(send), label: labelOf(send) },
        fields: inputs.filter((input) => holderOf(input) === form).map(fieldOf),
        buttons: buttons.filter((one) => one !== send).map(labelOf),
        isBehindDialog: !front.contains(form),
        hasError: shown('[role=alert], [aria-invalid=true], .error', form).length > 0,
      };
    });
  }

  const probe: Probe = {
    delays: [],
    element: (id) => elements[id - firstId],
    async settle(mostMs) {
      count(0);
      for (const end = performance.now() + mostMs; performance.now() < end; await pause(30)) {
        // A page may show that it waits for as long as a server is down, or until the user answers a question.
        const quietMs = shown('.loading, button[aria-disabled=true]').length > 0 || !document.querySelector('h1') ? 2500 : 50;
        const isQuiet = () => pending === 0 && performance.now() - changedAt > quietMs;
        // What was drawn begins its requests after the next frame.
        if (isQuiet()) await new Promise((done) => requestAnimationFrame(() => setTimeout(done, 10)));
        if (isQuiet()) return;
      }
    },
    read() {
      const dialog = shown('dialog:modal').findLast((one) => one.contains(document.activeElement)) ?? shown('dialog:modal').at(-1);
      const front = dialog ?? document.body;
      const { navigation } = globalThis as unknown as { navigation: { currentEntry: { key: string }; canGoBack: boolean } };
      return {
        address: location.href,
        entry: navigation.currentEntry.key,
        canGoBack: navigation.canGoBack,
        header: textOf(shown('header')[0]),
        heading: textOf(shown('h1')[0]),
        dialog: textOf(dialog?.querySelector<HTMLElement>('h1, h2')),
        text: textOf(shown('main')[0]),
        controls: shown('a[href], button, summary', front).filter(isControl).map(controlOf),
        forms: formsIn(front),
        errors: shown('[role=alert]').map(textOf),
        successes: shown('.notice.good').map(textOf),
        storage: JSON.stringify([localStorage, sessionStorage, history.state, document.cookie, location.href]),
      };
    },
    aim(id) {
      aimed = probe.element(id);
      if (!aimed?.checkVisibility()) return undefined;
      for (const block of ['nearest', 'center', 'end'] as const) {
        aimed.scrollIntoView({ block, behavior: 'instant' });
        for (const { left, top, width, height } of aimed.getClientRects()) {
          const [x, y] = [left + width / 2, top + height / 2];
          if (aimed.contains(document.elementFromPoint(x, y))) return { x, y };
        }
      }
      return undefined;
    },
  };
  globalThis.probe = probe;
}
