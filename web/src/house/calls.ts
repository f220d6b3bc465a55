// What the sign-in page asks: src/servers/http/house_sign_in.h says it, too.
import { CallError, problemOf } from "../api.ts";
import { isLaunched } from "../framing.ts";
import { say } from "../words/common.ts";
import { language } from "../words/language.ts";

export interface House {
  house: string; // the hospital's name
  begins: boolean; // who has an invitation can begin here
  name: string; // who is signed in at this browser; empty: nobody
  ended?: string; // why this browser was signed out
  requires_keys?: boolean;
  single_sign_on?: boolean; // is offered to this person, or on the sign-in page
  only_reads?: boolean; // this browser came by single sign-on
  linked?: string; // the account at the identity provider
  keys: { id: string; name: string; host: string; added: number }[];
}

// A question for a security key, and which keys may answer it.
export interface Question {
  question: string;
  keys?: string[];
  enrol?: string; // the login of a person who must add a first key
}

// Sends a text as it is, and anything else as JSON. Without a body it only looks.
export async function ask<Answer>(what: string, body?: string | object): Promise<Answer> {
  const sent = body === undefined ? {} : { method: "POST", body: typeof body === "string" ? body : JSON.stringify(body) };
  const response = await fetch(`/api/v1/house${what}`, { ...sent, headers: { "Accept-Language": language() } }).catch(() => {
    throw new CallError(0, say("no_answer"));
  });
  if (response.ok) return (await response.json()) as Answer;
  if (response.status === 401 && body !== undefined) location.reload(); // signed out meanwhile: the page that comes says so
  throw problemOf(response.status, await response.text());
}

// One browser is one person's. Pages that are open in other tabs learn when it becomes another's.
const tabs = () => new BroadcastChannel("signed");

export function onSigned(listener: () => void): () => void {
  const channel = tabs();
  channel.onmessage = () => {
    if (!isLeaving) listener();
  };
  return () => channel.close();
}

// A page hears its own channel, too: reloading would keep it from where it goes.
let isLeaving = false;

function toFirstPage(): void {
  isLeaving = true;
  const channel = tabs();
  channel.postMessage("");
  channel.close();
  // The account page tells a newcomer the name to sign in with.
  if (hasJoined) return location.assign("/house");
  // The address may have a page's name behind it, which is where he wanted to go.
  if (location.pathname === "/" || isLaunched) location.reload();
  else location.assign(location.hash.startsWith("#/") ? `/${location.hash}` : "/");
}

let hasJoined = false;

async function enter(what: string, body: string | object): Promise<Question | undefined> {
  const answer = await ask<Partial<Question>>(what, body);
  hasJoined ||= what === "/begin";
  if (!answer.question) toFirstPage();
  return answer.question ? (answer as Question) : undefined;
}

export const signIn = (name: string, passphrase: string) => enter(`/sign-in?name=${encodeURIComponent(name.trim())}`, passphrase);
export const begin = (invitation: string, passphrase: string) => enter("/begin", `${passphrase}\n${invitation}`);
export const answerQuestion = (answer: object) => enter("/answer", answer);
export const addFirstKey = (key: object) => enter("/first-key", key);

let saveWork: (() => Promise<unknown>) | undefined;

export function beforeSignOut(save: typeof saveWork): void {
  saveWork = save;
}

export async function leave(): Promise<void> {
  await saveWork?.();
  await ask("/sign-out", "");
  toFirstPage();
}
