// Gives an invented patient of h1 a long history by HL7 v2: an allergy, and then one result in each message.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { eventually } from '../../../tools/devnet/patience.mjs';
import { framed, message, oru, pid, result, verdicts } from '../feeds/hl7v2.mjs';

const tests = ['2823-3^Potassium^LN', '2951-2^Sodium^LN', '14749-6^Glucose^LN', '22664-7^Urea^LN'];
export const portOf = (net) => net.port + 9;

/** Makes h1 listen for the laboratory, from its next start. */
export function addLaboratory(net) {
  net.serveOptions.h1 = ['--mllp', String(portOf(net))];
}

export function nthMessage(number, n) {
  if (n === 0) return message('ADT^A01', [pid(number), 'PV1|1|I|Ward 3', 'AL1|1|DA|^Penicillin|SV|Anaphylaxis']);
  const time = new Date(Date.UTC(2018, 0, 1, 3 * n)).toISOString().replace(/\D/g, '').slice(0, 12);
  const test = tests[n % tests.length];
  return oru([pid(number), `OBR|1||${number}-${n}|${test}|||${time}`, result(test, (40 + (n % 9)) / 10)]);
}

/** Gives a patient of h1 a record number, and returns it. */
export async function registerPatient(net, identity) {
  const desk = (...args) => net.of('h1', 'hospital', ...args);
  const number = identity.replace(/\W/g, '');
  await desk('identifiers', '--system', 'urn:example:mrn|H2');
  await desk('name-patient', '--patient', identity, '--known-as', 'Nora Vik', '--born', '1961-05-14');
  await desk('bind-number', '--patient', identity, '--number', number);
  return number;
}

/** Sends the records one by one, and waits until they are final. The wallet stays closed. REQUIRES: it is linked to h1. */
export async function sendHistory(net, identity, records) {
  const number = await registerPatient(net, identity);
  const socket = connect(portOf(net), '127.0.0.1').setNoDelay(true);
  try {
    for (let n = 0; n < records; ++n) {
      const bytes = framed(nthMessage(number, n));
      const verdict = await eventually('the hospital has time', async () => {
        socket.write(bytes);
        const [answer] = verdicts(String(await once(socket, 'data')));
        return !answer.startsWith('AR') && answer;
      });
      assert.match(verdict, /^AA/);
    }
  } finally {
    socket.destroy();
  }
  await eventually('the records are final', async () => (await net.of('h1', 'hospital', 'status')).unpublished === 0);
}
