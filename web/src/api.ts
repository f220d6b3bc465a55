// What a page asks the program for. Every answer is of the person whose folder the program has open.
import type { ExportedRecords } from "./api_types.ts";
import { isFramed } from "./framing.ts";
import { keepCodes, type WithCodes } from "./message_codes.ts";
import type { Subscriber } from "./patient/push_subscription.ts";
import { say } from "./words/common.ts";
import { language } from "./words/language.ts";

export type Party = "patient" | "doctor" | "hospital";

export interface Answer<Report> extends WithCodes {
  report: Report;
  lines: string[]; // the same for people
  troubles: string[]; // what could not be done beside it, and is tried again
  missing: string; // why this is not all that was asked for
}

export interface Me {
  party: Party;
  identity: string;
  name: string;
  version: string;
  account?: string; // the login at a hospital
  house?: boolean; // he signed in, and can sign out
  only_reads?: boolean; // after single sign-on, and in an EHR's frame
  person?: string; // who signed in to the admin console
  role?: string; // in the admin console
  operations?: string[]; // that the role allows
  draft_key?: string; // encrypts this person's drafts in the browser
}

// The operations of a party by name: what goes in, and what comes out.
export type Operations = Record<string, { input: object; report: object }>;

// Why something was not done, as a sentence for people. Its status is 0 when the program does not answer.
export class CallError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

// Makes an error of the answer to a failed request: a problem of RFC 9457, or what something on the way says.
export function problemOf(status: number, body: string): CallError {
  if (status === 401) return new CallError(status, say("locked_why"));
  try {
    const problem = JSON.parse(body) as { detail?: unknown; title?: unknown } & WithCodes;
    keepCodes(problem);
    const sentence = problem.detail || problem.title;
    if (typeof sentence === "string") return new CallError(status, sentence);
  } catch {
    // It is no JSON.
  }
  return new CallError(status, say("odd_answer"));
}

// A program that runs in this browser, and is asked in place of the one that served the page.
export interface Program {
  call(name: string, json: string): Promise<Answer<object>>;
  file(what: string): Promise<File>;
  backupFile(password: string): Promise<Blob>;
  exportAll(): Promise<{ report: ExportedRecords; content: Blob }>;
  upload(file: File): Promise<string>;
  shareFile?(file: File): Promise<boolean>; // only where downloads do not work; false if cancelled
  subscriber(): Subscriber; // the shown person
  unlockAgain(): Promise<boolean>; // asks for the password or passkey before a secret is shown; false if cancelled
}

export let inBrowser: Program | undefined;

export function runInBrowser(program: Program): void {
  inBrowser = program;
}

const watchers = new Set<(error: CallError) => void>();

// Tells of every request that got no answer, or none without a new link.
export function onUnanswered(watcher: (error: CallError) => void): void {
  watchers.add(watcher);
}

function failed(error: CallError): CallError {
  if (error.status === 0 || error.status === 401) for (const watcher of watchers) watcher(error);
  return error;
}

async function request(path: string, options: RequestInit = {}): Promise<Response> {
  const headers = { "Accept-Language": language(), ...(isFramed && { "X-In-Frame": "1" }), ...options.headers };
  const response = await fetch(path, { ...options, headers }).catch(() => {
    throw failed(new CallError(0, say("no_answer")));
  });
  if (!response.ok) throw failed(problemOf(response.status, await response.text().catch(() => "")));
  return response;
}

async function json<T>(response: Response): Promise<T> {
  return (await response.json().catch(() => {
    throw new CallError(response.status, say("odd_answer"));
  })) as T;
}

// Returns the calls of a party: client<PatientOperations>("patient")("records", { newest: 20 }).
export function client<All extends Operations>(party: Party) {
  return async <Name extends keyof All & string>(name: Name, input: All[Name]["input"], { outlivesPage = false } = {}): Promise<Answer<All[Name]["report"]>> => {
    const body = JSON.stringify(input);
    if (inBrowser) return inBrowser.call(name, body);
    const headers = { "Content-Type": "application/json" };
    const keepalive = outlivesPage && body.length < 16_000; // browsers allow 64 KiB of such requests
    const answer: Answer<object> = await json(await request(`/api/v1/${party}/${name}`, { method: "POST", headers, body, keepalive }));
    keepCodes(answer);
    return answer;
  };
}

export async function me(): Promise<Me> {
  return json(await request("/api/v1/me"));
}

// Returns where the bytes of a record or a received file are.
export function contentAddress(what: string, options: { download?: boolean } = {}): string {
  return `/content/${what.split("/").map(encodeURIComponent).join("/")}${options.download ? "?download" : ""}`;
}

export async function content(what: string): Promise<Response> {
  return inBrowser ? new Response(await inBrowser.file(what)) : request(contentAddress(what));
}

// Hands a file to the program. Returns what an option that takes a file is given. `tell` gets the part that is there.
// A doctor's agent encrypts a file that is to become a record.
export function upload(file: File, tell: (part: number) => void = () => {}, isRecord = false): Promise<string> {
  if (inBrowser) return inBrowser.upload(file);
  return new Promise((resolve, reject) => {
    const sending = new XMLHttpRequest(); // fetch does not say how much was sent
    sending.open("POST", `/api/v1/files?name=${encodeURIComponent(file.name)}${isRecord ? "&record=true" : ""}`);
    sending.setRequestHeader("Accept-Language", language());
    sending.upload.onprogress = (event) => tell(event.loaded / Math.max(event.total, 1));
    sending.onerror = () => reject(failed(new CallError(0, say("no_answer"))));
    sending.onload = () => {
      const { status, responseText } = sending;
      if (status < 200 || status > 299) return reject(failed(problemOf(status, responseText)));
      try {
        resolve((JSON.parse(responseText) as { file: string }).file);
      } catch {
        reject(new CallError(status, say("odd_answer")));
      }
    };
    sending.send(file);
  });
}
