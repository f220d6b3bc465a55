// Drives Debian's Firefox by Marionette, its built-in WebDriver server. Playwright needs commands that this Firefox lacks.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { scaled, until } from '../../../tools/devnet/patience.mjs';

// A message is its length in bytes, a colon, and JSON.
async function* messagesOf(socket) {
  let bytes = Buffer.alloc(0);
  for await (const piece of socket) {
    bytes = Buffer.concat([bytes, piece]);
    const start = bytes.indexOf(':') + 1;
    const end = start + Number.parseInt(bytes.toString('latin1', 0, start), 10);
    if (start === 0 || bytes.length < end) continue;
    yield JSON.parse(bytes.subarray(start, end));
    bytes = bytes.subarray(end);
  }
}

class Firefox {
  constructor(socket) {
    Object.assign(this, { socket, messages: messagesOf(socket) });
  }

  async send(command, parameters = {}) {
    const json = JSON.stringify([0, 1, command, parameters]);
    this.socket.write(`${Buffer.byteLength(json)}:${json}`);
    const [, , error, result] = (await this.messages.next()).value;
    if (error) throw new Error(`${command}: ${error.message}`);
    return result?.value ?? result;
  }
  // Waits for the element, and returns its id.
  async find(xpath) {
    return Object.values(await this.send('WebDriver:FindElement', { using: 'xpath', value: xpath }))[0];
  }
  async text(xpath) {
    return this.send('WebDriver:GetElementText', { id: await this.find(xpath) });
  }
  run(script, ...args) {
    return this.send('WebDriver:ExecuteScript', { script, args, sandbox: null });
  }
  goto(url) {
    return this.send('WebDriver:Navigate', { url });
  }
  sees(text) {
    return this.find(`//main[contains(., "${text}")]`);
  }
  async press(name) {
    await this.send('WebDriver:ElementClick', { id: await this.find(`(//button | //a)[contains(., "${name}")]`) });
  }
  async fill(label, text) {
    await this.send('WebDriver:ElementSendKeys', { id: await this.find(`//*[@id = //label[contains(., "${label}")]/@for]`), text });
  }
}

// Starts Firefox with the profile in this folder, does the work, and quits.
export async function inFirefox(profile, preferences, work) {
  const portFile = join(profile, 'MarionetteActivePort');
  const all = Object.entries({ 'marionette.port': 0, 'intl.accept_languages': 'en-GB', ...preferences });
  mkdirSync(profile, { recursive: true });
  rmSync(portFile, { force: true });
  writeFileSync(join(profile, 'user.js'), all.map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''));
  const child = spawn('firefox-esr', ['--headless', '--marionette', '--profile', profile], {
    stdio: 'ignore',
    env: { ...process.env, HOME: profile },
  });
  await once(child, 'spawn');
  const exited = once(child, 'exit');
  try {
    const port = await until('Firefox listens', () => Number(readFileSync(portFile, { encoding: 'utf8', flag: 'a+' })));
    const firefox = new Firefox(connect(port, '127.0.0.1'));
    await firefox.messages.next(); // its greeting
    const { capabilities } = await firefox.send('WebDriver:NewSession', {
      timeouts: { implicit: scaled(), pageLoad: scaled(), script: scaled() },
    });
    console.log(`        Firefox ${capabilities.browserVersion}`);
    await work(firefox).catch(async (error) => {
      console.error(await firefox.text('//body'));
      throw error;
    });
    await firefox.send('Marionette:Quit');
    await exited;
  } finally {
    child.kill();
  }
}
