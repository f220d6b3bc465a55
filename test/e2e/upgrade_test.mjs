// The hospitals of a network that an earlier release made are upgraded one after the other while SUP runs, as docs/operations.md says it: at each step
// hospitals of both programs revoke and reinstate a doctor together. Then each rotates its key.
//   node upgrade_test.mjs BUILD RELEASE     RELEASE: a folder of test/compat
import { mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, doctors, hospitals } from '../../tools/devnet/world.mjs';
import { until } from './newcomers.mjs';

const [build, release] = process.argv.slice(2).map((path) => resolve(path));
const dir = mkdtempSync(join(tmpdir(), 'upgrade-'));
// The folders of the archive name these ports.
const port = 18_300;

async function must(program, args) {
  const outcome = await run(program, args);
  if (outcome.status !== 0) throw new Error(`${program} ${args.join(' ')}: ${outcome.err}`);
  return outcome;
}

async function main() {
  const { out: architecture } = await must('dpkg', ['--print-architecture']);
  if (architecture.trim() !== 'amd64') {
    console.log('skipped: the released program is for amd64');
    process.exit(77);
  }
  mkdirSync(join(dir, 'program'));
  await must('dpkg', ['-x', join(release, 'caduceus_0.1.0_amd64.deb'), join(dir, 'program')]);
  await must('tar', ['-C', dir, '--use-compress-program=unzstd', '-xf', join(release, 'net.tar.zst')]);
  const before = new Devnet({ dir: join(dir, 'net'), build: join(dir, 'program', 'usr', 'bin'), port });
  const after = new Devnet({ dir: join(dir, 'net'), build, port });
  try {
    await before.up();
    const status = (name) => after.of(name, 'hospital', 'status');
    const nodes = hospitals.flatMap((name) => ['--node', `${name}=${after.network.hospitals[name].sup}`]);
    const doctorOf = (hospital) => Object.entries(doctors).find(([, at]) => at === hospital)[0];
    const slowest = [];
    // Each is an answer that SUP's quorum committed.
    const commit = async (hospital) => {
      const licence = ['--licence', after.path(`${doctorOf(hospital)}.licence`), ...nodes];
      for (const what of ['revoke', 'reinstate']) {
        const began = Date.now();
        await after.of(hospital, 'hospital', what, ...licence);
        slowest.push(Date.now() - began);
      }
    };
    for (const name of hospitals) {
      await after.daemon(name).stop();
      await commit(hospitals.find((other) => other !== name));
      await after.start(name);
      const { sup } = await status(hospitals.find((other) => other !== name));
      const limit = Date.now() + 60_000;
      for (let now = await status(name); now.sup < sup || now.votes_again !== 0; now = await status(name)) {
        if (Date.now() > limit) throw new Error(`${name} is not in step a minute after its upgrade: ${JSON.stringify(now)}, the others are at ${sup}`);
        await sleep(200);
      }
      await commit(name);
      await commit(hospitals.at(-1));
      if (name !== hospitals[0]) continue;
      // An older hospital could not follow.
      await until('a change of members is refused', async () => /older-release|release 0.1.0/.test((await after.attemptOf(name, 'hospital', 'expel', '--hospital', 'h4')).err));
    }
    // The network is epoch 0 as it is. When all have rotated their keys, it has keys for lists.
    for (const name of hospitals) await after.of(name, 'hospital', 'rotate');
    const { epoch } = await after.of('h2', 'hospital', 'members');
    if (epoch !== hospitals.length) throw new Error(`after all rotations the epoch is ${epoch}`);
    // Whoever has a quorum now has it by the new program alone.
    await after.daemon('h1').stop();
    await commit('h2');
    await after.down();
    for (const name of hospitals) {
      const said = after.daemon(name).errors.split('\n').filter((line) => line.includes('banned'));
      if (said.length) throw new Error(`${name}: hospitals of two releases banned each other: ${said[0]}`);
      // The demo that made the archive changed a block of h4's, to see it refused.
      if (name !== 'h4') await after.call('chain', 'verify', '--dir', after.path(name));
    }
    console.log(JSON.stringify({ upgraded: hospitals.length, commits: slowest.length, slowest_ms: Math.max(...slowest) }));
  } finally {
    await after.reset();
  }
}

main().catch((error) => {
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
});
