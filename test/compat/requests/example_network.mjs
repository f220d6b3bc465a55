// Sends the documented requests whose outcome depends on how `caduceus try` configures its hospitals.
import assert from 'node:assert/strict';
import { Devnet } from '../../../tools/devnet/world.mjs';
import { Agent } from '../../e2e/fhir/agent.mjs';
import { writeNote } from '../../e2e/notes.mjs';
import { ownIdentifierRows } from './doctor_fhir.mjs';
import { fhirClientOf, idOf, sendRows } from './table.mjs';

/**
 * Checks that an EHR can name a patient by its own identifier at the agent of a doctor of h1, which has the example's feeds.
 * @param {{ dir: string, build: string }} example the directory of a running `caduceus try`, and that of its program
 * @param {number} port a free port for the agent
 */
export async function checkOwnIdentifiers(example, port) {
  const net = new Devnet(example);
  const { invitation } = await net.of('h1', 'hospital', 'invite', '--role', 'patient', '--known-as', 'Nora Vik', '--born', '1961-05-14');
  const { identity } = await net.of('nora', 'patient', 'start', invitation);
  await writeNote(net, 'dr-lee', 'nora', 'fever');
  const agent = await Agent.start(net, 'dr-lee', port);
  try {
    const ask = fhirClientOf(agent.base, await agent.token('ehr', 'read,write'));
    assert.deepEqual(await sendRows("an EHR's own identifier", ownIdentifierRows(ask, idOf(identity))), []);
  } finally {
    await agent.stop();
  }
}
