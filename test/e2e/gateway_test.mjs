// The public gateway behind packaging/nginx.conf, and a waiting room of 200 phones at one address. Each party has its own
// address on loopback.
//   node gateway_test.mjs BUILD [WALLETS]   WALLETS: how many real wallets enrol at once; each takes about 100 MB
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { connect } from 'node:net';
import { userInfo } from 'node:os';
import { createSecureContext } from 'node:tls';
import { until } from '../../tools/devnet/patience.mjs';
import { inParallel } from '../../tools/devnet/process.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest } from '../../tools/devnet/world.mjs';
import { Phone } from './gateway/phone.mjs';
import { loadWalletCode, Wallet } from './gateway/wallet.mjs';
import { agreedGroup, hasHybridGroup, hybridGroup } from './key_exchange.mjs';

const addresses = { proxy: '127.0.0.2', room: '127.0.0.3', greedy: '127.0.0.4', home: '127.0.0.5', liar: '127.0.0.6' };
const walletCount = Number(process.argv[3] ?? sized(4, 12));
const net = new Devnet(forTest('gateway'));
const [certificate, key] = [net.path('tls', 'h1.pem'), net.path('tls', 'h1.key')];
const portal = { host: '127.0.0.1', port: net.port + 47 };
const gateway = { host: '127.0.0.1', port: net.port + 48 };
const proxy = { host: addresses.proxy, port: net.port + 49 };
const { records } = net.network.hospitals.h1;
const wallets = [];
let nginx;

const at = ({ host, port }) => `${host}:${port}`;
const many = (count, work) => Promise.all(Array.from({ length: count }, (_, i) => work(i)));

async function step(title, work) {
  const began = Date.now();
  await work();
  console.log(`ok      ${title} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
}

// The hospital starts with the limit on open files that a login shell has.
async function startGateway() {
  mkdirSync(net.path('tls'));
  const kind = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=h1.example'.split(' ');
  execFileSync(
    'openssl',
    [...kind, '-addext', 'subjectAltName=DNS:h1.example,IP:127.0.0.1,IP:127.0.0.2', '-keyout', key, '-out', certificate],
    { stdio: 'ignore' },
  );
  const secureContext = createSecureContext({ ca: readFileSync(certificate) });
  for (const server of [portal, gateway, proxy]) server.secureContext = secureContext;
  await net.daemon('h1').stop();
  const serve = ['hospital', 'serve', '--dir', net.path('h1'), ...net.words];
  const refused = await net.attempt(...serve, '--trusted-proxy', 'proxy.example');
  assert.match(refused.err + refused.out, /proxy.example is not an IP address/);
  serve.push('--gateway', at(gateway), '--gateway-certificate', certificate, '--gateway-key', key, '--gateway-url', 'https://h1.example');
  serve.push('--pages', at(portal), '--pages-certificate', certificate, '--pages-key', key);
  serve.push('--trusted-proxy', `2001:db8::/48,${addresses.proxy}`, '--json');
  await net.daemon('h1').start('prlimit', ['--nofile=1024:', net.program, ...serve]);
  await net.waitForSup(Date.now());
}

// Changes only the example's user, addresses and paths, and the number of its processes.
async function startNginx() {
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${net.path(kind)};`);
  const changes = [
    ['www-data', userInfo().username],
    ['worker_processes auto', 'worker_processes 1'],
    ['/run/nginx.pid', net.path('nginx-process')],
    ['/var/log/nginx/error.log', 'stderr'],
    ['http {', `http { access_log off; proxy_bind ${addresses.proxy}; ${folders.join(' ')}`],
    ['10.0.0.11:8443', at(gateway)],
    ['listen 443', `listen ${at(proxy)}`],
    ['listen [::]', '# listen [::]'],
    ['gateway-ca.pem', 'h1.pem'],
    ['/etc/nginx', net.dir],
    ['/usr/share/caduceus', net.dir],
  ];
  cpSync(`${net.build}/src/servers/http/pages/gateway`, net.path('gateway'), { recursive: true });
  let config = readFileSync(new URL('../../packaging/nginx.conf', import.meta.url), 'utf8');
  for (const [from, to] of changes) {
    assert.ok(config.includes(from), `the example lacks ${from}`);
    config = config.replaceAll(from, to);
  }
  writeFileSync(net.path('nginx.conf'), config);
  nginx = spawn('/usr/sbin/nginx', ['-c', net.path('nginx.conf'), '-g', 'daemon off;'], { stdio: ['ignore', 'inherit', 'inherit'] });
  await once(nginx, 'spawn');
  await until('nginx answers', () => {
    assert.equal(nginx.exitCode, null, 'nginx did not start');
    return new Phone(proxy, addresses.home).ask('/').catch(() => false);
  });
}

async function agreeOnBestGroup() {
  const offered = hasHybridGroup ? [hybridGroup, 'X25519'] : ['X25519'];
  for (const server of [proxy, gateway]) assert.equal(await agreedGroup(at(server), offered.join(':')), offered[0]);
}

