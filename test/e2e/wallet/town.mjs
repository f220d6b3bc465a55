// A devnet whose hospital h1 serves the wallet, behind a proxy that sees all that passes, and meddles when it is told to.
import { once } from 'node:events';
import { createServer, request as httpRequest } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { doctor, Town } from '../pages/town.mjs';

export async function until(what, look) {
  for (const end = Date.now() + 90_000; Date.now() < end; await sleep(300)) {
    const found = await look();
    if (found) return found;
  }
  throw new Error(`in vain: ${what}`);
}

export class TownWithWallets extends Town {
  seen = []; // { url, body, size }: what browsers sent, and how many bytes they got
  meddle; // (request, pass) => response; without it a request is passed on as it is

  get origin() { return `http://127.0.0.1:${this.port + 49}`; }
  start(name, more) {
    if (name !== 'h1') return super.start(name, more);
    const door = ['--pages', String(this.port + 47), '--door', `127.0.0.1:${this.port + 48}`, '--door-url', this.origin];
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), ...door, '--json', ...this.words], more);
  }

  pass = async ({ method, url, headers, body }) => {
    const asked = httpRequest({ host: '127.0.0.1', port: this.port + 48, agent: false, method, path: url, headers: { ...headers, 'content-length': body.length } });
    const [response] = await once(asked.end(body), 'response');
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  };
  proxy = createServer(async (incoming, outgoing) => {
    try {
      const request = { method: incoming.method, url: incoming.url, headers: incoming.headers, body: await buffer(incoming) };
      const { status = 200, headers, body } = await (this.meddle ?? this.pass)(request, this.pass);
      this.seen.push({ url: request.url, body: request.body, size: body.length });
      outgoing.writeHead(status, { ...headers, 'content-length': body.length }).end(body);
    } catch {
      outgoing.destroy();
    }
  });

  async settle() {
    await this.up();
    await this.startPages(doctor); // he answers her letters
    this.proxy.listen(this.port + 49, '127.0.0.1').unref();
  }
  async whileMeddling(meddle, work) {
    this.meddle = meddle;
    await work().finally(() => { this.meddle = undefined; });
  }
  write(card, name, content) { return this.of('dr-lee', 'doctor', 'write', '--patient', card, this.file(name, content)); }
  ask(card, purpose) { return this.of(doctor, 'doctor', 'ask', '--patient', card, '--hospital', 'h1', '--purpose', purpose, '--words', 'please', '--uses', '3'); }
  async grantsFor(purpose) { return (await this.of(doctor, 'doctor', 'grants')).grants.filter((one) => one.purpose === purpose); }
  fetch({ grant }, into) { return this.attemptOf(doctor, 'doctor', 'fetch', '--grant', grant, '--out', this.path(into), '--new'); }
}
