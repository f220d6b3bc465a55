// Reads the values of docs/protocol.md, "Encodings", from bytes. What is no such value throws.
export class Reader {
  private at = 0;

  constructor(private readonly bytes: Uint8Array) {}

  take(size: number): Uint8Array {
    if (size > this.bytes.length - this.at) throw new Error("the bytes end too early");
    this.at += size;
    return this.bytes.subarray(this.at - size, this.at);
  }
  peek(): number | undefined {
    return this.bytes[this.at];
  }
  // Returns what the next values are encoded as.
  taken(read: () => void): Uint8Array {
    const from = this.at;
    read();
    return this.bytes.subarray(from, this.at);
  }
  number(size: 1 | 2 | 4): number {
    return this.take(size).reduce((sum, byte) => sum * 256 + byte, 0);
  }
  u64(): bigint {
    return this.take(8).reduce((sum, byte) => sum * 256n + BigInt(byte), 0n);
  }
  variable(): Uint8Array {
    return this.take(this.number(4));
  }
  text(): string {
    return new TextDecoder().decode(this.variable());
  }
  list<T>(read: () => T): T[] {
    const all: T[] = [];
    for (let left = this.number(4); left > 0; --left) all.push(read());
    return all;
  }
  optional<T>(read: () => T): T | undefined {
    const mark = this.number(1);
    if (mark > 1) throw new Error("an optional value is marked otherwise than 0 or 1");
    return mark === 1 ? read() : undefined;
  }
  isAtEnd(): boolean {
    return this.at === this.bytes.length;
  }
}

export interface Identity {
  role: number;
  name: string;
  version: number;
}

export function readIdentity(from: Reader): Identity {
  return { role: from.number(1), name: from.text(), version: from.number(4) };
}

// Reads one value that takes all the bytes.
export function decode<T>(bytes: Uint8Array, read: (from: Reader) => T): T {
  const reader = new Reader(bytes);
  const value = read(reader);
  if (!reader.isAtEnd()) throw new Error("there are bytes left over");
  return value;
}

export function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

// Reads small hexadecimal digits: each value has one text.
export function bytesOf(text: unknown): Uint8Array {
  if (typeof text !== "string" || text.length % 2 !== 0 || /[^0-9a-f]/.test(text)) throw new Error("this is no text of hexadecimal digits");
  const bytes = new Uint8Array(text.length / 2);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = Number.parseInt(text.slice(2 * i, 2 * i + 2), 16);
  return bytes;
}

export function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
