// `hospital status` and the metrics count a node's TLS connections by their key exchange. Before OpenSSL 3.5 none is hybrid.
//   node tls_counts_test.mjs BUILD
import assert from 'node:assert/strict';
import { until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { agreedGroup, hasHybridGroup, hybridGroup } from './key_exchange.mjs';

const net = new Devnet(forTest('tls-counts'));
const [metrics, gateway] = [44, 45].map((offset) => `127.0.0.1:${net.port + offset}`);
const [certificate, key] = [net.path('web.pem'), net.path('web.key')];

async function scraped() {
  const text = await (await fetch(`http://${metrics}/metrics`)).text();
  const series = text.matchAll(/^caduceus_tls_connections_total\{key_exchange="(\w+)"\} (\d+)$/gm);
  return Object.fromEntries([...series].map(([, exchange, count]) => [exchange, Number(count)]));
}

async function countsMembers() {
  const { hybrid, classical } = await scraped();
  const [used, unused] = hasHybridGroup ? [hybrid, classical] : [classical, hybrid];
  assert.ok(used >= 3, `${used} connections, and the node has three peers`);
  assert.equal(unused, 0);
}

async function countsEachClassicalClient() {
  const addresses = [net.network.hospitals.h1.records, ...Array(20).fill(gateway)];
  const before = await scraped();
  for (const address of addresses) assert.equal(await agreedGroup(address, 'X25519'), 'X25519');
  const least = before.classical + addresses.length;
  const after = await until('the metrics have the connections', scraped, { holds: (counts) => counts.classical >= least });
  if (!hasHybridGroup) return;
  assert.equal(await agreedGroup(gateway, `${hybridGroup}:X25519`), hybridGroup);
  assert.deepEqual([after.classical, (await scraped()).classical], [least, least]);
}

async function statusHasTheCounts() {
  const { classical } = await scraped();
  const status = await until('the status has the counts', () => net.of('h1', 'hospital', 'status'), {
    holds: (one) => one.tls_connections.classical >= classical,
  });
  assert.equal(status.tls_connections.hybrid > 0, hasHybridGroup);
  assert.doesNotMatch(status.warnings.join(), /quantum/);
  const { out } = await run(net.program, ['hospital', 'status', '--dir', net.path('h1'), ...net.words]);
  assert.match(out, /^\d+ of \d+ TLS connections since the node started had no post-quantum key exchange\.$/m);
}

await runAndReset(net, async () => {
  await run('openssl', [...'req -x509 -newkey ed25519 -nodes -subj /CN=h1 -days 60'.split(' '), '-out', certificate, '-keyout', key]);
  net.serveOptions.h1 = ['--metrics', metrics, '--gateway', gateway, '--gateway-certificate', certificate, '--gateway-key', key];
  await net.up();
  for (const step of [countsMembers, countsEachClassicalClient, statusHasTheCounts]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
  console.log(hasHybridGroup ? 'this OpenSSL has the hybrid group' : 'this OpenSSL lacks the hybrid group');
  await net.down();
});
