// The package, installed on a machine of its own: what is in it, whether it runs, what systemd says of its units, what is left when it goes.
//   node package_test.mjs BUILD
import { copyFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Machines, currentPackage, isolate } from './machines/machines.mjs';

const build = resolve(process.argv[2]);
const { file, version } = currentPackage(build);
const folder = isolate();

const net = new Machines(folder, ['host']);
copyFileSync(file, net.exchange('caduceus.deb'));
let failed = 0;
async function step(what, script, holds = () => true) {
  const { status, out, err } = await net.on('host', script);
  const good = status === 0 && holds(out, err);
  console.log(`${good ? 'ok' : 'FAILED'}: ${what}${good ? '' : `\n${out}${err}`}`);
  failed += good ? 0 : 1;
}
const deb = '/srv/exchange/caduceus.deb';

// A package that was built outside git names no commit.
const [, release, commit = 'unknown'] = /^(\d+\.\d+\.\d+)(?:\+\d{14}\.g([0-9a-f]{8,}))?$/.exec(version) ?? [];
await step('its version is that of the build', `dpkg-deb --field ${deb} Version`, (out) => release && out.trim() === version);
await step('it sorts above release 0.1.0', `dpkg --compare-versions "$(dpkg-deb --field ${deb} Version)" gt 0.1.0`);
await step('it depends on the libraries that it was linked with', `dpkg-deb --field ${deb} Depends`,
  (out) => ['libc6', 'libstdc++6', 'libssl3', 'librocksdb', 'libargon2', 'libfec', 'systemd'].every((one) => out.includes(one)));
await step('it depends on the package of each library that it asks for', `
  depends=$(dpkg-deb --field ${deb} Depends)
  dpkg-deb --fsys-tarfile ${deb} | tar -xO ./usr/bin/caduceus >/tmp/program
  objdump -p /tmp/program | awk '$1 == "NEEDED" { print $2 }' >/tmp/libraries
  while read -r library; do
    dpkg -S "*/$library" | cut -d: -f1 | sort -u >/tmp/owners
    grep -qwFf /tmp/owners <<<"$depends" || echo "missing: $library"
  done </tmp/libraries
  wc -l </tmp/libraries`, (out) => !out.includes('missing') && Number(out.trim()) > 5);
await step('it has the program, the units, the manual and the guide, and nothing of the laboratory', `dpkg-deb --contents ${deb}`, (out) =>
  ['usr/bin/caduceus\n', 'systemd/system/caduceus-hospital@.service', 'caduceus-backup@.timer', 'sysusers.d/caduceus.conf', 'man1/caduceus.1.gz',
    'man1/caduceus-patient.1.gz', 'man1/caduceus-doctor.1.gz', 'man1/caduceus-hospital.1.gz', 'bash-completion/completions/caduceus\n',
    'share/caduceus/hospital.conf', 'share/caduceus/monitoring/alerts.yml', 'share/caduceus/monitoring/dashboard.json',
    'doc/caduceus/docs/operate/install.md', 'doc/caduceus/copyright', 'doc/caduceus/changelog.gz'].every((one) => `${out}`.includes(one)) && !/lab|_test/.test(out));
await step('it has the notices of what is compiled into it', `dpkg-deb --fsys-tarfile ${deb} | tar -xO ./usr/share/doc/caduceus/copyright`, (out) =>
  ['blst', 'valijson', 'cli11', 'nlohmann-json', 'boost', 'tl-expected'].every((one) => out.includes(`Files: ${one}\n`)));
await step('it installs', `apt-get install -y ${deb} && id caduceus && stat -c '%U %a' /var/lib/caduceus`, (out) => out.includes('caduceus 700'));
await step('it runs, as its user, and names the release and the commit of the package', 'runuser -u caduceus -- caduceus --version',
  (out) => out.trim().replace('-dirty)', ')') === `caduceus ${release} (commit ${commit})`);
await step('it makes an authority', `echo secret words >/root/p && runuser -u caduceus -- caduceus pkg init --dir /var/lib/caduceus/pkg --passphrase-fd 3 3</root/p &&
  stat -c '%U %a' /var/lib/caduceus/pkg/master.keystore`, (out) => out.includes('caduceus 600'));
await step('each kind of service has a directory that no other can read', "stat -c '%U %a' /var/lib/caduceus-miner /var/lib/caduceus-pkg",
  (out) => out.trim() === 'caduceus-miner 700\ncaduceus-pkg 700');
await step("an earlier release's authority keeps its user and directory", `userdel caduceus-pkg && dpkg -i ${deb} &&
  systemd-analyze verify --man=no caduceus-pkg@pkg.service && cat /etc/systemd/system/caduceus-pkg@pkg.service.d/*`,
  (out) => out.includes('User=caduceus\n') && out.includes('StateDirectory=caduceus\n'));
await step('its manual is there', 'zcat /usr/share/man/man1/caduceus.1.gz', (out) => out.includes('patients decide'));
await step('it has caduceus-reader and its manual', 'caduceus-reader --version && test -s /usr/share/man/man1/caduceus-reader.1.gz');
await step('it suggests libfprint', `dpkg-deb --field ${deb} Suggests`, (out) => out.includes('libfprint-2-2'));
await step('it depends on neither libfprint nor GLib', `dpkg-deb --field ${deb} Depends`, (out) => !/libfprint|libglib/.test(out));
// As somebody does who has the package and nothing else.
copyFileSync(join(dirname(fileURLToPath(import.meta.url)), 'machines', 'try_it'), net.exchange('try_it'));
await step('an ordinary user tries all of it: the pages answer, and nothing is left', 'useradd --create-home ann && runuser -u ann -- bash /srv/exchange/try_it',
  (out) => /^(HTTP\/1\.1 200 OK\s+){5}nothing is left\s*$/.test(out));
for (const kind of ['hospital', 'miner', 'pkg', 'backup']) {
  const unit = `caduceus-${kind}@h1.service`;
  await step(`systemd takes ${unit}`, `systemd-analyze verify --man=no ${unit}`, (out, err) => out + err === '');
  await step(`systemd finds ${unit} well confined`, `systemd-analyze security --offline=yes --threshold=20 --no-pager caduceus-${kind}@.service`);
}
await step('systemd takes the timer', 'systemd-analyze verify --man=no caduceus-backup@h1.timer', (out, err) => out + err === '');
await step('keys and records stay when it goes', `apt-get purge -y caduceus && test ! -e /usr/bin/caduceus && test -e /var/lib/caduceus/pkg/master.keystore`);
process.exit(failed ? 1 : 0);
