// Drives Debian's WebKitGTK, which has Safari's engine, by WebDriver on a virtual screen.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { eventually, scaled } from '../../../tools/devnet/patience.mjs';
import { portsOfMyOwn } from '../../../tools/devnet/ports.mjs';

// Runs in the wallet's worker. WebKitGTK has no synchronous access handles, so this keeps each file in memory, and delays the
// worker's answers until what was flushed is stored.
function lendAccessHandles() {
  let stored = Promise.resolve();
  const post = postMessage;
  self.postMessage = (message) => void stored.then(() => post(message));
  FileSystemFileHandle.prototype.createSyncAccessHandle = async function () {
    let bytes = new Uint8Array(await (await this.getFile()).arrayBuffer());
    const truncate = (size) => {
      const kept = bytes.subarray(0, size);
      bytes = new Uint8Array(size);
      bytes.set(kept);
    };
    return {
      truncate,
      close() {},
      getSize: () => bytes.length,
      read(into, { at }) {
        const part = bytes.subarray(at, at + into.length);
        into.set(part);
        return part.length;
      },
      write(from, { at }) {
        truncate(Math.max(bytes.length, at + from.length)); // This copies, so a flush that still waits keeps its own bytes.
        bytes.set(from, at);
        return from.length;
      },
      flush: () => {
        const flushed = bytes;
        stored = stored.then(async () => {
          const file = await this.createWritable();
          await file.write(flushed);
          await file.close();
        });
      },
    };
  };
}

// For TownWithWallets.meddle: puts the stand-in before the worker's script.
export async function withAccessHandles(asked, pass) {
  if (!asked.url.includes('/worker-')) return pass(asked);
  const answer = await pass({ ...asked, headers: { ...asked.headers, 'accept-encoding': 'identity', 'if-none-match': '' } });
  return { ...answer, body: Buffer.from(`(${lendAccessHandles})();${answer.body}`) };
}

class WebKit {
  /** @param {string} base The address of the driver, and later of its session. */
  constructor(base) {
    this.base = base;
  }

  // Unlike fetch, this has no time limit of its own.
  async send(path, parameters, method = 'POST') {
    const [response] = await once(request(this.base + path, { method, agent: false }).end(JSON.stringify(parameters)), 'response');
    const { value } = await json(response);
    if (value?.error) throw new Error(`${value.error}: ${value.message} ${JSON.stringify(parameters)}`);
    return value;
  }
  find(xpath) {
    return this.send('/element', { using: 'xpath', value: xpath });
  }
  async text(xpath) {
    return this.run('return arguments[0].innerText', await this.find(xpath));
  }
  run(script, ...args) {
    return this.send('/execute/sync', { script, args });
  }
  goto(url) {
    return this.send('/url', { url });
  }
  sees(text) {
    return this.find(`//main[contains(., "${text}")]`);
  }
  // By script, because the driver's own clicks get lost on a busy machine.
  async press(name) {
    await this.run('arguments[0].click()', await this.find(`(//button | //a)[contains(., "${name}")]`));
  }
  async fill(label, text) {
    const field = await this.find(`//*[@id = //label[contains(., "${label}")]/@for]`);
    await this.run('arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event("input", { bubbles: true }))', field, text);
  }
}

/**
 * Starts WebKit with the profile in this folder, does the work, and quits.
 * @template T
 * @param {string} profile Its folder "downloads" gets the saved files.
 * @param {(webkit: import('./driven.mjs').Driven) => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function inWebKit(profile, work) {
  const port = portsOfMyOwn();
  mkdirSync(join(profile, 'downloads'), { recursive: true });
  const env = { ...process.env, HOME: profile, TMPDIR: profile, WEBKIT_DISABLE_COMPOSITING_MODE: '1', NO_AT_BRIDGE: '1' };
  const child = spawn('xvfb-run', ['--auto-servernum', 'WebKitWebDriver', `--port=${port}`], { env, detached: true, stdio: 'ignore' });
  await once(child, 'spawn');
  const exited = once(child, 'exit');
  const webkit = new WebKit(`http://127.0.0.1:${port}`);
  try {
    await eventually('the driver listens', () => webkit.send('/status', undefined, 'GET'));
    const options = { binary: fileURLToPath(new URL('webkit_window.py', import.meta.url)), args: [profile] };
    const { sessionId } = await webkit.send('/session', { capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } } });
    webkit.base += `/session/${sessionId}`;
    await webkit.send('/timeouts', { implicit: scaled(), pageLoad: scaled(), script: scaled() });
    const result = await work(webkit).catch(async (error) => {
      console.error(await webkit.text('//body').catch(String));
      throw error;
    });
    await webkit.send('', undefined, 'DELETE');
    return result;
  } finally {
    if (child.exitCode === null) process.kill(-child.pid); // the screen, the driver and the window
    await exited;
  }
}
