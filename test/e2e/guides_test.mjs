// Follows docs/operate/install.md, first-result.md, backup.md and restore.md in that order, as root on one machine that has the package.
// The backup's disk is a file server that takes root for nobody, which a root without the rights to change owners or override modes
// stands for.
//   node guides_test.mjs BUILD
import assert from 'node:assert/strict';
import { copyFileSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { ndjson, patientOf, writeFiles } from './import/exports.mjs';
import { assertQuoted, blocksOf } from './machines/guide.mjs';
import { currentPackage, isolate, Machines } from './machines/machines.mjs';

const { file } = currentPackage(resolve(process.argv[2]));
const net = new Machines(isolate(), ['h1', 'patient']);
const guide = (name) => readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), 'utf8');
const squashed = 'setpriv --bounding-set -chown,-dac_override,-fowner';

// Gives what a person would type at a prompt, and makes the network's clock fast.
const person = `cd /root; caduceus() {
  case "$1 $2" in
    'hospital found') ${squashed} caduceus "$@" --devnet; return ;;
    'hospital restore-shares') set -- "$@" --key-file /var/lib/caduceus/paper ;;
    patient*) set -- "$@" --passphrase-file secret ;;
  esac
  command caduceus "$@"
}\n`;

async function on(name, script) {
  const done = await net.on(name, person + script, { NAME: 'h1' });
  assert.equal(done.status, 0, `on ${name}: ${script}\n${done.out.slice(-1500)}${done.err.slice(-3000)}`);
  return done;
}
async function follow(name, blocks) {
  let screen = '';
  for (const block of blocks) {
    const { out, err } = await on(name, block.script);
    assertQuoted(block, out + err);
    screen += out;
  }
  return screen;
}
const status = async () => (await on('h1', 'caduceus hospital status --json')).json;

async function prepareMachines() {
  copyFileSync(file, net.exchange('caduceus.deb'));
  for (const name of net.names) await on(name, 'dpkg -i /srv/exchange/caduceus.deb; umask 077; echo a long secret >secret');
  await on(
    'h1',
    `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=h1.example \\
      -addext subjectAltName=DNS:h1.example -keyout key -out certificate
    cat certificate key >both; install -m 0600 -o caduceus both /etc/ssl/h1.pem
    install -d -o daemon /srv/caduceus-backup`,
  );
}

async function operations() {
  const first = blocksOf(guide('operate/install')).filter((one) => one.pilot === 'first');
  const [founding, joining] = net.names.map((name) => first.filter((one) => one.on.includes(name)));
  const refused = await net.on('h1', person + founding[0].script);
  assert.match(refused.err, /let the user caduceus own the exported directory.*no_root_squash/);
  assert.deepEqual(readdirSync(net.root('h1', 'srv/caduceus-backup')), []);
  await on('h1', 'chown caduceus /srv/caduceus-backup');
  const [, offlineKey] = /^offline key: +(.*)/m.exec(await follow('h1', founding));
  await on('h1', `echo '${offlineKey}' >paper; install -m 0600 -o caduceus paper /var/lib/caduceus/paper`);
  await follow('patient', joining);
}

async function integration() {
  const text = guide('connect/first-result');
  const gateway = async () => (await on('h1', 'cat /var/lib/caduceus/h1/wallet-link')).out;
  const before = await gateway();
  await on('h1', `cat >>/etc/caduceus/h1.conf <<END\n${/^```ini\n([^`]*)/m.exec(text)[1]}END\nsystemctl restart caduceus-hospital@h1`);
  assert.equal(await gateway(), before);

  const blocks = [...text.matchAll(/^```sh\n(.*?)^```/gms)].map((match) => match[1]);
  const next = async () => (await on('h1', blocks.shift())).out;
  await eventually('the node is ready', () => on('h1', 'curl -fs http://127.0.0.1:7009/readyz'));
  await next();
  const [link] = /https:\S+\/wallet\S+/.exec(await next());
  await on('patient', `caduceus patient start '${link}' --dir nora`);
  assert.match(await next(), /^HTTP\/1.1 201 Created/);
  assert.match(await next(), /MSA\|AA\|1001/);
  const nora = patientOf({ id: 'a', number: '7007', name: 'Nora Vik', born: '1961-05-14' });
  const migraine = { resourceType: 'Condition', id: '1', subject: { reference: 'Patient/a' }, code: { text: 'Migraine' } };
  writeFiles(net.root('h1', 'srv/export'), { 'Patient.ndjson': ndjson([nora]), 'Condition.ndjson': ndjson([migraine]) });
  await on('h1', 'chown -R caduceus /srv/export');
  assert.match(await next(), /patients who have joined: 1/);
  assert.match(await next(), /ehr/);
  assert.deepEqual(blocks, []);
}

async function backup() {
  const backingUp = blocksOf(guide('operate/backup'));
  // pilot_guide_test.mjs runs the failover.
  const restoring = blocksOf(guide('operate/restore')).filter((one) => !one.pilot);
  await follow('h1', backingUp);
  await on('h1', 'caduceus hospital invite --role patient --out /srv/exchange/late');
  await on('patient', 'caduceus patient start /srv/exchange/late --dir late');
  const { records } = await status();
  // The new data volume is root's.
  await on(
    'h1',
    `systemctl stop caduceus-hospital@h1; rm -r /var/lib/caduceus/h1
    install -d /var/lib/caduceus/h1; install -d -m 0700 /var/lib/caduceus/h1/lost+found`,
  );
  assert.match(await follow('h1', restoring), /replayed to its end/);
  await follow('h1', backingUp);
  const restored = await status();
  assert.deepEqual([restored.patients, restored.records, restored.journal.state], [3, records, 'up']);
  await on('patient', 'caduceus patient sync --dir nora');
  assert.match((await on('patient', 'caduceus patient summary --dir nora')).out, /Migraine.*Haemoglobin/s);
  // Only a founder that has its master secrets back can enrol anybody.
  await on('h1', 'caduceus hospital invite --role patient --out /srv/exchange/later');
  await on('patient', 'caduceus patient start /srv/exchange/later --dir later');
}

try {
  for (const part of [prepareMachines, operations, integration, backup]) {
    await part();
    console.log(`ok      ${part.name}`);
  }
} catch (error) {
  console.error(`FAILED: ${error.stack}`);
  console.error((await net.on('h1', 'tail -n 20 /var/log/caduceus-*')).out);
  process.exitCode = 1;
}
process.exit();
