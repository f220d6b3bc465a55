// Follows docs/operate/install.md, and the failover of restore.md, on machines that have the package. It counts each command on each
// machine, and compares the quoted output. The test itself only supplies what the guide requires (certificates, DNS, the backup's mount),
// answers prompts, and looks at the results.
//   node pilot_guide_test.mjs BUILD
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { assertQuoted, blocksOf } from './machines/guide.mjs';
import { currentPackage, isolate, Machines } from './machines/machines.mjs';

const { file } = currentPackage(resolve(process.argv[2]));
const hospitals = ['h1', 'h2', 'h3', 'h4'];
const net = new Machines(isolate(), [...hospitals, 'spare', 'doctor', 'patient']);
const page = (name) => readFileSync(new URL(`../../docs/operate/${name}.md`, import.meta.url), 'utf8');
const guide = page('install');
const blocks = blocksOf(guide + page('restore')).filter((block) => block.pilot);
const unused = new Set(blocks);

// Gives what a person would type at a prompt, and makes the network's clock fast.
const person = `cd /root; caduceus() {
  case "$1 $2" in
    'hospital found') set -- "$@" --devnet ;;
    'hospital restore-shares') set -- "$@" --key-file /var/lib/caduceus/paper ;;
    'doctor pin' | 'doctor emergency') set -- "$@" --passphrase-file secret --pin-file secret ;;
    doctor* | patient*) set -- "$@" --passphrase-file secret ;;
  esac
  command caduceus "$@"
}\n`;
const onScreen = { NETWORK: /^network: +(\w+)/m, FINGERPRINT: /--fingerprint "(.*)"/, KEY: /^offline key: +(.*)/m };
const listAccesses = 'doctor emergency cases --dir dr-lee --passphrase-file secret --json';
const known = {};
let typed = 0;

async function on(name, script) {
  const done = await net.on(name, person + script, known);
  assert.equal(done.status, 0, `on ${name}: ${script}\n${done.out.slice(-1500)}${done.err.slice(-3000)}`);
  return done;
}
const look = async (name, command) => (await on(name, `caduceus ${command} --json`)).json;
const warnings = async (name) => (await look(name, 'hospital status')).warnings.join('\n');

async function type(name, command) {
  assert.doesNotMatch(command, /[;&|]|\$\(/, 'a line is one command');
  if (command.includes('$ACCESS')) known.ACCESS = (await on(name, `command caduceus ${listAccesses}`)).json.cases[0].case;
  console.log(`${++typed} ${name}: ${command}`);
  const { out, err } = await on(name, command);
  for (const [key, pattern] of Object.entries(onScreen)) known[key] = pattern.exec(out)?.[1] ?? known[key];
  return out + err;
}

async function follow(step, roles = {}) {
  let screen = '';
  for (const block of blocks.filter((one) => one.pilot === step)) {
    unused.delete(block);
    let printed;
    for (const name of block.on.flatMap((one) => roles[one] ?? one)) {
      printed = '';
      for (const command of block.script.trim().split(/(?<!\\)\n/)) printed += await type(name, command);
      screen += printed;
    }
    assertQuoted(block, printed); // The guide quotes the last machine.
  }
  return screen;
}

async function prepareMachines() {
  copyFileSync(file, net.exchange('caduceus.deb'));
  for (const name of net.names) await on(name, 'dpkg -i /srv/exchange/caduceus.deb; umask 077; echo a long secret >secret');
  for (const name of hospitals) {
    await on(
      name,
      `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=${name}.example \\
        -addext subjectAltName=DNS:${name}.example -keyout key -out /srv/exchange/${name}.crt
      cat /srv/exchange/${name}.crt key >both; install -m 0600 -o caduceus both /etc/ssl/${name}.pem`,
    );
  }
  mkdirSync(net.exchange('backup-disk'));
  for (const name of ['h1', 'spare']) {
    mkdirSync(net.root(name, 'srv/caduceus-backup'));
    execFileSync('mount', ['--bind', net.exchange('backup-disk'), net.root(name, 'srv/caduceus-backup')]);
  }
}

async function firstPatient() {
  assert.match(await follow('first'), /Emergency cards and fingerprints do not work/);
  assert.ok(typed <= 5 && guide.includes(`first patient takes ${typed} commands`), `${typed} commands`);
  assert.equal((await look('h1', 'hospital status')).patients, 1);
  for (const path of ['7004/', '7005/wallet/']) {
    await on('patient', `curl -fsS --compressed -o /dev/null --cacert /srv/exchange/h1.crt https://h1.example:${path}`);
  }
  assert.equal((await on('h1', 'find /var/lib/caduceus /srv/caduceus-backup/h1 -user root')).out, '');
}

async function rehearseRestore() {
  copyFileSync(net.root('patient', 'root/ann/card'), net.exchange('card'));
  await follow('record');
  await on('h1', 'echo "$KEY" >paper; install -m 0600 -o caduceus paper /var/lib/caduceus/paper');
  await follow('restore');
  const { patients, records } = await look('h1', 'hospital status');
  assert.deepEqual([patients, records], [1, 1]);
}

async function growToFour() {
  for (const count of [1, 2, 3]) {
    known.NEW = hospitals[count];
    assert.match(await follow('join', { new: known.NEW, members: hospitals.slice(0, count) }), /h1 founded this network alone/);
    await eventually(`${known.NEW} votes`, async () => (await look(known.NEW, 'hospital members')).votes);
  }
  assert.match(await warnings('h1'), /Run caduceus hospital hand-over/);
  assert.match(await follow('hand-over'), /offline key: +[0-9a-f]{4} /);
  for (const name of ['h1', 'h4']) assert.doesNotMatch(await warnings(name), /master secrets|four hospitals/);
  const copies = 'find /var/lib/caduceus /srv/caduceus-backup -name master.keystore -o -name backup-authority';
  assert.equal((await on('h1', copies)).out, '');
  await eventually('the authority has stopped', async () => !(await on('h1', 'ss -Htln')).out.includes(':7000'));
}

async function failOver() {
  await follow('copy');
  for (const name of net.names) {
    const hosts = net.root(name, 'etc/hosts');
    writeFileSync(hosts, readFileSync(hosts, 'utf8').replace(/.* h1\.example/, `${net.address(net.names.indexOf('spare'))} h1.example`));
  }
  await follow('failover');
  const { records, votes_again } = await look('spare', 'hospital status');
  assert.deepEqual([records, votes_again], [1, 0]);
  assert.match((await net.on('h1', 'systemctl start caduceus-hospital@h1')).err, /has newer entries/, 'the old machine is fenced');
}

try {
  await prepareMachines();
  await firstPatient();
  await rehearseRestore();
  await growToFour();
  const beforeFailover = typed;
  await failOver();
  const inFailover = typed - beforeFailover;
  assert.match(await follow('emergency'), /Penicillin/);
  assert.ok(existsSync(net.root('doctor', 'root/emergency')));
  assert.equal(unused.size, 0);
  assert.ok(typed <= 40 && guide.includes(`whole guide takes ${typed - inFailover}.`), `${typed} commands`);
} catch (error) {
  console.error(`FAILED: ${error.stack}`);
  for (const name of net.names) {
    for (const log of readdirSync(net.root(name, 'var/log')).filter((one) => one.includes('caduceus-'))) {
      console.error(`${name} ${log}: ${readFileSync(net.root(name, 'var/log', log), 'utf8').slice(-1500)}`);
    }
  }
  process.exitCode = 1;
}
process.exit();
