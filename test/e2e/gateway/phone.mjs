// A phone without a browser: its connections, and anonymous sessions with a server (docs/protocol.md §11).
import assert from 'node:assert/strict';
import { createPublicKey, diffieHellman, generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { Agent, request } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { concat, text, u8, u32, variable } from '../../../tools/vectors/protocol/encoding.mjs';
import { H, Hsk } from '../../../tools/vectors/protocol/hash.mjs';
import { openStream, sealStream } from '../../../tools/vectors/protocol/sealing.mjs';

export class Phone {
  requests = 0;

  /** `server` has host, port and secureContext. `localAddress` is the phone's own address on loopback. */
  constructor(server, localAddress, maxSockets = 1) {
    this.agent = new Agent({ ...server, localAddress, servername: 'h1.example', keepAlive: true, maxSockets });
  }

  async ask(path, headers = {}, body = undefined) {
    this.requests += 1;
    const asked = request({ agent: this.agent, path, method: body ? 'POST' : 'GET', headers: { host: 'h1.example', ...headers } });
    try {
      const [response] = await once(asked.end(body), 'response');
      return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
    } catch (error) {
      // Browsers, too, ask again if the server has just closed an idle connection.
      if (asked.reusedSocket) return this.ask(path, headers, body);
      throw error;
    }
  }

  async relay(to, frame) {
    const { status, body } = await this.ask(`/wallet/relay?to=${to}`, {}, frame);
    assert.equal(status, 200);
    if (body[0] !== frame[0]) throw new Error(`refused: ${body}`);
    return body.subarray(1);
  }

  /** Returns a function that sends a request and returns the answer. An empty request ends the session. */
  async openSession(to) {
    const { publicKey, privateKey } = generateKeyPairSync('x25519', { publicKeyEncoding: { format: 'der', type: 'spki' } });
    const hello = concat(u8(1), text(''), publicKey.subarray(-32));
    const welcome = await this.relay(to, concat(u8(0), hello));
    const share = welcome.subarray(0, 32);
    const transcript = H('session', hello, share, welcome.subarray(36, -64));
    const theirs = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'X25519', x: share.toString('base64url') } });
    const agreed = diffieHellman({ privateKey, publicKey: theirs });
    const [sending, receiving] = ['session-client', 'session-server'].map((side) => Hsk(side, agreed, transcript));
    let sent = 0;
    const exchange = async (plain) => {
      const number = u32(sent++);
      const sealed = sealStream(sending, concat(number, Buffer.alloc(3)), number, plain);
      const answer = await this.relay(to, concat(u8(1), transcript.subarray(0, 16), u8(0), number, variable(sealed)));
      return openStream(receiving, number, answer.subarray(25));
    };
    await exchange(u8(0)); // no certificate
    return exchange;
  }
}
