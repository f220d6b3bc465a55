// Makes the build's cached test network, unless it has a young one. ctest runs this before the stories, so that none of them waits for it.
//   node prepare.mjs BUILD
import { rmSync } from 'node:fs';
import { Devnet, forTest } from './world.mjs';

// A network of this age stays usable for longer than a run of all tests takes.
const maxAgeMs = 3_600_000;

const net = new Devnet(forTest('prepare'));
try {
  await net.copyFromCache(maxAgeMs);
} finally {
  rmSync(net.dir, { recursive: true, force: true });
}