// Returns the files that the service worker keeps.
async function walletFiles() {
  const { body } = await new Phone(proxy, addresses.home).ask('/wallet/offline.js');
  const names = [...String(body).matchAll(/"([\w./-]+\.(?:js|css|json|svg|txt|wasm))"/g)].map(([, name]) => name);
  assert.ok(names.length > 6);
  return ['/wallet/', ...names.map((name) => (name.startsWith('/') ? name : `/wallet/${name}`))];
}

async function resumeDownloads() {
  const phone = new Phone(proxy, addresses.home);
  const module = (await walletFiles()).find((name) => name.endsWith('.wasm'));
  for (const path of [module, '/chain', '/chain/genesis']) {
    for (const coding of ['identity', 'gzip']) {
      const whole = await phone.ask(path, { 'accept-encoding': coding });
      const rest = await phone.ask(path, { 'accept-encoding': coding, range: 'bytes=100-', 'if-range': whole.headers.etag });
      assert.deepEqual([whole.status, rest.status], [200, 206]);
      assert.ok(rest.body.equals(whole.body.subarray(100)));
    }
    assert.equal((await phone.ask(path, { range: 'bytes=99999999-' })).status, 416);
  }
  const { headers } = await phone.ask(module, { 'accept-encoding': 'br' });
  const plain = await phone.ask(module, { 'accept-encoding': 'identity', range: 'bytes=100-', 'if-range': headers.etag });
  assert.ok(WebAssembly.validate(plain.body), 'a part of another coding was sent');
  assert.ok(headers['strict-transport-security']);
}

async function limitEachClient() {
  const search = async (phone, i) => (await phone.ask('/chain/search.json?q=1', { 'x-forwarded-for': `192.0.2.${i % 250}` })).status;
  for (const phone of [new Phone(proxy, addresses.greedy, 6), new Phone(gateway, addresses.liar, 6)]) {
    assert.ok((await many(300, (i) => search(phone, i))).includes(429), 'a client chose its own address');
  }
  const visitors = await many(40, (i) => new Phone(proxy, `127.0.1.${i + 1}`));
  assert.deepEqual(new Set(await many(200, (i) => search(visitors[i % 40], 0))), new Set([200]));
}

async function signInByProxy() {
  await net.call('hospital', 'clerk', '--dir', net.path('h1'), '--name', 'ann', '--new-passphrase-file', net.path('passphrase'));
  for (const from of [addresses.proxy, addresses.liar]) {
    const headers = { origin: 'https://h1.example', 'x-forwarded-for': '192.0.2.7, 2001:db8::1' };
    await new Phone(portal, from).ask('/api/v1/house/sign-in?name=ann', headers, 'not the passphrase');
  }
  assert.deepEqual(net.daemon('h1').errors.match(/(?<=WRONG passphrase of ann from ).*/g), ['192.0.2.7', addresses.liar]);
  assert.match((await net.of('h1', 'hospital', 'status', '--lang', 'en')).warnings.join(), /have no security key.*: ann\./);
}

// Six connections a phone are open, and have not finished their handshakes, as on a slow network.
async function connectAtOnce({ host, port, secureContext }) {
  const sockets = await many(1200, () => connect({ host, port, localAddress: addresses.room }));
  await Promise.all(sockets.map((one) => once(one.resume(), 'connect')));
  assert.equal((await new Phone({ host, port, secureContext }, addresses.room).ask('/chain')).status, 200);
  assert.equal(sockets.filter((one) => one.readableEnded).length, 0, 'connections were closed');
  for (const one of sockets) one.destroy();
}

// All phones load the wallet. Their sessions then outlast those of an address that opens too many.
async function fillWaitingRoom(server) {
  await connectAtOnce(server);
  const files = [...(await walletFiles()), '/chain.json'];
  const phones = await many(200, () => new Phone(server, addresses.room));
  const load = async (phone, path) => assert.equal((await phone.ask(path, { 'accept-encoding': 'br, gzip' })).status, 200, path);
  await inParallel(phones, 50, (phone) => Promise.all(files.map((path) => load(phone, path))));
  const sessions = await Promise.all(phones.map((phone) => phone.openSession(records)));
  const greedy = new Phone(server, addresses.greedy, 24);
  await many(400, () => greedy.openSession(records));
  sessions.push(await new Phone(server, addresses.home).openSession(records));
  const [askBackup, foundBackup] = [0, 2];
  await many(sessions.length, async (i) => {
    assert.equal((await sessions[i](Buffer.of(askBackup, ...randomBytes(32))))[0], foundBackup);
    await sessions[i](Buffer.alloc(0));
  });
  for (const phone of phones) phone.agent.destroy();
}

// On a slow machine some wait too long for their turn, and are told to try again.
async function enrol(wallet, link, attempts = 4) {
  await wallet.call('start', link, 'seven herons by the river').catch((error) => {
    if (attempts === 1 || !error.message.includes('hospital_busy')) throw error;
    console.log('        a wallet has to try again');
    return enrol(wallet, link, attempts - 1);
  });
}

