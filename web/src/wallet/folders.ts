// The app's folders in the browser's storage, one for each person (docs/reference/formats.md, "A browser's storage").
import { Fault, type Note } from "./messages.ts";

// Browsers refuse this in most private windows.
const root = () => navigator.storage.getDirectory().catch(() => Promise.reject(new Fault("no_storage")));

// Returns the folders, the oldest first.
export async function listFolders(): Promise<string[]> {
  const names: string[] = [];
  for await (const name of (await root()).keys()) if (name.startsWith("wallet-")) names.push(name);
  return names.sort((a, b) => numberOf(a) - numberOf(b));
}

const numberOf = (folder: string) => Number(folder.split(".")[1] ?? 0);

// The name is random, because Chromium keeps a name locked if it removes the file while that is open.
export async function createFolder(): Promise<string> {
  const last = (await listFolders()).at(-1);
  const name = `wallet-${crypto.randomUUID()}${last ? `.${numberOf(last) + 1}` : ""}`;
  await (await root()).getDirectoryHandle(name, { create: true });
  return name;
}

export async function removeFolder(folder: string): Promise<void> {
  await (await root()).removeEntry(folder, { recursive: true });
}

// Returns a note that the worker has written, or "" if there is none.
export async function readNote(folder: string, note: Note): Promise<string> {
  try {
    const file = await (await (await root()).getDirectoryHandle(folder)).getFileHandle(note);
    return await (await file.getFile()).text();
  } catch (error) {
    if ((error as Error).name === "NotFoundError") return "";
    throw error;
  }
}
