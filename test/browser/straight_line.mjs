// Checks that a WebAssembly function takes the same path, and touches the same addresses, whatever is in the memory that it reads.
// What a browser's compiler makes of the function is beyond this check.

class Bytes {
  at = 0;
  constructor(bytes) {
    this.bytes = bytes;
  }
  get isAtEnd() {
    return this.at >= this.bytes.length;
  }
  byte() {
    return this.bytes[this.at++];
  }
  // Reads an unsigned LEB128 number, or skips a signed one.
  number() {
    let number = 0;
    for (let factor = 1, byte = 0x80; byte & 0x80; factor *= 128) {
      byte = this.byte();
      number += (byte & 0x7f) * factor;
    }
    return number;
  }
  sized() {
    const size = this.number();
    this.at += size;
    return this.bytes.subarray(this.at - size, this.at);
  }
}

/** Returns the bodies of a module's functions. */
export function functionsOf(module) {
  const codeSection = 10;
  const sections = new Bytes(module.subarray(8));
  while (!sections.isAtEnd) {
    const [kind, content] = [sections.byte(), new Bytes(sections.sized())];
    if (kind === codeSection) return Array.from({ length: content.number() }, () => content.sized());
  }
  return [];
}

// These are all the instructions that are allowed. No branch, call, selection, comparison or division is among them.
const instructions = {
  end: [0x0b],
  localGet: [0x20],
  localSet: [0x21],
  localTee: [0x22],
  load: [0x28, 0x29, 0x35], // i32.load, i64.load, i64.load32_u
  store: [0x36, 0x37, 0x3e],
  constant: [0x41, 0x42],
  binary: [0x6a, 0x6b, 0x6c, 0x71, 0x72, 0x73, 0x74, 0x75, 0x76, 0x7c, 0x7d, 0x7e, 0x83, 0x84, 0x85, 0x86, 0x87, 0x88], // + − × & | ^ << >>
  conversion: [0xa7, 0xac, 0xad],
};

/** Returns why a function may leak what it reads from memory, or nothing. Its parameters count as public. */
export function leakIn(body) {
  const code = new Bytes(body);
  for (let groups = code.number(); groups > 0; --groups) [code.number(), code.byte()];
  const stack = []; // true: the value depends on memory
  const locals = new Map();
  const takeAddress = () => [code.number(), code.number(), stack.pop()].at(-1);
  while (!code.isAtEnd) {
    const opcode = code.byte();
    const kind = Object.keys(instructions).find((one) => instructions[one].includes(opcode));
    if (!kind) return `the instruction 0x${opcode.toString(16)}`;
    if (kind === 'localGet') stack.push(locals.get(code.number()) ?? false);
    if (kind === 'localSet') locals.set(code.number(), stack.pop());
    if (kind === 'localTee') locals.set(code.number(), stack.at(-1));
    if (kind === 'constant') code.number();
    if (kind === 'binary') stack.push(stack.splice(-2).includes(true));
    if (kind === 'store') stack.pop();
    if ((kind === 'load' || kind === 'store') && takeAddress()) return 'an address that depends on a secret';
    if (kind === 'load' || kind === 'constant') stack.push(kind === 'load');
  }
  return undefined;
}
