// Letters, notes and files within a record, and the text that a file has.
import { say } from "../words/records.ts";
import type { Entry } from "./entry.ts";
import { all, at, type Bundle, concept, day, firstOf, narrative, references, type Resource, text } from "./fhir.ts";

export interface Attachment {
  title: string;
  type: string; // "application/pdf"
  bytes?: Uint8Array<ArrayBuffer>; // nothing: the file is somewhere else
}

function decoded(base64: string): Uint8Array<ArrayBuffer> | undefined {
  try {
    return Uint8Array.from(atob(base64.replace(/\s+/g, "")), (letter) => letter.charCodeAt(0));
  } catch {
    return undefined;
  }
}

// Reads an attachment. Its bytes are in it, or in a Binary of the same record.
export function attachment(value: unknown, bundle: Bundle): Attachment {
  const binary = bundle.find({ reference: text(value, "url") });
  const data = firstOf(text(value, "data"), text(binary, "data"));
  const type = firstOf(text(value, "contentType"), text(binary, "contentType"));
  return { title: firstOf(text(value, "title"), say("file")), type, bytes: data ? decoded(data) : undefined };
}

// Returns the words of a text; of a web page those that one reads.
export function wordsOf(file: Attachment): string {
  if (!file.bytes || !/^(text\/|application\/xhtml)/.test(file.type)) return "";
  const written = decodeText(file.bytes);
  return /html/.test(file.type) ? narrative(written) : written;
}

export function document(resource: Resource, bundle: Bundle): Entry {
  const files = all(resource, "content").map((content) => attachment(at(content, "attachment"), bundle));
  return {
    title: firstOf(text(resource, "description"), concept(at(resource, "type")), say("document")),
    facts: [
      [say("date"), day(firstOf(text(resource, "date"), text(resource, "context", "period", "start")))],
      [say("by"), references(all(resource, "author"), bundle, resource)],
    ],
    attachments: files,
  };
}

// Reads the sections of a document that have words, and those within them.
function sections(value: unknown, depth: number): Entry[] {
  if (depth > 8) return [];
  const entries = all(value, "section").map((one) => ({
    title: firstOf(text(one, "title"), concept(at(one, "code"))),
    notes: [narrative(at(one, "text", "div"))].filter(Boolean),
    parts: sections(one, depth + 1),
  }));
  return entries.filter((one) => one.notes.length + one.parts.length > 0);
}

// A letter in sections, such as a patient summary.
export function composition(resource: Resource, bundle: Bundle): Entry {
  return {
    title: firstOf(text(resource, "title"), concept(at(resource, "type"))),
    facts: [
      [say("date"), day(at(resource, "date"))],
      [say("by"), references(all(resource, "author"), bundle, resource)],
    ],
    parts: sections(resource, 0),
  };
}

export interface FileText {
  text: string;
  isWhole: boolean;
}

// Reads at most so many bytes of an answer.
async function beginningOf(response: Response, most: number): Promise<{ bytes: Uint8Array<ArrayBuffer>; isWhole: boolean }> {
  const reader = response.body!.getReader();
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  let isWhole = false;
  while (size <= most && !isWhole) {
    const { done, value } = await reader.read();
    isWhole = done;
    if (!value) continue;
    parts.push(value);
    size += value.length;
  }
  if (!isWhole) void reader.cancel();
  return { bytes: new Uint8Array(await new Blob(parts).arrayBuffer()).subarray(0, most), isWhole: size <= most };
}

// Decodes bytes as what they are: UTF-8, UTF-16 with its mark, or else the Chinese encoding GB18030 or Windows-1252.
function decodeText(bytes: Uint8Array<ArrayBuffer>): string {
  const mark = (bytes[0] ?? 0) * 256 + (bytes[1] ?? 0);
  if (mark === 0xfffe) return new TextDecoder("utf-16le").decode(bytes);
  if (mark === 0xfeff) return new TextDecoder("utf-16be").decode(bytes);
  for (const encoding of ["utf-8", "gb18030"]) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes, { stream: true }); // it may end within a character
    } catch {
      // It is in another one.
    }
  }
  return new TextDecoder("windows-1252").decode(bytes);
}

// Reads the beginning of a text, whichever encoding it is in.
export async function readText(response: Response, most: number): Promise<FileText> {
  const { bytes, isWhole } = await beginningOf(response, most);
  return { text: decodeText(bytes), isWhole };
}
