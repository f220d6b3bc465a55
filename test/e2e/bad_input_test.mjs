// Bad input at every command and port of a devnet: a clear error, and nothing lost.
// It is what somebody may type or send by mistake or to do harm: every command with every option wrong, every port with
// bytes of no use. The small size tries a sample of the command lines and of the damages.
//   node bad_input_test.mjs BUILD
import { createHash, randomBytes } from 'node:crypto';
import { cpSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest } from '../../tools/devnet/world.mjs';
import { attempt, badEnd, digest, healthy, note, prepare, tryCommands, tryPorts, wrong } from './bad_input.mjs';

const net = new Devnet(forTest('bad-input'));
const path = (...names) => net.path(...names);

const damages = (whole) => {
  const changed = Buffer.from(whole);
  if (changed.length) changed[changed.length >> 1] ^= 0x55;
  return [['cut off', whole.subarray(0, whole.length >> 1)], ['empty', Buffer.alloc(0)], ['changed', changed], ['random', randomBytes(4096)]];
};
// Without these no command goes on.
const essential = ['member.keystore', 'genesis'];

// Each small file of a copy of a folder cut off, emptied, changed: said by name, and the file stays as it is. `status`: of the folder as it is.
async function tryFiles(status, member, ...command) {
  let tried = 0;
  const well = await attempt(path('wrong', 'deep', 'here'), net.program, [...command, '--dir', path(member), ...net.words]);
  if (well.status !== status) note(`${command.join(' ')} ends with ${well.status}: ${well.err}`);
  for (const file of readdirSync(path(member)).filter((name) => statSync(path(member, name)).isFile())) {
    const whole = readFileSync(path(member, file));
    const all = damages(whole);
    for (const [how, bytes] of essential.includes(file) ? all : sized([all[tried % all.length]], all)) {
      const copy = path('wrong', `${member}-${tried++}`);
      cpSync(path(member), copy, { recursive: true });
      writeFileSync(join(copy, file), bytes);
      const end = await attempt(path('wrong', 'deep', 'here'), net.program, [...command, '--dir', copy, ...net.words]);
      const bad = badEnd(end);
      if (bad) note(`${command.join(' ')} with ${file} ${how}: ${bad}`);
      if (essential.includes(file) && end.status !== 1) note(`${command.join(' ')} takes ${file}, ${how}: status ${end.status}`);
      if (digest(join(copy, file)) !== createHash('sha256').update(bytes).digest('hex') && end.status !== 0) note(`${command.join(' ')} changed ${file}, which was ${how}`);
    }
  }
  console.log(`${command.join(' ')}: ${tried} damaged folders`);
}

// What a doctor shows the hospital that hires him.
async function tryMember() {
  for (const [how, bytes] of damages(readFileSync(path('dr-lee', 'member')))) {
    const member = path('wrong', `member ${how}`);
    writeFileSync(member, bytes);
    const end = await attempt(path('wrong'), net.program,
      ['hospital', 'hire', '--dir', path('h1'), '--doctor', member, '--device', '1', '--out', path('wrong', `licence ${how}`), ...net.words]);
    const bad = badEnd(end) ?? (end.status === 1 ? undefined : `status ${end.status}`);
    if (bad) note(`hospital hire with a member ${how}: ${bad}`);
  }
}

try {
  await net.up();
  const checkFiles = prepare(net);
  await tryCommands(net, /./, sized(13, 1));
  await tryFiles(0, 'pat-b', 'patient', 'records');
  await tryFiles(0, 'dr-lee', 'doctor', 'status');
  await tryMember();
  await healthy(net, 'after wrong commands');
  await tryPorts(net, { ...net.network.hospitals.h1, miner: net.network.miners.m1 });
  checkFiles();
  const audit = await net.attemptOf('h1', 'hospital', 'audit');
  if (audit.status !== 0) note(`hospital audit: ${audit.err}`);
  await net.down();
  await tryFiles(1, 'h4', 'hospital', 'status');
  await net.up();
  await healthy(net, 'after all');
} catch (error) {
  note(error.stack);
}
if (wrong.length) console.error(`FAILED: ${wrong.length} wrong`);
process.exitCode = wrong.length ? 1 : 0;
await net.reset();
