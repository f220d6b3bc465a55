// Who is who: as pages of hospitals and doctors name them, and as a patient's card says it.
import { textIn } from "../text_in_file.ts";

// Returns "dr-lee.h1" of "doctor:dr-lee.h1#1".
export function plainName(identity: string): string {
  return identity.replace(/^[^:]*:/, "").replace(/#\d+$/, "");
}

// Returns "d077e5ce" of "patient:d077e5ce11a4b0c95f3e#1": enough to tell two patients of one name apart.
export function shortId(identity: string): string {
  return plainName(identity).slice(0, 8);
}

// Reads whose card it is, "patient:d077…#1", from its beginning: a role, a name with its length, a version. Nothing: it
// is no patient's card.
export function ownerOf(card: Uint8Array<ArrayBuffer>): string | undefined {
  const view = new DataView(card.buffer, card.byteOffset, card.byteLength);
  const rolePatient = 3;
  const mostName = 64;
  if (card.length < 9 || view.getUint8(0) !== rolePatient) return undefined;
  const length = view.getUint32(1);
  if (length < 1 || length > mostName || card.length < 9 + length) return undefined;
  const name = new TextDecoder().decode(card.subarray(5, 5 + length));
  return /^[a-z0-9.-]+$/.test(name) ? `patient:${name}#${view.getUint32(5 + length)}` : undefined;
}

async function readOwner(card: File): Promise<string | undefined> {
  return ownerOf(new Uint8Array(await card.slice(0, 256).arrayBuffer()));
}

// What a patient shows as her card: its file, its code on her page, the code on paper in her purse, or a photo of one.
export interface ShownCard {
  owner: string; // "patient:d077…#1"
  card?: File; // the paper in her purse says only whose it is
}

// Returns the bytes that a text has in hexadecimal digits. Nothing: it has something else.
export function bytesOf(digits: string): Uint8Array<ArrayBuffer> | undefined {
  if (!/^([0-9a-f]{2})+$/i.test(digits)) return undefined;
  return Uint8Array.from(digits.match(/../g)!, (two) => parseInt(two, 16));
}

// Reads what a code says, or what was pasted. Nothing: it is of no patient.
export function cardInText(text: string): ShownCard | undefined {
  const plain = text.replace(/\s/g, "");
  if (/^patient:[a-z0-9.-]{1,64}#\d+$/.test(plain)) return { owner: plain };
  const bytes = bytesOf(plain);
  const owner = bytes && ownerOf(bytes);
  return owner ? { owner, card: new File([bytes!], "card") } : undefined;
}

// Reads a file: the card itself, a photo of a code, or a text that has one.
export async function cardInFile(file: File): Promise<ShownCard | undefined> {
  const owner = await readOwner(file);
  if (owner) return { owner, card: file };
  return cardInText(await textIn(file));
}
