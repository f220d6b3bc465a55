// The frame of a face: its name, its places, the language, and whether the program answers.
import { type ComponentChildren, render } from "preact";
import { useEffect, useState } from "preact/hooks";
import { inBrowser, me } from "../api.ts";
import { outOfFrame } from "../framing.ts";
import { leave, onSigned } from "../house/calls.ts";
import { startEvents, useConnection } from "../live.ts";
import { onNames, watchNames } from "../names.ts";
import { loadProblems } from "../problems.ts";
import { addressOf, type Path, usePath } from "../route.ts";
import { say } from "../words/common.ts";
import { language, locale, onLanguage, setLanguage } from "../words/language.ts";
import { Button } from "./button.tsx";
import { OutageNotice } from "./content.tsx";
import { Icon, type IconName } from "./icon.tsx";
import { Guard, Page } from "./page.tsx";

export interface Place {
  path: string; // the first part of its addresses
  label: string;
  icon: IconName;
  waiting?: number; // how much there waits for the person
  isHidden?: boolean; // from the navigation
  page: (rest: readonly string[]) => ComponentChildren; // draws it: `rest` is what follows in the address
}

interface ShellInput {
  places: readonly Place[]; // the first one is the first screen
  who?: ComponentChildren; // whose folder is open
  news?: ComponentChildren; // stands above every page
  switcher?: ComponentChildren; // a control in place of `who`
  help?: ComponentChildren; // a link in the header
  redirect?: (path: Path) => Path; // for pages that have moved
  isBare?: boolean; // without the navigation
}

export function Shell({ places, who, news, switcher, help, redirect = (path) => path, isBare }: ShellInput) {
  const [first = places[0]!.path, ...rest] = redirect(usePath());
  const connection = useConnection();
  useEffect(watchNames, []);
  useEffect(() => void loadProblems(), []);
  const here = places.find((place) => place.path === first);
  const other = language() === "zh" ? "en" : "zh";
  return (
    <div class={isBare ? "shell bare" : "shell"}>
      <a class="skip" href="#main" onClick={skip}>
        {say("skip")}
      </a>
      <header>
        <a class="brand" href={addressOf()}>
          <Mark />
          Caduceus
        </a>
        {switcher ?? <Who>{who}</Who>}
        {help}
        <button class="plain" lang={other === "zh" ? "zh-CN" : "en"} onClick={() => setLanguage(other)}>
          {say("other_language")}
        </button>
      </header>
      <nav aria-label={say("navigation")} hidden={isBare}>
        {places.filter((place) => !place.isHidden).map((place) => (
          <a key={place.path} href={addressOf(place.path)} aria-current={place === here ? "page" : undefined}>
            <Icon name={place.icon} />
            <span>{place.label}</span>
            {!!place.waiting && <span class="count">{place.waiting}</span>}
          </a>
        ))}
      </nav>
      <main id="main" tabIndex={-1}>
        {news}
        {connection === "gone" && <OutageNotice effect="connection">{say(isPortal ? "portal_gone" : "gone")}</OutageNotice>}
        {connection === "locked" ? (
          <Page title={say("locked")}>
            <p>{say(isPortal ? "portal_locked" : "locked_why")}</p>
          </Page>
        ) : (
          <Guard key={[first, ...rest].join("/")}>{here ? here.page(rest) : <Lost />}</Guard>
        )}
      </main>
    </div>
  );
}

function Lost() {
  return (
    <Page title={say("no_such_page")}>
      <p>{say("no_such_page_why")}</p>
    </Page>
  );
}

function Mark() {
  return (
    <svg class="mark" viewBox="0 0 32 32" aria-hidden="true">
      <path d="M16 5v23M16 9c-7 1-7 6 0 7.5s7 5.5 0 7M16 9c7 1 7 6 0 7.5s-7 5.5 0 7" />
      <circle cx="16" cy="5" r="2.2" />
    </svg>
  );
}

function skip(event: Event): void {
  event.preventDefault(); // the address is the page's
  document.getElementById("main")?.focus();
}

// The second click of a double click would repeat the first, or press what has appeared in its place.
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail < 2 || !(event.target as Element).closest("button")) return;
  event.preventDefault();
  event.stopPropagation();
}

// Draws a face into the document, anew when another language is chosen or names arrive. Returns what draws it anew.
export function draw(face: () => ComponentChildren): () => void {
  const Face = face;
  const again = () => {
    document.documentElement.lang = locale();
    render(<Face />, document.getElementById("face")!);
  };
  addEventListener("click", ignoreSecondClick, true);
  onLanguage(again);
  onNames(again);
  again();
  return again;
}

// Draws a face whose program tells it the news. Returns what draws it anew.
export function start(face: () => ComponentChildren): () => void {
  if (location.search === "?again") history.replaceState(history.state, "", location.pathname + location.hash); // see house/main.tsx
  startEvents();
  return draw(face);
}

let isPortal = false;

// Whose pages these are. Where a hospital shows them in its house, he signs out here, and the page goes when he has done
// so anywhere.
function Who({ children }: { children?: ComponentChildren }) {
  const [name, setName] = useState(""); // by which he signed in; empty: he did not have to
  const connection = useConnection();
  useEffect(() => {
    if (inBrowser) return;
    me().then(
      (one) => {
        isPortal = !!one.house;
        if (isPortal) setName(one.name);
      },
      () => {}, // the page says that nothing answers
    );
  }, []);
  useEffect(() => (name ? onSigned(() => location.reload()) : undefined), [name]);
  useEffect(() => {
    if (name && connection === "locked") location.reload();
  }, [name, connection]);
  if (!name) return children ? <span class="who">{children}</span> : null;
  return (
    <div class="account">
      <a class="who" href="/house" target={outOfFrame}>
        {children ?? name}
      </a>
      <Button kind="plain" onPress={leave}>
        {say("sign_out")}
      </Button>
    </div>
  );
}

// The frame of a page for somebody who is not let in yet: one column, and the language.
export function Frame({ children, help }: { children: ComponentChildren; help?: ComponentChildren }) {
  const other = language() === "zh" ? "en" : "zh";
  return (
    <div class="shell entrance">
      <header>
        <span class="brand">
          <img class="mark" src="/icon.svg" alt="" />
          Caduceus
        </span>
        {help}
        <button type="button" class="plain" lang={other === "zh" ? "zh-CN" : "en"} onClick={() => setLanguage(other)}>
          {say("other_language")}
        </button>
      </header>
      <main id="main">{children}</main>
    </div>
  );
}