async function enrolWallets() {
  const code = await loadWalletCode(net.build);
  const links = [];
  while (links.length < walletCount) links.push((await net.of('h1', 'hospital', 'invite', '--role', 'patient')).link);
  wallets.push(...links.map(() => new Wallet(code, new Phone(proxy, addresses.room))));
  const requests = () => wallets.reduce((sum, one) => sum + one.phone.requests, 0) / walletCount;
  await many(walletCount, (i) => enrol(wallets[i], links[i]));
  const kept = await many(walletCount, (i) => wallets[i].call('recovery'));
  for (const { places, has_all } of kept) assert.ok(places.length >= 2 && has_all, 'a backup was not stored');
  for (const name of ['catch-up', 'sync', 'sync']) await many(walletCount, (i) => wallets[i].call(name));
  const atFirst = requests();
  await many(walletCount, (i) => wallets[i].call('sync'));
  const aRound = requests() - atFirst;
  console.log(`        a wallet sent ${atFirst.toFixed(0)} requests in its first run, and ${aRound.toFixed(1)} in a later round`);
  assert.ok((200 * aRound) / 5 < 500, '200 wallets with a round every 5 s take more than half of the rate limit');
}

async function verifyWallets() {
  process.env.no_proxy = '*';
  const verify = (server) => net.attempt('verify-wallet', `https://${at(server)}/wallet/#code`, '--ca', certificate);
  for (const server of [gateway, proxy]) {
    const { out, err } = await verify(server);
    assert.equal(err, '');
    assert.ok(JSON.parse(out).matches && JSON.parse(out).files > 20, out);
  }
  const [direct, packaged] = await many(2, (i) => new Phone([gateway, proxy][i], addresses.home).ask('/wallet/'));
  for (const name of Object.keys(direct.headers).filter((one) => /policy|content-type|cache/.test(one))) {
    assert.equal(packaged.headers[name], direct.headers[name], name);
  }
  cpSync(net.path('gateway/br/wallet/push.js'), net.path('gateway/br/wallet/offline.js'));
  writeFileSync(net.path('gateway/identity/index.html'), ' ', { flag: 'a' });
  writeFileSync(net.path('gateway/identity/wallet/manifest.json'), '{');
  rmSync(net.path('gateway/gzip/wallet/push.js'));
  const { out, err } = await verify(proxy);
  assert.deepEqual(JSON.parse(out).different, ['/chain', '/wallet/manifest.json', '/wallet/offline.js', '/wallet/push.js']);
  assert.notEqual(err, '');
}

// A mock takes the node's place, and answers everything with a script.
async function distrustTheNode() {
  const unwanted = { 'clear-site-data': '"*"', 'service-worker-allowed': '/', location: '/elsewhere', 'set-cookie': 'a=b' };
  const mock = createServer({ cert: readFileSync(certificate), key: readFileSync(key) }, (_, response) => {
    response.writeHead(200, { ...unwanted, 'content-type': 'text/javascript', 'content-security-policy': 'default-src *' }).end('mock');
  });
  await once(mock.listen(gateway.port, gateway.host).unref(), 'listening');
  const phone = new Phone(proxy, addresses.home);
  for (const path of [
    '/',
    '/wallet/',
    '/wallet/offline.js',
    '/wallet/other.js',
    '/other.js',
    '/shl/',
    '/shl/other.js',
    '/chain',
    '/chain/med/1',
  ]) {
    assert.notEqual(String((await phone.ask(path)).body), 'mock', path);
  }
  for (const path of [
    '/wallet/relay',
    '/wallet/hospital.json',
    '/chain.json',
    '/chain/genesis',
    '/chain/med/1',
    '/shl/a-_1',
    '/shl/file/a',
  ]) {
    const { headers, body } = await phone.ask(path, { accept: 'application/json' });
    assert.deepEqual(
      [String(body), headers['content-type'], headers['x-content-type-options']],
      ['mock', 'application/octet-stream', 'nosniff'],
    );
    assert.match(headers['content-security-policy'], /^sandbox; default-src 'none'/);
    for (const name of Object.keys(unwanted)) assert.equal(headers[name], undefined, name);
  }
  mock.close();
}

try {
  await net.up();
  await startGateway();
  await startNginx();
  await step('nginx and the gateway agree on the hybrid group where OpenSSL has it', agreeOnBestGroup);
  await step('downloads resume, with and without compression', resumeDownloads);
  await step('limits apply to the client that the trusted proxy names', limitEachClient);
  await step('the staff portal believes only the trusted proxy', signInByProxy);
  await step('200 phones at one address, directly', () => fillWaitingRoom(gateway));
  await step('200 phones at one address, through nginx', () => fillWaitingRoom(proxy));
  await step(`${walletCount} wallets at that address enrol and store their backups at once`, enrolWallets);
  await step('verify-wallet finds every changed file', verifyWallets);
  await net.down();
  await step('nginx takes no code from the node', distrustTheNode);
  console.log('ok');
} finally {
  await Promise.all(wallets.map((one) => one.thread.terminate()));
  if (nginx?.kill()) await once(nginx, 'exit');
  await net.reset();
}
