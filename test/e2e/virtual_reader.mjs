// Drives libfprint's virtual image device, which listens on a Unix socket while caduceus-reader waits for a finger.
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { scaled, until } from '../../tools/devnet/patience.mjs';

const folder = mkdtempSync(join(tmpdir(), 'virtual-reader-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

// Add these variables to the environment of caduceus-reader, or of the process that spawns it. They hide real readers.
export const environment = { FP_VIRTUAL_IMAGE: join(folder, 'socket'), FP_DRIVERS_WHITELIST: 'virtual_image' };

// Resolves to false if no reader took the bytes, and to true once the reader has closed the device.
function deliver(bytes) {
  return new Promise((resolve, reject) => {
    const socket = connect(environment.FP_VIRTUAL_IMAGE, () => socket.write(bytes));
    socket.setTimeout(scaled(), () => socket.destroy(new Error('caduceus-reader did not finish the touch')));
    socket.on('error', (error) => {
      if (!['ENOENT', 'ECONNREFUSED', 'ECONNRESET', 'EPIPE'].includes(error.code)) reject(error);
    });
    socket.on('close', (hadError) => resolve(!hadError)).resume();
  });
}

// Sends two integers and pixels: a width and a height, or a negative command and its argument.
async function send(header, pixels = Buffer.alloc(0)) {
  const bytes = Buffer.concat([Buffer.from(Int32Array.from(header).buffer), pixels]);
  await until('a caduceus-reader waits for a finger', () => deliver(bytes), { pause: 20 });
}

// Waits for a reader, presents an 8-bit binary PGM to it, and resolves when the touch is over.
export async function touch(pgmBytes) {
  const pgm = Buffer.from(pgmBytes);
  const [header, width, height] = /^P5(?:\s|#.*\n)+(\d+)(?:\s|#.*\n)+(\d+)(?:\s|#.*\n)+255\s/.exec(pgm.toString('latin1')) ?? [];
  if (!header || pgm.length !== header.length + width * height) throw new Error('the picture is not an 8-bit binary PGM');
  await send([width, height], pgm.subarray(header.length));
}

// Makes the waiting reader report one of libfprint's FpDeviceRetry codes.
export const askForRetry = (reason) => send([-1, { general: 0, tooShort: 1, offCentre: 2, removeFinger: 3 }[reason]]);

// Makes the waiting reader report one of libfprint's FpDeviceError codes.
export const fail = (reason) => send([-2, { general: 0, busy: 4, removed: 0x100 }[reason]]);
