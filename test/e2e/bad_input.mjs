// Sends bad input to the commands and ports of a devnet, and collects in `wrong` whatever is not refused properly.
import { execFile, execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { scaled } from '../../tools/devnet/patience.mjs';
import { inParallel } from '../../tools/devnet/process.mjs';
import { doctors, hospitals, patients } from '../../tools/devnet/world.mjs';

/** @typedef {import('../../tools/devnet/world.mjs').Devnet} Devnet */

const seconds = (n) => n * 1000;

// The commands that the help of their parents hides.
const hidden = {
  patient: ['seen'],
  'patient error': ['seen'],
  'patient document': ['pick'],
  doctor: ['draft', 'finger', 'seen'],
  hospital: ['logged-doctors'],
  'hospital finger': ['touch'],
};

// Every command that does something, as its help tells: { words, options: [{ name, takes, required }] }.
async function commands(ask, words = []) {
  const help = await ask([...words, '--help']);
  // Of two names, the last is the released one, by which this file knows commands and options.
  const below = /^Usage: .* COMMAND /m.test(help) ? [...help.matchAll(/^ {2}(?:\w[\w-]*,)?(\w[\w-]*)/gm)].map(([, name]) => name) : [];
  below.push(...(hidden[words.join(' ')] ?? []));
  if (below.length) return (await Promise.all(below.map((name) => commands(ask, [...words, name])))).flat();
  const rows = help.matchAll(/^ {2}(?:--[\w-]+,)*(--[\w-]+)(?: (?!REQUIRED)(\S+))?( REQUIRED)?/gm);
  // Without --dir, `hospital found` and `join` would set up the machine that runs the test.
  const options = [...rows].map(([, name, takes, required]) => ({ name, takes, required: Boolean(required) || name === '--dir' }));
  return [{ words, options }];
}

// What is wrong in each place where a value stands. `files` are files that hold nothing of use.
function wrongValues({ takes }, files) {
  if (!takes) return [];
  if (takes.startsWith('NUMBER')) return ['-1', 'seven', '99999999999999999999'];
  return ['', '\u202e../../\u0007', 'f'.repeat(20_000), files.random, files.folder];
}

// The command lines to try: all that is needed left out, an option nobody knows, and each option wrong while the others are as
// `usual` has them.
function* wrongLines({ words, options }, usual, files) {
  const needed = options.filter(({ required }) => required).flatMap(({ name }) => [name, usual(words, name)]);
  if (needed.length) yield words;
  yield [...words, ...needed, '--no-such-option'];
  for (const option of options) {
    for (const value of wrongValues(option, files)) {
      const others = options
        .filter(({ required, name }) => required && name !== option.name)
        .flatMap(({ name }) => [name, usual(words, name)]);
      const secret =
        option.name.startsWith('--passphrase') || !options.some(({ name }) => name === '--passphrase-file')
          ? []
          : ['--passphrase-file', usual(words, '--passphrase-file')];
      yield [...words, ...others, ...secret, option.name, value];
    }
  }
}

// Runs it in a folder to its end or the time limit: { status, signal, err }.
export function attempt(cwd, program, args) {
  return new Promise((done) => {
    const child = execFile(program, args, { cwd, timeout: scaled(), killSignal: 'SIGKILL', maxBuffer: 1 << 24 }, (error, out, err) => {
      done({ status: error ? (error.code ?? -1) : 0, signal: error?.signal, out, err });
    });
    child.stdin.end();
  });
}

// What is wrong with an end: nothing, if it was refused in words or went well. What it says may quote what it was given.
export function badEnd({ status, signal, err }, args = []) {
  if (signal) return `ended by ${signal}`;
  if (![0, 1, 2].includes(status)) return `status ${status}`;
  if (/terminate called|std::|CHECK|Sanitizer|core dumped/.test(err)) return `said ${err.slice(0, 200)}`;
  if (status !== 0 && !err.trim()) return 'said nothing';
  if (err.length > 1000 + 2 * args.join(' ').length) return `said ${err.length} bytes`;
}

// A connection that sends `bytes` and waits until the other end has enough of it, at most `patience`.
function send(port, bytes, patience = seconds(3)) {
  return new Promise((done) => {
    const socket = connect(port, '127.0.0.1', () => socket.write(bytes));
    const end = () => {
      socket.destroy();
      done();
    };
    socket.on('error', end);
    socket.on('close', end);
    socket.setTimeout(patience, end);
    socket.resume();
  });
}

function sendOverTls(port, options, bytes) {
  return new Promise((done) => {
    const socket = connectTls({ port, host: '127.0.0.1', rejectUnauthorized: false, ...options }, () => socket.write(bytes));
    const end = () => {
      socket.destroy();
      done();
    };
    socket.on('error', end);
    socket.on('close', end);
    socket.setTimeout(seconds(3), end);
    socket.resume();
  });
}

// All that a stranger can do to a port. `own`: a certificate that nobody knows, { cert, key }.
async function molest(port, random, own) {
  await send(port, random);
  await send(port, Buffer.alloc(0), 200);
  await send(port, 'GET / HTTP/1.1\r\nHost: localhost\r\n\r\n');
  await send(port, Buffer.concat([Buffer.from([0x16, 3, 1, 0xff, 0xff]), random.subarray(0, 1000)])); // TLS, a record too long
  await send(port, Buffer.alloc(1 << 20, 0xff));
  await sendOverTls(port, {}, random);
  await sendOverTls(port, { maxVersion: 'TLSv1.2' }, random);
  await sendOverTls(port, own, random);
  // Many who connect and say nothing.
  const silent = Array.from({ length: 300 }, () => connect(port, '127.0.0.1').on('error', () => {}));
  await sleep(seconds(1));
  return () => {
    for (const socket of silent) socket.destroy();
  };
}

export const wrong = [];
export const note = (what) => {
  wrong.push(what);
  console.error(`WRONG: ${what}`);
};

const short = (args) => args.map((word) => (word.length > 60 ? `${word.slice(0, 20)}… (${word.length})` : word)).join(' ');

// Whose folder a command is given.
const owner = {
  pkg: 'authority',
  hospital: 'h1',
  sup: 'h1',
  med: 'h1',
  miner: 'm1',
  patient: 'pat-a',
  light: 'pat-b',
  doctor: 'dr-lee',
  chain: 'h1',
};
let foldersMade = 0;
// What somebody would type who types all else right. Nothing of it changes anything: ids are of nothing, new folders are new.
function usual(net, words, option) {
  const makesFolder = words[0] === 'enrol' || words.at(-1) === 'restore' || words.join(' ') === 'pkg init';
  if (makesFolder) foldersMade += 1;
  const id = '3f'.repeat(32);
  const values = {
    '--dir': makesFolder ? net.path('wrong', `new-${foldersMade}`) : net.path(owner[words[0]] ?? 'h1'),
    '--passphrase-file': net.path('passphrase'),
    '--genesis': net.path('genesis'),
    '--network': net.path('network.json'),
    '--pkg': net.network.pkg,
    '--authority': net.path('authority', 'authority'),
    '--hospital': words[0] === 'consortium' ? net.path('h1', 'member') : 'h2',
    '--doctor': net.path('dr-lee', 'member'),
    '--licence': net.path('dr-lee.licence'),
    '--patient': net.path('pat-a', 'card'),
    // `pkg init` makes an authority in any new directory, and `pkg serve` would serve it for ever on a port that is free.
    '--listen': words[0] === 'pkg' && net.hasHandedOver ? net.network.hospitals.h1.sup : net.network.pkg,
    '--address': net.network.pkg,
    '--relay': 'h1',
    '--node': `h1=${net.network.hospitals.h1.sup}`,
    '--grant': id,
    '--question': id,
    '--htxu': id,
    '--dispute': id,
    '--record': id,
    '--case': id,
    '--records': '1.1',
    '--record-place': '1.1',
    '--role': 'miner',
    '--token': net.path('no-token'),
    '--device': '0',
    '--scan': net.path('no-scan'),
    '--holder': 'h1',
    '--from': net.path('no-backup'),
    '--reason': '1',
    '--purpose': 'care',
    '--words': 'words',
    '--name': words.at(-1) === 'found' ? 'not a name' : 'somebody',
    '--host': '127.0.0.1',
    '--out': net.path('wrong', `out-${foldersMade}`),
    '--emr': net.path('no-emr'),
    '--place': '1.1',
    '--height': '1',
    '--seconds': '1',
  };
  return values[option] ?? 'x';
}

export const digest = (file) => createHash('sha256').update(readFileSync(file)).digest('hex');
// What a member may not lose: everything in the folder but what grows by itself.
function kept(net, name) {
  const files = ['member', 'member.keystore', 'genesis', 'network.json', 'card', 'authority', 'authority.keystore'].map((file) =>
    net.path(name, file),
  );
  return files
    .filter((file) => {
      try {
        return statSync(file).isFile();
      } catch {
        return false;
      }
    })
    .map((file) => [file, digest(file)]);
}
const everybody = ['authority', ...hospitals, 'm1', 'm2', ...Object.keys(doctors), ...patients];

/**
 * Makes the files that the other functions need.
 * @param {Devnet} net
 * @returns {() => void} Checks that no member's essential files have changed since.
 */
export function prepare(net) {
  mkdirSync(net.path('wrong', 'deep', 'here'), { recursive: true });
  writeFileSync(net.path('wrong', 'random'), randomBytes(1 << 16));
  const before = everybody.flatMap((name) => kept(net, name));
  return () => {
    for (const [file, was] of before) if (digest(file) !== was) note(`${file} has changed`);
  };
}

export async function healthy(net, when) {
  for (const row of await net.status()) if (row.state !== 'up') note(`${when}: ${row.name} is ${row.state}: ${row.why}`);
}

/**
 * Runs commands with each option wrong in turn.
 * @param {Devnet} net
 * @param {RegExp} which Matches the commands to try, such as "pkg token".
 * @param {number} stride One of so many wrong lines is tried, and at least one of each command.
 */
export async function tryCommands(net, which = /./, stride = 1) {
  const files = { random: net.path('wrong', 'random'), folder: net.path('wrong') };
  const all = await commands(async (words) => (await attempt(net.path('wrong', 'deep', 'here'), net.program, words)).out);
  if (all.length < 60) note(`only ${all.length} commands found: does the help look otherwise now?`);
  // Any bytes may be a new passphrase, and then the keys open by no other. `try` makes any folder, and serves until it is ended.
  // `rotate` needs no option to take a key out of the keystore: members_test.mjs gives it wrong days.
  const harmless = all.filter(({ words }) => !['change-passphrase', 'try', 'rotate'].includes(words.at(-1)));
  const chosen = harmless.filter(({ words }) => which.test(words.join(' ')));
  const lines = chosen.flatMap((command, turn) => {
    const ofCommand = [...wrongLines(command, (words, option) => usual(net, words, option), files)];
    // Each command begins at another line, so the options that all commands share still get every wrong value.
    const first = turn % Math.min(stride, ofCommand.length);
    return ofCommand.filter((_, i) => i % stride === first);
  });
  let refused = 0;
  await inParallel(lines, 3, async (args) => {
    const end = await attempt(net.path('wrong', 'deep', 'here'), net.program, args);
    const bad = badEnd(end, args);
    if (bad) note(`caduceus ${short(args)}: ${bad}`);
    else if (end.status !== 0) ++refused;
  });
  console.log(`${chosen.length} of ${all.length} commands, ${lines.length} lines, ${refused} refused`);
  if (refused < lines.length * 0.8) note(`only ${refused} of ${lines.length} lines were refused`);
}

/**
 * Sends useless bytes to the devnet's own ports, and checks that its servers keep working.
 * @param {Devnet} net
 * @param {Record<string, string>} addresses HOST:PORT, by the name to report.
 */
export async function tryPorts(net, addresses) {
  const random = randomBytes(1 << 16);
  const pem = (name) => net.path('wrong', `${name}.pem`);
  execFileSync(
    'openssl',
    ['req', '-x509', '-newkey', 'ed25519', '-nodes', '-keyout', pem('key'), '-out', pem('cert'), '-subj', '/CN=h1', '-days', '1'],
    { stdio: 'ignore' },
  );
  const own = { cert: readFileSync(pem('cert')), key: readFileSync(pem('key')) };
  const pids = net.servers.map((name) => net.daemon(name).pid);
  const before = net.servers.map((name) => net.daemon(name).errors.length);
  const releases = [];
  for (const [kind, address] of Object.entries(addresses)) {
    releases.push(await molest(Number(address.split(':').at(-1)), random, own));
    console.log(`port of ${kind}: molested, 300 silent connections stay`);
  }
  await healthy(net, 'while strangers stay connected');
  for (const args of [
    ['patient', 'sync'],
    ['doctor', 'sync'],
    ['hospital', 'status'],
  ]) {
    const member = owner[args[0]];
    const end = await net.attemptOf(member, ...args);
    if (end.status !== 0) note(`${args.join(' ')} while strangers stay connected: ${end.err}`);
  }
  for (const release of releases) release();
  net.servers.forEach((name, i) => {
    if (net.daemon(name).pid !== pids[i]) note(`${name} did not live through it`);
    const grown = net.daemon(name).errors.length - before[i];
    if (grown > 200_000) note(`${name} wrote ${grown} bytes of errors`);
  });
}
