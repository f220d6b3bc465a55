// What pages are made of: cards, lists, notices, what can be opened, and what is shown while there is nothing else.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { isForPatient } from "../audience.ts";
import { useExplain } from "../problems.ts";
import { addressOf, useKept } from "../route.ts";
import { say, tell } from "../words/common.ts";
import { subject } from "../words/table.ts";
import { Icon } from "./icon.tsx";
import { type OutageEffect, useOutageBox } from "./outage.ts";

interface CardInput {
  title?: ComponentChildren;
  tone?: "good" | "warning" | "bad";
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

export function Card({ title, tone, actions, children }: CardInput) {
  return (
    <section class={`card ${tone ?? ""}`}>
      {title && <h2>{title}</h2>}
      {children}
      {actions && <div class="actions">{actions}</div>}
    </section>
  );
}

interface ListInput<Item> {
  of: readonly Item[];
  keyOf: (item: Item) => string; // what stays the same when the list changes
  each: (item: Item) => ComponentChildren;
  name?: string; // of several lists on a page
  step?: number; // how many are drawn at first, and more each time that somebody asks for more
  onMore?: () => void; // gets more than `of` has; without it there is no more
}

// A list of any length, of which few are drawn.
export function List<Item>({ of, keyOf, each, name = "list", step = 20, onMore }: ListInput<Item>) {
  const [most, setMost] = useKept(name, step);
  const rest = of.length - most;
  const more = () => {
    setMost(most + step * 5);
    if (rest <= 0) onMore?.();
  };
  return (
    <>
      <ul class="list">
        {of.slice(0, most).map((item) => (
          <li key={keyOf(item)}>{each(item)}</li>
        ))}
      </ul>
      {rest > 0 && <p class="only-print">{say("not_printed", { n: rest })}</p>}
      {(rest > 0 || onMore) && (
        <button type="button" class="usual" onClick={more}>
          {rest > 0 ? say("show_more", { n: rest }) : say("show_older")}
        </button>
      )}
    </>
  );
}

interface DetailsInput {
  summary: ComponentChildren;
  isOpen?: boolean;
  children: ComponentChildren;
}

// Draws its children once somebody has opened it.
export function Details({ summary, isOpen = false, children }: DetailsInput) {
  const [wasOpen, setOpen] = useState(isOpen);
  return (
    <details open={isOpen} onToggle={(event) => event.currentTarget.open && setOpen(true)}>
      <summary>{summary}</summary>
      {wasOpen && <div>{children}</div>}
    </details>
  );
}

// Names and values, one below the other: [["Hospital", "h1"], …]. Empty values are left out.
export function Facts({ of }: { of: readonly (readonly [name: ComponentChildren, value: ComponentChildren])[] }) {
  const said = of.filter(([, value]) => value !== undefined && value !== null && value !== "" && value !== false);
  if (said.length === 0) return null;
  return (
    <dl class="facts">
      {said.map(([name, value]) => (
        <div>
          <dt>{name}</dt>
          <dd dir="auto">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

// Says that there is nothing, and what would bring something.
export function Empty({ title, children }: { title: ComponentChildren; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <h2>{title}</h2>
      {children}
    </div>
  );
}

// Names the patient at a form's button and in its confirmation, when the user acts for somebody else.
export function Whose() {
  return subject.name ? <p class="whose">{tell("whose", { name: subject.name })}</p> : null;
}

export function Loading() {
  return (
    <p class="loading" role="status">
      {say("loading")}
    </p>
  );
}

// How far something is: a part from 0 to 1, or a sentence alone.
export function Progress({ text, part }: { text: string; part?: number }) {
  return (
    <div class="progress" role="status">
      <span>{text}</span>
      <progress max={1} value={part} aria-label={text} />
    </div>
  );
}

export type Tone = "info" | "good" | "warning" | "bad";

const icons = { info: "info", good: "good", warning: "warning", bad: "warning" } as const;

interface NoticeInput {
  tone?: Tone;
  title?: ComponentChildren;
  children?: ComponentChildren;
}

// Says something that matters now. A screen reader reads it when it appears.
export function Notice({ tone = "info", title, children }: NoticeInput) {
  return (
    <div class={`notice ${tone}`} role={tone === "bad" ? "alert" : "status"}>
      <Icon name={icons[tone]} />
      <div>
        {title && <strong>{title}</strong>}
        {children && <div>{children}</div>}
      </div>
    </div>
  );
}

interface OutageInput {
  effect: OutageEffect | false; // false: the cause is no outage, so it has a box of its own
  title?: ComponentChildren;
  action?: ComponentChildren; // only the box has it
  children?: ComponentChildren;
}

// One effect of an outage. The most important one on a screen is an amber box, and the others are grey text.
export function OutageNotice({ effect, title, action, children }: OutageInput) {
  return useOutageBox(effect) ? (
    <Notice tone="warning" title={title}>
      {children}
      {action}
    </Notice>
  ) : (
    <div class="hint" role="status">
      {title && <p>{title}</p>}
      {children}
    </div>
  );
}

export function GetHelp() {
  return <p><a href={addressOf("help")}>{say("get_help")}</a></p>;
}

// One message of the program in the app's words.
export function Explained({ of: message }: { of: string }) {
  return <>{useExplain()(message).text}</>;
}

// Shows errors and warnings of the program, and what to do next. Where the program's own words differ, a fold has them.
export function Messages({ of: messages }: { of: readonly string[] }) {
  const problems = messages.map(useExplain());
  const paragraphs = (texts: readonly string[]) => [...new Set(texts)].map((text) => <p dir="auto">{text}</p>);
  const steps = problems.flatMap((one) => one.step ?? []);
  const isUnworded = problems.some((one) => one.isUnworded);
  const reworded = messages.filter((one, i) => problems[i]?.text !== one);
  return (
    <>
      {paragraphs([...problems.map((one) => one.sentence), ...steps])}
      {steps.length > 0 && isForPatient() && <GetHelp />}
      {reworded.length > 0 && <Details key={isUnworded} isOpen={isUnworded} summary={say("technical_details")}>{paragraphs(reworded)}</Details>}
    </>
  );
}

// Says what could not be done beside a report, one a line. Nothing: all went well.
export function Troubles({ of }: { of: { troubles?: readonly string[]; missing?: string; error?: string } }) {
  const all = [of.error, of.missing, ...(of.troubles ?? [])].filter((one): one is string => !!one);
  return all.length > 0 ? <TroubleNotice of={all} /> : null;
}

function TroubleNotice({ of: messages }: { of: readonly string[] }) {
  const explain = useExplain();
  const isOutage = messages.every((one) => one === say("no_answer") || explain(one).isOnlyOutage);
  return useOutageBox(isOutage && "error") ? (
    <Notice tone="warning">
      <Messages of={messages} />
    </Notice>
  ) : (
    <p class="hint" role="status">
      {[...new Set(messages.map((one) => explain(one).sentence))].join(" ")}
    </p>
  );
}
