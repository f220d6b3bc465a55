// Counts the round trips in a row that a command waits for, through relays on loopback.
//
// The relays work in rounds. Answers to what is sent in one round are held until the next, which begins when the command
// can do nothing more without them. So the count is never below the longest chain of dependent requests. It can be above
// that, if a server is very slow. A new connection costs one further round, for TCP's handshake.
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { defaultPatience, scaled } from '../../tools/devnet/patience.mjs';

function isAsleep(pid) {
  try {
    return readdirSync(`/proc/${pid}/task`).every((task) => readFileSync(`/proc/${pid}/task/${task}/stat`, 'utf8').includes(') S '));
  } catch {
    return false; // a thread or the process has just ended
  }
}

export class RoundTrips {
  #round = Infinity; // nothing is held between counts
  #links = [];
  #quietPolls = 0;

  /** Passes connections on to a port of a hospital. Returns its own address. */
  async relay(hospital, address) {
    const server = createServer((near) => this.#join(hospital, near, connect(Number(address.split(':')[1]), '127.0.0.1'))).unref();
    await new Promise((done) => server.listen(0, '127.0.0.1', done));
    return `127.0.0.1:${server.address().port}`;
  }

  #join(hospital, near, far) {
    const link = { hospital, due: this.#round + 2, held: [], isAnswered: false };
    this.#links.push(link);
    const hold = (deliver) => {
      link.isAnswered = true;
      link.held.push({ due: link.due, deliver });
      this.#release();
    };
    for (const socket of [near, far]) socket.setNoDelay(true).on('error', () => socket.destroy());
    near.on('close', () => far.end());
    near.on('data', (data) => {
      link.due = Math.max(link.due, this.#round + 1);
      link.isAnswered = false;
      this.#quietPolls = 0;
      far.write(data);
    });
    far.on('close', () => hold(() => near.end()));
    far.on('data', (data) => hold(() => near.write(data)));
  }

  #release() {
    this.#quietPolls = 0;
    for (const { held } of this.#links) {
      while (held.length > 0 && held[0].due <= this.#round) held.shift().deliver();
    }
  }

  #poll(pid) {
    this.#quietPolls = isAsleep(pid) ? this.#quietPolls + 1 : 0;
    const waiting = this.#links.filter((link) => link.due > this.#round);
    // The last message of a TLS handshake gets no answer.
    const enough = waiting.every((link) => link.isAnswered) ? 8 : 40;
    if (this.#quietPolls < enough || waiting.every((link) => link.held.length === 0)) return;
    ++this.#round;
    this.#release();
  }

  /** Counts what a process waits for until `work` is done. Its open connections cost no handshake. Returns the work's result, too. */
  async during(pid, work) {
    this.#round = 0;
    for (const link of this.#links) link.due = 0;
    let isDone = false;
    const result = work().finally(() => {
      isDone = true;
    });
    result.catch(() => {}); // It is awaited below.
    while (!isDone) {
      this.#poll(pid);
      await sleep(scaled(15)); // The limit for an answer counts in polls.
    }
    const trips = this.#round;
    this.#round = Infinity;
    this.#release();
    return { trips, result: await result };
  }

  /** Runs a command that prints JSON. Returns its output, its round trips, and the hospitals that it connected to. */
  async count(program, args, timeout = defaultPatience) {
    this.#links = [];
    const running = promisify(execFile)(program, args, { timeout: scaled(timeout) });
    const { trips, result } = await this.during(running.child.pid, () => running);
    return { output: JSON.parse(result.stdout), trips, hospitals: [...new Set(this.#links.map((link) => link.hospital))].sort() };
  }
}
