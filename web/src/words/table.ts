// Texts that people read, in one table a face: English first, then Chinese. The compiler refuses a text that lacks a
// language, an unknown key, and a missing value.
//
//   const { say, tell } = wordsOf({ waits: ["{n} {n|record waits|records wait}", "{n} 份病历在等待"] });
//   say("waits", { n: 2 })
//
// {name} is replaced by a value; {name|one|many} by "one" if the value is 1, else by "many".
// {@your} and {@您} stay that word, or become "Leo's" and "Leo" for a reader who acts for Leo.
import type { ComponentChildren, VNode } from "preact";
import { Fragment, h } from "preact";
import { formatNumber } from "../format.ts";
import { language } from "./language.ts";

export type Text = readonly [english: string, chinese: string];

type NameOf<Place extends string> = Place extends `@${string}` ? never : Place extends `${infer Name}|${string}` ? Name : Place;
type NamesIn<T extends string> = T extends `${string}{${infer Place}}${infer Rest}` ? NameOf<Place> | NamesIn<Rest> : never;
type Values<T extends string, Value> = [NamesIn<T>] extends [never] ? [] : [values: Record<NamesIn<T>, Value>];

// The patient for whom the reader acts, if any. An app sets it before it draws.
export const subject = { name: "" };

// Takes a text apart: at even places what stands there, at odd places what is in braces.
function split(text: Text): string[] {
  return text[language() === "zh" ? 1 : 0].split(/[{}]/);
}

function choose(place: string, values: Record<string, unknown>): { name: string; chosen?: string } {
  if (place[0] === "@") return { name: place, chosen: subject.name ? subject.name + (language() === "zh" ? "" : "'s") : place.slice(1) };
  const [name = "", one, many] = place.split("|");
  return one === undefined ? { name } : { name, chosen: values[name] === 1 ? one : (many ?? "") };
}

function shown(value: unknown): string {
  return typeof value === "number" ? formatNumber(value) : String(value);
}

export function wordsOf<const Table extends Record<string, Text>>(table: Table) {
  return {
    table: table as Record<string, Text>,

    // Returns a text.
    say<Key extends keyof Table>(key: Key, ...values: Values<Table[Key][0], string | number>): string {
      const all: Record<string, unknown> = values[0] ?? {};
      return split(table[key]!)
        .map((part, i) => {
          if (i % 2 === 0) return part;
          const { name, chosen } = choose(part, all);
          return chosen ?? shown(all[name]);
        })
        .join("");
    },

    // Returns a text for a page: a value may be an element, and one in another script does not disturb the words
    // around it.
    tell<Key extends keyof Table>(key: Key, ...values: Values<Table[Key][0], ComponentChildren>): VNode {
      const all: Record<string, ComponentChildren> = values[0] ?? {};
      const parts = split(table[key]!).map((part, i) => {
        if (i % 2 === 0) return part;
        const { name, chosen } = choose(part, all);
        if (chosen !== undefined) return chosen;
        const value = all[name];
        return typeof value === "object" ? value : h("bdi", null, shown(value));
      });
      return h(Fragment, null, ...parts);
    },
  };
}
