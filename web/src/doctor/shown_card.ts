// What a patient shows as her card: its file, its code on her page, the code on paper in her purse, or a photo of one.
import { textIn } from "../text_in_file.ts";
import { ownerOf, readOwner } from "./identity.ts";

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
