// Makes TLS connections with the system's OpenSSL, which is the one that the program and nginx use.
import assert from 'node:assert/strict';
import { run } from '../../tools/devnet/process.mjs';

export const hybridGroup = 'X25519MLKEM768';
// OpenSSL has the group, and this option, from 3.5 on.
export const hasHybridGroup = (await run('openssl', ['list', '-tls-groups'])).out.includes(hybridGroup);

/** Completes a handshake in which the client offers these groups, and returns the one that was agreed. */
export async function agreedGroup(address, groups) {
  const { err } = await run('openssl', ['s_client', '-brief', '-connect', address, '-groups', groups]);
  const [, group] = /(?:Temp Key|Negotiated TLS1\.3 group): (\w+)/.exec(err) ?? assert.fail(err);
  return group;
}
