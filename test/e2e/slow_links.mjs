// Puts a delay between a devnet's members and its hospitals, on loopback.
import { writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** Passes connections on to an address, with `link.delay` ms for each round trip. Returns its own address. */
export async function delayed(address, link) {
  const server = createServer((near) => {
    const far = connect(Number(address.split(':')[1]), '127.0.0.1');
    const connected = Date.now() + link.delay;
    for (const [from, to] of [
      [near, far],
      [far, near],
    ]) {
      let queue = Promise.resolve();
      const later = (work) => {
        const at = Math.max(Date.now(), connected) + link.delay / 2;
        queue = queue.then(() => sleep(Math.max(0, at - Date.now()))).then(work);
      };
      from.setNoDelay(true);
      from.on('data', (data) => later(() => to.write(data)));
      from.on('error', () => from.destroy());
      from.on('close', () => later(() => to.end()));
    }
  }).unref();
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  return `127.0.0.1:${server.address().port}`;
}

/** Returns the options of `init` for a network in which the hospitals have other addresses. */
export async function networkWith(net, name, addressOf) {
  const { network } = net;
  for (const [hospital, ports] of Object.entries(network.hospitals)) {
    for (const port of Object.keys(ports)) ports[port] = await addressOf(hospital, ports[port]);
  }
  writeFileSync(net.path(name), JSON.stringify(network));
  return ['--genesis', net.path('genesis'), '--network', net.path(name)];
}
