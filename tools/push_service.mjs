// A Web Push service on loopback, for tests. `jose` verifies each push's VAPID token, and `http_ece` decrypts its body.
import assert from 'node:assert/strict';
import { createECDH, randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import ece from 'http_ece';
import { importJWK, jwtVerify } from 'jose';

export class PushService {
  connections = 0;
  contacts = new Set(); // that the senders have named
  faults = [];
  sizes = new Set(); // of the encrypted bodies
  subscriptions = new Map(); // by endpoint

  static async start() {
    const service = new PushService();
    const server = createServer((request, response) =>
      service.receive(request, response).catch((error) => {
        service.faults.push(error.message);
        response.writeHead(401).end();
      }),
    );
    server.on('connection', () => ++service.connections);
    await once(server.listen(0, '127.0.0.1').unref(), 'listening');
    service.origin = `http://127.0.0.1:${server.address().port}`;
    return service;
  }

  // Only the holder of `serverKey`, in hex, may push. A test may set `answer` to a function that answers instead.
  subscribe(serverKey) {
    const privateKey = createECDH('prime256v1');
    const keys = { privateKey, p256dh: privateKey.generateKeys(), auth: randomBytes(16), serverKey: Buffer.from(serverKey, 'hex') };
    const subscription = { ...keys, endpoint: `${this.origin}/send/${randomUUID()}`, attempts: 0, messages: [] };
    this.subscriptions.set(subscription.endpoint, subscription);
    return subscription;
  }

  async receive(request, response) {
    const subscription = this.subscriptions.get(this.origin + request.url);
    const { serverKey, privateKey, auth } = subscription;
    const [, token, key] = /^vapid t=(\S+), k=(\S+)$/.exec(request.headers.authorization);
    assert.equal(key, serverKey.toString('base64url'));
    const jwk = { kty: 'EC', crv: 'P-256', x: serverKey.toString('base64url', 1, 33), y: serverKey.toString('base64url', 33) };
    const { payload } = await jwtVerify(token, await importJWK(jwk, 'ES256'), { audience: this.origin, algorithms: ['ES256'] });
    assert(payload.exp < Date.now() / 1000 + 86_400);
    assert.match(payload.sub, /^(mailto:.+@|https:\/\/)/);
    this.contacts.add(payload.sub);
    assert.match(request.headers.ttl, /^\d+$/);
    assert.equal(request.headers['content-encoding'], 'aes128gcm');
    const body = await buffer(request);
    const message = JSON.parse(ece.decrypt(body, { version: 'aes128gcm', privateKey, authSecret: auth }));
    this.sizes.add(body.length);
    ++subscription.attempts;
    if (subscription.answer) return subscription.answer(response);
    subscription.messages.push(message);
    response.writeHead(201).end();
  }
}
