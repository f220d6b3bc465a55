// Runs a hospital from a configuration file, under a real Prometheus with the packaged files (docs/operate/monitoring.md).
//   node monitoring_test.mjs BUILD
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { skip } from './machines/machines.mjs';
import { writeNote } from './notes.mjs';

if ((await run('promtool', ['--version'])).status !== 0) skip('Prometheus is not installed: ./dev test --slice monitoring');

const net = new Devnet(forTest('monitoring'));
const root = fileURLToPath(new URL('../..', import.meta.url));
const source = (path) => readFileSync(root + path, 'utf8');
const [metricsPort, prometheusPort, gatewayPort, portalPort, fhirPort] = [44, 45, 46, 47, 48].map((offset) => net.port + offset);
const instance = `127.0.0.1:${metricsPort}`;
const children = [];
let notified = '';

const get = (path, options) => fetch(`http://${instance}${path}`, options);
const scrape = async () => (await get('/metrics')).text();
const seriesIn = (text) => text.match(/^[^#\s]+/gm);
async function prometheus(path) {
  const answer = await (await fetch(`http://127.0.0.1:${prometheusPort}/api/v1/${path}`)).json();
  assert.equal(answer.status, 'success', answer.error);
  return answer.data;
}
const query = async (expression) => (await prometheus(`query?query=${encodeURIComponent(expression)}`)).result;
const becomes = (expression) => eventually(expression, async () => (await query(expression)).length > 0);

async function checkFiles() {
  const check = (text, ...more) => {
    writeFileSync(net.path('draft.conf'), text);
    return net.attempt('hospital', 'serve', '--dir', net.path('h1'), `--config=${net.path('draft.conf')}`, '--check', ...more);
  };
  assert.deepEqual((await check(source('packaging/hospital.conf').replace(/^#(?!web|doctors|security-keys)(?=\w)/gm, ''))).json, {
    valid: true,
  });
  assert.match((await check(source('packaging/hospital.conf').replace(/^#(?=\w)/gm, ''))).err, /line \d+: web: .*h1\.pem/);
  const typo = await check('\r\nmetrcs = 7009\r\n');
  assert.equal(typo.status, 2);
  assert.match(typo.err, /draft\.conf: line 2: unknown setting metrcs: did you mean metrics\?/);
  assert.match((await check('metrcs = 7009', '--lang', 'zh')).err, /第 1 行.*未知设置/);
  for (const listener of ['metrics', 'gateway', 'web', 'fhir', 'mllp']) {
    assert.match((await check(`${listener} = 70000`)).err, /70000/);
    assert.match((await check(`${listener} = h1.example:7009`)).err, /h1\.example/);
  }
}

async function startConfigured() {
  const [certificate, key] = [net.path('web.pem'), net.path('web.key')];
  await run('openssl', [...'req -x509 -newkey ed25519 -nodes -subj /CN=h1 -days 60'.split(' '), '-out', certificate, '-keyout', key]);
  const settings = `\ufeff${source('packaging/hospital.conf').replace('7009', metricsPort)}
    notify-from = records@hospital.example
    smtp = smtp://${instance}
    recovery-backups-gib = 128
    mine = yes
    cpu-share = 1
    gateway = 127.0.0.1:${gatewayPort}
    gateway-connections = 9000
    trusted-proxy = 127.0.0.2
    web = 127.0.0.1:${portalPort}
    web-connections = 32
    fhir = ${fhirPort}
    fhir-certificate = "${certificate}"
    fhir-key = "${key}"`;
  writeFileSync(net.path('h1.conf'), settings.replaceAll('\n', '\r\n'), 'utf16le');
  // Node.js has no datagram sockets of this family.
  const listen = `import socket, sys
manager = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
manager.bind(sys.argv[1])
while True: print(manager.recv(100).decode(), flush=True)`;
  children.push(spawn('python3', ['-c', listen, net.path('notify')]));
  children.at(-1).stdout.on('data', (data) => {
    notified += data;
  });
  await eventually('the service manager listens', () => existsSync(net.path('notify')));
  await net.daemon('h1').stop();
  net.serveOptions.h1 = ['--config', net.path('h1.conf'), '--gateway-connections', '16'];
  const started = await net.start('h1', { env: { NOTIFY_SOCKET: net.path('notify'), WATCHDOG_USEC: '2000000' } });
  assert.deepEqual([started.metrics, started.mining], [`http://${instance}/metrics`, true]);
  await eventually('h1 is ready', async () => (await get('/readyz')).ok);
  assert.equal((await get('/healthz')).status, 200);
  assert.equal((await get('/')).status, 404);
  assert.equal((await get('/metrics', { method: 'POST' })).status, 405);
}

// Both listeners are set to eight connections for one address.
async function checkConnectionLimit(port) {
  const sockets = [];
  for (let i = 0; i < 12; ++i) {
    sockets.push(connect(port, '127.0.0.1').resume());
    await once(sockets.at(-1), 'connect');
  }
  await eventually(`port ${port} keeps eight`, () => sockets.filter((one) => !one.destroyed).length === 8, { patience: 20_000 });
  for (const one of sockets) one.destroy();
}

function startPrometheus() {
  const settings = source('packaging/monitoring/prometheus.yml').replace('/usr/share/caduceus', `${root}packaging`);
  writeFileSync(net.path('prometheus.yml'), settings.replace('7009', metricsPort).replaceAll('15s', '1s'));
  const options = [`--config.file=${net.path('prometheus.yml')}`, `--storage.tsdb.path=${net.path('tsdb')}`];
  children.push(spawn('prometheus', [...options, `--web.listen-address=127.0.0.1:${prometheusPort}`], { stdio: 'ignore' }));
}

async function checkMetrics() {
  await net.of('h1', 'hospital', 'watch-feed', '--source', 'lab\\1', '--minutes', '60');
  await becomes('caduceus_feed_silent{source=`lab\\1`} == 0');
  const before = await scrape();
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h1');
  for (let i = 0; i < 3; ++i) await writeNote(net, 'dr-lee', 'pat-a', `asthma ${i}`);
  await becomes('caduceus_records == 3 and caduceus_patients == 1');
  await becomes('caduceus_record_requests_total{outcome="ok"} > 3');
  await becomes('caduceus_recovery_backup_limit_bytes == 128 * 2^30');
  const expiry = Date.parse(new X509Certificate(readFileSync(net.path('web.pem'))).validTo) / 1000;
  await becomes(`caduceus_certificate_expiry_timestamp_seconds{certificate="fhir"} == ${expiry}`);

  const text = await scrape();
  assert.deepEqual(seriesIn(text), seriesIn(before), 'patients and records add no series');
  const labels =
    /^(h[1-4]|hybrid|classical|ok|refused|unavailable|member|fhir|lab..1|written|repeated|not_member|unresolved|smtp:[/\d.:]+|sent|failed)$/;
  for (const [, value] of text.matchAll(/(?<!version)="([^"]*)"/g)) assert.match(value, labels);
  const linted = await run('promtool', ['check', 'metrics'], { input: text });
  assert.equal(linted.status, 0, linted.err);
  console.log(`a scrape has ${seriesIn(text).length} series in ${text.length} bytes`);
}

async function checkDashboard() {
  const { panels, templating } = JSON.parse(source('packaging/monitoring/dashboard.json'));
  const [, selector, label] = /^label_values\((.*), (\w+)\)$/.exec(templating.list.at(-1).query);
  const [{ metric }] = await query(selector);
  for (const { expr } of panels.flatMap((panel) => panel.targets)) {
    await becomes(expr.replaceAll('$instance', metric[label]).replaceAll('$__rate_interval', '1m'));
  }
}

async function checkAlerts() {
  await becomes('ALERTS{alertname="CaduceusBackupOld"}');
  await net.of('h1', 'hospital', 'backup', '--out', net.path('backup'));
  await checkNames();
  // The test machine's disk and load are not the node's business.
  await becomes('absent(ALERTS{alertname!~"Caduceus(Disk.*|BackupDiskFilling|Overloaded|RequestsUnavailable)"})');
  for (const rule of (await prometheus('rules')).groups[0].rules) assert.equal(rule.health, 'ok', rule.name);
  await net.daemon('h4').stop();
  await becomes('ALERTS{alertname="CaduceusMemberUnreachable",member="h4"}');
  await becomes('ALERTS{alertname="CaduceusQuorumAtRisk"}');
  await net.daemon('h1').stop();
  await becomes('ALERTS{alertname="CaduceusNodeDown"}');
}

// Runs after the first backup, since a node without one has no metric of its free space.
async function checkNames() {
  const names = (await scrape()).match(/(?<=^# TYPE )\w+/gm);
  for (const name of names) assert.ok(source('docs/operate/monitoring.md').includes(`\`${name.replace('caduceus_', '')}\``), name);
  for (const name of source('packaging/monitoring/alerts.yml').match(/(caduceus|process)_\w+/g)) assert.ok(names.includes(name), name);
}

await runAndReset(net, async () => {
  try {
    await net.up();
    startPrometheus();
    await checkFiles();
    await startConfigured();
    for (const port of [gatewayPort, portalPort]) await checkConnectionLimit(port);
    await checkMetrics();
    await checkDashboard();
    await checkAlerts();
    assert.match(notified, /^READY=1\n(WATCHDOG=1\n){2,}STOPPING=1\n$/);
    assert.equal(net.daemon('h1').bug, undefined);
  } finally {
    for (const child of children) child.kill('SIGKILL');
  }
});
