// Gives each test network a block of ports that no other test uses.
import { createSocket } from 'node:dgram';
import { readFileSync } from 'node:fs';

// The blocks are below 32768: the system gives higher ports to outgoing connections, so a server that is killed might not get its own
// back. They are also below the fixed ports of the demo, and those of the benchmarks (from 20000). test/e2e/reserved_ports.h has the same
// blocks for C++ tests.
const firstPort = 10_000;
const blockSize = 50;
const blockCount = 140;

/** @returns {number[]} The local ports of all listening TCP sockets, such as those of servers that a killed test left behind. */
function listeningPorts() {
  const listening = '0A';
  return ['/proc/net/tcp', '/proc/net/tcp6'].flatMap((table) => {
    let rows;
    try {
      rows = readFileSync(table, 'utf8').trim().split('\n').slice(1);
    } catch {
      return []; // IPv6 is switched off.
    }
    const sockets = rows.map((row) => row.trim().split(/\s+/)).filter((fields) => fields[3] === listening);
    return sockets.map((fields) => Number.parseInt(fields[1].split(':')[1], 16));
  });
}

/**
 * Reserves a block by binding its first port for UDP, which no test uses. The kernel allows one owner per network namespace, and
 * releases the port however the process ends.
 * @param {number} port The block's first port.
 * @returns {boolean} Whether this process now owns the block.
 */
function reserve(port) {
  // A lookup that answers at once makes bind() synchronous.
  const lock = createSocket({ type: 'udp4', lookup: (address, family, done) => done(null, address, family) }).unref();
  let isBound = false;
  lock.on('error', () => lock.close());
  lock.bind({ address: '127.0.0.1', port, exclusive: true }, () => {
    isBound = true;
  });
  return isBound;
}

/** @returns {number} The first of 50 free ports, reserved until this process ends. Each call reserves another block. */
export function portsOfMyOwn() {
  const taken = listeningPorts();
  for (let i = 0; i < blockCount; ++i) {
    const port = firstPort + ((process.pid + i) % blockCount) * blockSize;
    if (!taken.some((one) => one >= port && one < port + blockSize) && reserve(port)) return port;
  }
  throw new Error(`all ports from ${firstPort} to ${firstPort + blockCount * blockSize - 1} are taken`);
}
