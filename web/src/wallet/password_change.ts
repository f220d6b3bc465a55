// Changes the one secret that unlocks everybody's folders, so that after a crash at any point exactly one of the two opens them all
// (docs/reference/formats.md, "A browser's storage").

export interface Folder {
  ask(name: string, input?: string, passphrase?: string): Promise<unknown>;
}

// Writes the new keystores beside the old ones, and returns the change's label. Nothing is decided yet.
export async function stagePassword(folders: Folder[], passphrase: string, passkey: string): Promise<string> {
  const label = `${crypto.randomUUID()} ${passkey}`;
  try {
    for (const one of folders) await one.ask("password-stage", label, passphrase);
  } catch (error) {
    await Promise.allSettled(folders.map((one) => one.ask("password-drop")));
    throw error;
  }
  return label;
}

// The first note decides. The others keep the decision if that folder is removed.
export async function decidePassword(folders: Folder[], label: string): Promise<void> {
  for (const one of folders) await one.ask("password", label);
}

// Finishes a staged change before the folder is opened, or drops it. `notes` are those of all folders. Returns whether it holds.
export async function settlePassword(folder: Folder, label: string, notes: string[]): Promise<boolean> {
  const holds = notes.includes(label);
  if (holds) await folder.ask("passkey", label.split(" ")[1]);
  await folder.ask(holds ? "password-commit" : "password-drop");
  return holds;
}
