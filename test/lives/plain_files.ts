// Looks for marker words in files. Whoever has a disk could read such a word, so none may be there.
import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { markersIn } from './markers.ts';

/** A running node deletes files at any time. */
function unlessDeleted<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    return undefined;
  }
}

export function filesIn(path: string): string[] {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  return isFolder ? (unlessDeleted(() => readdirSync(path)) ?? []).flatMap((name) => filesIn(join(path, name))) : [path];
}

export class PlainFiles {
  /** The file in which each word was found. */
  readonly found = new Map<string, string>();
  private readonly seen = new Map<string, { size: number; mtimeMs: number; ino: number }>();

  /** Reads what has changed since the last search. Of a database's log, which only grows, that is its end. */
  search(paths: string[]) {
    for (const file of paths.flatMap(filesIn)) {
      const [now, before] = [statSync(file, { throwIfNoEntry: false }), this.seen.get(file)];
      if (!now?.isFile() || (now.mtimeMs === before?.mtimeMs && now.size === before.size)) continue;
      this.seen.set(file, { size: now.size, mtimeMs: now.mtimeMs, ino: now.ino });
      const hasGrown = now.ino === before?.ino && now.size > before.size;
      const from = hasGrown ? Math.max(0, before.size - 64) : 0;
      const bytes = Buffer.alloc(now.size - from);
      unlessDeleted(() => {
        const descriptor = openSync(file, 'r');
        readSync(descriptor, bytes, 0, bytes.length, from);
        closeSync(descriptor);
      });
      for (const word of markersIn(bytes.toString('latin1'))) this.found.set(word, file);
    }
  }
}
