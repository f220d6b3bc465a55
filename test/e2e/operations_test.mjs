// What the manual tells to do, done: the blocks in it that say where, in their order, on machines that are namespaces, one address each, with
// the package installed on each.
//   node operations_test.mjs BUILD
import { copyFileSync, existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../tools/devnet/patience.mjs';
import { assertQuoted, blocksOf } from './machines/guide.mjs';
import { Machines, currentPackage, isolate } from './machines/machines.mjs';

const build = resolve(process.argv[2]);
const docs = join(dirname(fileURLToPath(import.meta.url)), '../../docs/operate');
// Blocks with the same `after` run in this order.
const pages = ['../reference/operations', '../../test/e2e/machines/joint_founding', 'backup', 'restore', 'upgrading', 'members', 'monitoring'];
const names = ['pkg', 'h1', 'h2', 'h3', 'h4', 'm1', 'doctor', 'patient', 'h5'];
const hospitals = names.slice(1, 5);

const { file, version } = currentPackage(build);
const folder = isolate();

const net = new Machines(folder, names);
copyFileSync(file, net.exchange(basename(file)));
const blocks = pages.flatMap((page) => blocksOf(readFileSync(join(docs, `${page}.md`), 'utf8'))).filter((block) => !block.pilot);

function expect(condition, what) {
  if (!condition) throw new Error(what);
}
// What operators last read to each other from their screens.
const telephone = {};
async function on(name, script, status = 0) {
  const known = existsSync(net.root(name, 'root/caduceus.sh')) ? '. /root/caduceus.sh\n' : '';
  const done = await net.on(name, known + script, { NAME: name, ACCOUNT: { pkg: 'caduceus-pkg', m1: 'caduceus-miner' }[name] ?? '', DEVNET: '1', ...telephone });
  if (done.status !== status) throw new Error(`on ${name}:\n${script}\n→ ${done.out.slice(-1500)}${done.err.slice(-3000)}`);
  return done;
}
// The manual quotes what a block prints on the last of its machines.
async function follow(after, { isQuoted = true } = {}) {
  const chosen = blocks.filter((block) => block.after === after);
  expect(chosen.length > 0, `the guide has no block "${after}"`);
  for (const block of chosen) {
    for (const name of block.on) {
      console.log(`${name}: ${block.script.split('\n').find((line) => !line.startsWith('. '))}`);
      const { out, err } = await on(name, block.script, block.status);
      if (isQuoted && name === block.on.at(-1)) assertQuoted(block, out + err);
      telephone.FINGERPRINT = /--fingerprint "(.*)"/.exec(out)?.[1] ?? telephone.FINGERPRINT;
      telephone.NETWORK = /^network: +(\w+)/m.exec(out)?.[1] ?? telephone.NETWORK;
    }
  }
}
const status = async (name) => (await on(name, 'as hospital status --dir $DIR --json')).json;
const readJson = (name, path) => JSON.parse(readFileSync(net.root(name, path), 'utf8'));

// Replaces the package in /srv/exchange by the same files under a higher version, so that apt has an upgrade to install. Returns that version.
async function publishLaterPackage() {
  const later = `${version}.1`;
  await on('pkg', `dpkg-deb --raw-extract /srv/exchange/${basename(file)} /root/later
    sed -i 's/^Version: .*/Version: ${later}/' /root/later/DEBIAN/control
    rm /srv/exchange/${basename(file)}
    dpkg-deb -Znone --build /root/later /srv/exchange
    rm -r /root/later`);
  return later;
}

async function main() {
  const began = Date.now();
  await follow('');
  const fetched = readJson('doctor', 'root/fetched.json').records;
  expect(fetched.length === 1 && fetched[0].verified && fetched[0].state === 'anchored', JSON.stringify(fetched));
  expect((await on('h1', 'as hospital log --dir $DIR --json')).json.entries.length === 1, 'the log has not the one access');
  const listeners = (await net.on('h1', "ss -Htnl | awk '{print $4}'")).out.trim().split('\n').sort();
  expect(listeners.join() === '*:7001,*:7002,*:7003,127.0.0.1:7009', `h1 listens on ${listeners}`);

  // The machine of h2 burns; its backup, which another user has on the next one, and the paper with the passphrase do not.
  const before = await status('h2');
  const paper = readFileSync(net.root('h2', 'etc/caduceus/h2.passphrase'), 'utf8');
  await net.on('h2', `kill -9 "$(cat /run/units/caduceus-hospital@h2.service.pid)"; sleep 0.5; apt-get purge -y caduceus
    rm -r /var/lib/caduceus /etc/caduceus /root/caduceus.sh /run/units; chown -R 4242 /srv/caduceus-backup/h2
    install -d -m 0700 /etc/caduceus; umask 077; echo '${paper.trim()}' >/etc/caduceus/h2.passphrase`);
  await on('h2', blocks[0].script);
  await on('h2', 'cp /usr/share/caduceus/hospital.conf /etc/caduceus/h2.conf');
  await follow('lost', { isQuoted: false }); // h2 has no journal here; guides_test.mjs compares the output.
  const waiting = await status('h2');
  expect(waiting.votes_again > 0 && waiting.publishes_again > 0 && waiting.patients === before.patients, JSON.stringify(waiting));
  await eventually('h2 is back', async () => {
    const now = await status('h2');
    return now.votes_again === 0 && now.publishes_again === 0 && now.sup >= before.sup && !now.another_votes;
  });
  await on('h2', 'systemctl start caduceus-backup@h2.service; cd /srv/caduceus-backup/h2; sha256sum --check --quiet --strict manifest');

  await follow('chains');
  await eventually('the miner has the chain, and h3 votes again', async () => {
    const miner = (await on('m1', 'as miner status --dir $DIR --json')).json;
    const now = await status('h3');
    return miner.height >= now.med_final && now.votes_again === 0;
  });
  const inStep = () => eventually('all hospitals are in step', async () => {
    const all = await Promise.all(hospitals.map(status));
    const heights = all.map((one) => one.sup);
    return Math.max(...heights) - Math.min(...heights) <= 5 && all.every((one) => one.votes_again === 0 && Date.now() - one.sup_time < 30_000);
  });
  const later = await publishLaterPackage();
  await follow('upgrade');
  await inStep();
  for (const name of hospitals) {
    const { out: installed } = await on(name, 'dpkg-query --show caduceus | cut -f2');
    expect(installed.trim() === later, `${name} has package ${installed.trim()} after the upgrade to ${later}`);
  }
  await follow('versions');
  const program = (await on('h1', 'caduceus --version --json')).json;
  await eventually('h1 knows the version of every member', async () => {
    const { versions } = (await on('h1', 'as hospital members --dir $DIR --json')).json;
    return hospitals.every((name) => versions[name] === `${program.version}+${program.commit}`);
  });
  const ending = await status('h1');
  expect(ending.next_licence === 'doctor:dr-lee.h1#1' && ending.next_licence_expires > Date.now(), JSON.stringify(ending));
  await follow('later');
  expect(!(await status('h1')).next_licence, 'the status asks to renew the licence of a dismissed doctor');
  expect((await on('doctor', 'as doctor status --dir $DIR --json')).json.revoked, 'the doctor who went is not revoked');
  await follow('moved');
  await inStep();
  await follow('watch');
  await follow('rules');

  const typed = blocks.filter((one) => one.after === 'joins' && one.on.includes('h5')).flatMap((one) => one.script.trim().split(/(?<!\\)\n/));
  expect(typed.length <= 5, `a new hospital needs ${typed.length} commands`);
  await follow('joins');
  await eventually('h5 is a member', async () => (await on('h1', 'as hospital members --dir $DIR --json')).json.members.includes('h5'));
  await on('h5', blocks[0].script);
  await eventually('h5 votes', async () => (await on('h5', 'as hospital members --dir $DIR --json')).json.votes);
  for (const change of ['rotates', 'closes']) await follow(change);
  await eventually('the patient has her record at h5', async () => {
    const { records } = (await on('patient', 'as patient sync --dir $DIR; as patient records --dir $DIR --verify --json')).json;
    return records.some((one) => one.hospital === 'h5' && one.state === 'anchored');
  });
  await follow('expelled');
  const { epoch, members } = (await on('h5', 'as hospital members --dir $DIR --json')).json;
  expect(epoch === 4 && members.join() === 'h2,h3,h5', `epoch ${epoch} has ${members}`);
  await eventually('the three hold the master secrets', async () => {
    const { holders, current } = (await on('h5', 'as hospital shares --dir $DIR --json')).json;
    return current && holders.join() === 'h2,h3,h5';
  });
  console.log(`all of it, on ${names.length} machines, in ${Math.round((Date.now() - began) / 1000)} s`);
}

try {
  await main();
} catch (error) {
  console.error(`FAILED: ${error.stack}`);
  for (const name of names) {
    for (const log of readdirSync(net.root(name, 'var/log')).filter((one) => one.includes('caduceus-'))) {
      console.error(`${name} ${log}: ${readFileSync(net.root(name, 'var/log', log), 'utf8').trim().split('\n').slice(-3).join(' | ')}`);
    }
  }
  process.exitCode = 1;
}
process.exit();
