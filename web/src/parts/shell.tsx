// The frame of a face: its name, its places, the language, and whether the program answers.
import { type ComponentChildren, render } from "preact";
import { startEvents } from "../events.ts";
import { useConnection } from "../live.ts";
import { addressOf, usePath } from "../route.ts";
import { say } from "../words/common.ts";
import { language, locale, onLanguage, setLanguage } from "../words/language.ts";
import { Guard } from "./guard.tsx";
import { Icon, type IconName } from "./icon.tsx";
import { Notice } from "./notice.tsx";
import { Page } from "./page.tsx";
import { Who } from "./who.tsx";

export interface Place {
  path: string; // the first part of its addresses
  label: string;
  icon: IconName;
  waiting?: number; // how much there waits for the person
  page: (rest: readonly string[]) => ComponentChildren; // draws it: `rest` is what follows in the address
}

interface ShellInput {
  places: readonly Place[]; // the first one is the first screen
  who?: ComponentChildren; // whose folder is open
  news?: ComponentChildren; // stands above every page
}

export function Shell({ places, who, news }: ShellInput) {
  const [first = places[0]!.path, ...rest] = usePath();
  const connection = useConnection();
  const here = places.find((place) => place.path === first);
  const other = language() === "zh" ? "en" : "zh";
  return (
    <div class="shell">
      <a class="skip" href="#main" onClick={skip}>
        {say("skip")}
      </a>
      <header>
        <a class="brand" href={addressOf()}>
          <Mark />
          Caduceus
        </a>
        <Who>{who}</Who>
        <button class="plain" lang={other === "zh" ? "zh-CN" : "en"} onClick={() => setLanguage(other)}>
          {say("other_language")}
        </button>
      </header>
      <nav aria-label={say("navigation")}>
        {places.map((place) => (
          <a key={place.path} href={addressOf(place.path)} aria-current={place === here ? "page" : undefined}>
            <Icon name={place.icon} />
            <span>{place.label}</span>
            {!!place.waiting && <span class="count">{place.waiting}</span>}
          </a>
        ))}
      </nav>
      <main id="main" tabIndex={-1}>
        {news}
        {connection === "gone" && <Notice tone="warning">{say("gone")}</Notice>}
        {connection === "locked" ? (
          <Page title={say("locked")}>
            <p>{say("locked_why")}</p>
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

// Draws a face into the document, anew when another language is chosen. Returns what draws it anew.
export function draw(face: () => ComponentChildren): () => void {
  const Face = face;
  const again = () => {
    document.documentElement.lang = locale();
    render(<Face />, document.getElementById("face")!);
  };
  onLanguage(again);
  again();
  return again;
}

// Draws a face whose program tells it the news.
export function start(face: () => ComponentChildren): void {
  startEvents();
  draw(face);
}
