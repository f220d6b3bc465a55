// Runs the jobs of curve.c, natively or in WebAssembly.
import { execFileSync } from 'node:child_process';

export const p = 0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaabn;

const operations = ['sum', 'difference', 'product', 'square', 'product2', 'square2', 'inverse', 'root', 'root2', 'multiples', 'pairing'];
const elementBytes = 48;
const resultAt = 8 + 4 * elementBytes;
const jobBytes = resultAt + 12 * elementBytes;

export const numberIn = (bytes) => BigInt(`0x${Buffer.from(bytes).reverse().toString('hex')}`);

/** Returns a job's bytes. Each operand is the two coordinates of an element of the extension field, or only the first. */
export function jobOf(operation, [a0, a1 = 0n], [b0, b1 = 0n] = [0n]) {
  const job = Buffer.alloc(jobBytes);
  job[0] = operations.indexOf(operation);
  for (const [i, number] of [a0, a1, b0, b1].entries()) {
    job.set(Buffer.from(number.toString(16).padStart(2 * elementBytes, '0'), 'hex').reverse(), 8 + i * elementBytes);
  }
  return job;
}

/** Returns the first field element of a finished job's result. */
export const resultOf = (job) => numberIn(job.subarray(resultAt, resultAt + elementBytes));

/** Returns the finished jobs. */
export function runNatively(program, jobs) {
  const all = execFileSync(program, { input: Buffer.concat(jobs), maxBuffer: jobs.length * jobBytes });
  return jobs.map((_, i) => all.subarray(i * jobBytes, (i + 1) * jobBytes));
}

/** Returns a function from a job to the finished job. It uses nothing else of this file, so that a page can run its text. */
export function runnerOf(moduleBytes) {
  const { memory, run_job: run } = new WebAssembly.Instance(new WebAssembly.Module(moduleBytes)).exports;
  const at = run();
  return (job) => {
    new Uint8Array(memory.buffer).set(job, at);
    return new Uint8Array(memory.buffer, run(), job.length).slice();
  };
}
