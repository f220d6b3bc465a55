// What holds content: a page, a dialog above it, and a guard around what may fail.
import { Component, type ComponentChildren } from "preact";
import { useEffect, useId, useLayoutEffect, useRef } from "preact/hooks";
import { isForPatient } from "../audience.ts";
import { addressOf, type Path, scrollBack } from "../route.ts";
import { say } from "../words/common.ts";
import { Icon } from "./icon.tsx";

interface PageInput {
  title: string;
  lead?: ComponentChildren; // what it is for, in a sentence
  up?: Path; // where "back" leads, on a page below another one
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

let isFirst = true;

// A page's heading and content. Its heading gets the focus when somebody comes to it, so that a screen reader says where
// one is.
export function Page({ title, lead, up, actions, children }: PageInput) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    scrollBack();
    if (!isFirst) heading.current?.focus({ preventScroll: true });
    isFirst = false;
  }, []);
  useEffect(() => {
    // The browser's history keeps titles, and a patient's headings name people, records and tests: see patient/pages.tsx.
    if (!isForPatient()) document.title = `${title} · Caduceus`;
  }, [title]);
  return (
    <div class="page">
      {up && (
        <a class="up" href={addressOf(...up)}>
          <Icon name="back" />
          {say("back")}
        </a>
      )}
      <div class="heading">
        <div>
          <h1 tabIndex={-1} ref={heading} dir="auto">
            {title}
          </h1>
          {lead && <p class="lead">{lead}</p>}
        </div>
        {actions && <div class="actions">{actions}</div>}
      </div>
      {children}
    </div>
  );
}

interface DialogInput {
  title: ComponentChildren;
  children: ComponentChildren;
  onClose: () => void;
}

// Asks or shows something before the page goes on. It is drawn while it is open. A press beside it does not close it,
// since what was typed would be lost.
export function Dialog({ title, children, onClose }: DialogInput) {
  const id = useId();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const before = document.activeElement;
    dialog.current?.showModal();
    return () => before instanceof HTMLElement && before.focus({ preventScroll: true });
  }, []);
  return (
    <dialog ref={dialog} aria-labelledby={id} onClose={onClose}>
      <div class="heading">
        <h2 id={id}>{title}</h2>
        <button type="button" class="plain" aria-label={say("close")} onClick={() => dialog.current?.close()}>
          <Icon name="close" />
        </button>
      </div>
      {children}
    </dialog>
  );
}

interface GuardInput {
  children: ComponentChildren;
  instead?: ComponentChildren; // without it a sentence says that something is missing here
}

// Keeps what fails in its children from taking down the page around it.
export class Guard extends Component<GuardInput, { hasFailed: boolean }> {
  override state = { hasFailed: false };

  static override getDerivedStateFromError() {
    return { hasFailed: true };
  }

  override componentDidCatch(error: unknown) {
    console.error(error);
  }

  override render() {
    if (!this.state.hasFailed) return this.props.children;
    return this.props.instead ?? <p class="quiet">{say("page_fault")}</p>;
  }
}
