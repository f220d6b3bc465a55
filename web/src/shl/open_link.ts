// Reads a SMART Health Link of this gateway, and decrypts its summary. The key never leaves the browser.
import type { Attachment } from "../records/chart.ts";
import { say } from "../words/viewer.ts";

export interface Link {
  url: string;
  key: string;
}
export interface Summary {
  json: string;
  made: number;
  hasNewerRecords: boolean;
  language: string;
  heading: string[];
  sections: { title: string; lines: string[]; documents: CarriedDocument[] }[];
}
interface CarriedDocument {
  description: string;
  file: Attachment;
}
interface BundleEntry {
  fullUrl: string;
  resource: { description?: string; content?: { attachment: { title?: string; contentType?: string; data?: string } }[] };
}
interface Narrated {
  title: string;
  text: { div: string };
  entry?: { reference: string }[];
}

const bytesOf = (text: string) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (one) => one.charCodeAt(0));

// Refuses another site's link, so that nobody can collect passcodes under this hospital's name.
export function linkIn(address: string): Link | undefined {
  try {
    const { origin, hash } = new URL(address);
    const { url, key } = JSON.parse(new TextDecoder().decode(bytesOf(decodeURIComponent(hash).replace("#shlink:/", "")))) as Link;
    return new URL(url).href.startsWith(`${origin}/shl/`) && bytesOf(key).length === 32 ? { url, key } : undefined;
  } catch {
    return undefined;
  }
}

async function decrypt(jwe: string, key: string): Promise<string> {
  const [header = "", , iv = "", ciphertext = "", tag = ""] = jwe.split(".");
  const secret = await crypto.subtle.importKey("raw", bytesOf(key), "AES-GCM", false, ["decrypt"]);
  const cipher = { name: "AES-GCM", iv: bytesOf(iv), additionalData: new TextEncoder().encode(header) };
  const sealed = await new Blob([bytesOf(ciphertext), bytesOf(tag)]).arrayBuffer();
  return new TextDecoder().decode(await crypto.subtle.decrypt(cipher, secret, sealed));
}

// Takes only a narrative's text. This origin also has patients' wallets, so no markup from a link may reach the page.
function linesOf({ text }: Narrated): string[] {
  const entities: Record<string, string> = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"' };
  const lines = text.div.split(/<[^<>]*>/).filter((line) => line.trim());
  return lines.map((line) => line.replace(/&\w+;/g, (entity) => entities[entity] ?? entity));
}

// Anybody who has a wallet can make a link, so the viewer does not rely on the name that a link gives to a file.
const safeEnding = /\.(pdf|png|jpe?g|gif|webp|heic|tiff?|dcm|txt|docx|xlsx|odt|zip|mp3|mp4)$/i;

// Returns the files that a section refers to.
export function documentsIn(section: Pick<Narrated, "entry">, entries: readonly BundleEntry[]): CarriedDocument[] {
  const wanted = new Set(section.entry?.map((one) => one.reference));
  return entries.flatMap(({ fullUrl, resource: { description, content } }) => {
    const { title = "", contentType, data } = content?.[0]?.attachment ?? {};
    if (!wanted.has(fullUrl) || !data) return [];
    const name = safeEnding.test(title) ? String(title) : `${title}.bin`;
    return { description: String(description), file: { title: name, type: String(contentType), data: String(data), file_name: name } };
  });
}

export async function openLink({ url, key }: Link, recipient: string, passcode: string): Promise<Summary> {
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ recipient, passcode }) };
  const response = await fetch(url, request).catch(() => undefined);
  const body = await response?.json().catch(() => undefined);
  if (response?.status === 401 && body?.remainingAttempts > 0) throw new Error(say("wrong", { n: Number(body.remainingAttempts) }));
  if (response?.status === 401 || response?.status === 404) throw new Error(say("ended"));
  if (!response?.ok || !body) throw new Error(say("unavailable"));
  try {
    const json = await decrypt(body.files[0].embedded, key);
    const { entry } = JSON.parse(json);
    const composition: Narrated & { date: string; language: string; section: Narrated[] } = entry[0].resource;
    const sections = composition.section.map((one) => ({
      title: String(one.title),
      lines: linesOf(one),
      documents: documentsIn(one, entry),
    }));
    return {
      json,
      made: Date.parse(composition.date) || 0,
      hasNewerRecords: body._newerRecords === true,
      language: composition.language === "zh" ? "zh-CN" : "en",
      heading: linesOf(composition),
      sections,
    };
  } catch {
    throw new Error(say("unreadable"));
  }
}
