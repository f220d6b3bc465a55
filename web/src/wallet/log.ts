// Keeps entries in two files of the browser's storage (docs/reference/formats.md, "A browser's storage"). An entry is flushed before
// append() returns. After a crash at any point the log has every entry that was flushed, and of the next one all or
// nothing. One file is in use; rewrite() fills the other one, and the higher generation counts once it is whole.
import { Fault } from "./messages.ts";

// What the log needs of a FileSystemSyncAccessHandle.
export interface LogFile {
  getSize(): number;
  read(into: Uint8Array, where: { at: number }): number;
  write(bytes: Uint8Array, where: { at: number }): number;
  truncate(size: number): void;
  flush(): void;
}

const mark = 0x43414457; // "CADW"
const format = 1;
const headSize = 20; // mark, CRC-32 of what follows, format, generation, size

const crcTable = Int32Array.from({ length: 256 }, (_, value) => {
  for (let bit = 0; bit < 8; ++bit) value = (value >>> 1) ^ (value & 1 ? 0xedb88320 : 0);
  return value;
});

function crc32(bytes: Uint8Array): number {
  let crc = -1;
  for (let i = 0; i < bytes.length; ++i) crc = crcTable[(crc ^ bytes[i]!) & 0xff]! ^ (crc >>> 8);
  return ~crc >>> 0;
}

interface Written {
  file: LogFile;
  generation: number; // 0: the file has no whole entry
  end: number;
}

function scan(file: LogFile): Written & { entries: Uint8Array[] } {
  const bytes = new Uint8Array(file.getSize());
  if (file.read(bytes, { at: 0 }) < bytes.length) throw new Fault("damaged");
  const view = new DataView(bytes.buffer);
  const found = { file, generation: 0, end: 0, entries: [] as Uint8Array[] };
  for (let at = 0; at + headSize <= bytes.length; ) {
    const end = at + headSize + view.getUint32(at + 16);
    if (view.getUint32(at) !== mark || end > bytes.length || crc32(bytes.subarray(at + 8, end)) !== view.getUint32(at + 4)) {
      ++at;
      continue;
    }
    if (view.getUint32(at + 8) !== format) throw new Fault("newer");
    if (at !== found.end) throw new Fault("damaged"); // only the last entry can be torn
    found.generation = view.getUint32(at + 12);
    found.entries.push(bytes.subarray(at + headSize, end));
    at = found.end = end;
  }
  return found;
}

function write(to: Written, entry: Uint8Array): void {
  const bytes = new Uint8Array(headSize + entry.length);
  const view = new DataView(bytes.buffer);
  [mark, 0, format, to.generation, entry.length].forEach((value, i) => view.setUint32(4 * i, value));
  bytes.set(entry, headSize);
  view.setUint32(4, crc32(bytes.subarray(8)));
  if (to.file.write(bytes, { at: to.end }) !== bytes.length) throw new Fault("full");
  to.file.flush();
  to.end += bytes.length;
}

function cut(file: LogFile, size: number): void {
  if (file.getSize() !== size) file.truncate(size);
  file.flush();
}

// After an error a log is of no use: a new one says what the files have.
export class Log {
  #used: Written;
  #spare: LogFile;
  #unread: Uint8Array[]; // the oldest last

  constructor(first: LogFile, second: LogFile) {
    const [a, b] = [scan(first), scan(second)];
    const [{ file, generation, end, entries }, older] = b.generation > a.generation ? [b, a] : [a, b];
    this.#used = { file, generation: generation || 1, end };
    this.#spare = older.file;
    this.#unread = entries.filter((entry) => entry.length > 0).reverse();
    cut(file, end); // which flushes, too, what a tab had written when it was killed
    cut(this.#spare, 0);
  }

  // Returns the next of the entries that were there at first.
  read(): Uint8Array | undefined {
    return this.#unread.pop();
  }

  append(entry: Uint8Array): void {
    write(this.#used, entry);
  }

  // Puts one entry in the place of all.
  rewrite(entry: Uint8Array): void {
    const next = { file: this.#spare, generation: this.#used.generation + 1, end: 0 };
    write(next, entry);
    [this.#used, this.#spare] = [next, this.#used.file];
    cut(this.#spare, 0);
  }
}
