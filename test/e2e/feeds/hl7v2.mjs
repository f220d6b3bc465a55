// Writes a laboratory's HL7 v2 messages, and sends them over MLLP.
import { scaled } from '../../../tools/devnet/patience.mjs';

export const pid = (number, name = 'Vik^Nora', born = '19610514') => `PID|1||${number}^^^H2^MR||${name}||${born}`;
export const framed = (text) => `\v${text}\x1c\r`;
export const verdicts = (text) => [...text.matchAll(/\rMSA\|(..)\|[^|]*\|([^:\r]*)/g)].map((found) => `${found[1]} ${found[2]}`);
export const result = (name, value, status = 'F') => `OBX|1|NM|${name}||${value}|mmol/L|||||${status}`;
export const order = (name) => `OBR|1||${name}|${name}|||202506110800`;
let count = 0;
export const messageCount = () => count;

export function message(type, segments, { id = count, mode = 'P|2.5.1' } = {}) {
  const time = new Date(Date.UTC(2025, 5, 11, 9, 0, count++)).toISOString().replace(/\D/g, '').slice(0, 14);
  return [`MSH|^~\\&|LAB|H2|CADUCEUS|H2|${time}||${type}|${id}|${mode}`, ...segments, ''].join('\r');
}
export const oru = (segments, options) => message('ORU^R01', segments, options);

// Writes all at once, and returns the acknowledgements that arrive until the connection closes.
export function exchangeOn(socket, bytes) {
  let text = '';
  socket.on('data', (data) => {
    text += data;
  });
  socket
    .on('error', () => {})
    .setTimeout(scaled(), () => socket.destroy())
    .end(bytes);
  return new Promise((done) => socket.on('close', () => done(verdicts(text))));
}
