// People who share records on a devnet, one after the other, for as long as they are let; and a checker: what was acknowledged can be read, no use of
// a grant is counted twice or forgotten, no slot is used twice, and nothing is refused but for a reason that kills explain.
import { readFileSync, readdirSync, readlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { hospitals, patients } from '../../tools/devnet/world.mjs';
import { bug, run } from '../../tools/devnet/process.mjs';

const bundle = join(dirname(fileURLToPath(import.meta.url)), '../../tools/node_modules/cql-exec-fhir/test/fixtures/r4/Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json');

// Why people are refused when nobody does anything wrong: by a grant that is over, or a hospital that has just started.
const expected = new Set(['grant_used_up', 'grant_revoked', 'hospital_busy', 'sup_behind', 'upload_unknown', 'backing_unknown', 'emergency_not_committed',
  'emergency_limit']);  // openings whose command was killed count, too
// With an underscore at least: titles of records have words in parentheses, too.
const reasons = (text) => [...text.matchAll(/\(([a-z]+(?:_[a-z]+)+)\)/g)].map(([, reason]) => reason);

const mostAtOnce = 256;  // records of a grant
// For which a doctor's request that got no answer is sent again as it was (docs/protocol.md §6), less what a command takes.
const requestWindow = 120_000 - 20_000;

// Memory that is no file's, MiB; open descriptors, the stores' tables apart: those come with what is stored, and go when they are merged.
export function footprint(pid) {
  const anonymous = /^RssAnon:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1];
  const open = readdirSync(`/proc/${pid}/fd`).map((one) => {
    try { return readlinkSync(`/proc/${pid}/fd/${one}`); } catch { return ''; /* closed meanwhile */ }
  });
  const tables = open.filter((path) => path.includes('.sst')).length;
  return { mib: Number(anonymous) / 1024, descriptors: open.length - tables, tables };
}

export class Load {
  // What somebody was told is done.
  written = [];  // { patient, htxm }
  grants = [];   // { grant, patient, doctor, uses, reads, unsure, asked, isUsedUp, isRevoked, isToBeRevoked }
  opened = [];   // { patient, htxu }
  wrong = [];    // what must not be, in words
  failures = 0;
  readBack = 0;  // records, by the checker
  isEnding = false;
  turns = new Map();

  // Who ends the program in the middle leaves no process of the devnet.
  // `pause`: the ms that everybody rests before a command, until the load ends. Without it the load takes all the processor time that it gets.
  constructor(net, { pause = 0 } = {}) {
    this.net = net;
    this.pause = pause;
    const stop = () => net.down().finally(() => process.exit(130));
    process.on('SIGINT', stop).on('SIGTERM', stop);
  }
  note(what) {
    this.wrong.push(what);
    console.error(`WRONG: ${what}`);
  }
  get reads() { return this.grants.reduce((sum, { reads }) => sum + reads, 0); }
  get hasDoneEverything() { return this.written.length > 0 && this.reads > 0 && this.opened.length > 0; }
  get done() { return `${this.written.length} records written, ${this.grants.length} grants, ${this.reads} reads, ${this.opened.length} emergencies`; }

  begin() {
    this.underWay = [this.write('dr-lee', 'pat-a'), this.write('dr-garcia', 'pat-b'), this.share('dr-okafor', 'pat-a', 'h1'), this.share('dr-chen', 'pat-b', 'h3'),
      this.emergencies('dr-okafor', 'pat-b')];
    this.underWay.forEach((one) => one.catch((error) => this.note(error.stack)));
  }
  async end() {
    this.isEnding = true;
    await Promise.allSettled(this.underWay);
    if (!this.written.length || !this.reads) this.note('nothing was shared: the load did nothing');
    if (!this.opened.length) this.note('no emergency was opened: the load did nothing of that');
    this.checkServers();
  }

  // One command at a time in a folder: people do not race with themselves.
  inTurn(member, work) {
    const mine = (this.turns.get(member) ?? Promise.resolve()).then(work);
    this.turns.set(member, mine.catch(() => {}));
    return mine;
  }
  async attempt(member, ...args) {
    if (this.pause && !this.isEnding) await sleep(this.pause);
    const end = await this.inTurn(member, () => this.net.attemptOf(member, ...args));
    const what = `${member}: ${args.slice(0, 2).join(' ')}`;
    if (end.signal && !end.isKilled) this.note(`${what} was ended by ${end.signal}, and nobody killed it`);
    const isWrong = bug.test(end.err) || reasons(end.err).some((reason) => !expected.has(reason));
    if (isWrong) this.note(`${what} said ${end.err}`);
    return end;
  }
  // Who killed one has started it again.
  checkServers() {
    for (const name of this.net.servers) if (!this.net.daemon(name).pid) this.note(`${name} is gone, and nobody killed it`);
    this.checkErrors();
  }
  // A bundle is refused when one of its slots was used before: its epoch lasts longer than any load.
  checkErrors() {
    for (const name of this.net.servers) {
      const said = this.net.daemon(name).errors.split('\n').find((line) => bug.test(line) || line.startsWith('MED refuses a bundle'));
      if (said) this.note(`${name} said ${said}`);
    }
  }
  // Its JSON; undefined when it was killed or met a server that was.
  async did(member, ...args) {
    const end = await this.attempt(member, ...args);
    if (end.status === 0) return end.json;
    ++this.failures;
    if (process.env.VERBOSE) console.error(`${member}: ${args.slice(0, 2).join(' ')}: ${end.signal ?? end.err.split('\n')[0]}`);
    return undefined;
  }
  // Again until it works: what is not sure to have happened may be said again.
  until(what, work) {
    return until(what, work).catch((error) => this.note(error.stack));
  }

  // A doctor writes one record after the other.
  async write(doctor, patient) {
    for (let number = 0; !this.isEnding; number = (number + 1) % 23) {
      const done = await this.did(doctor, 'doctor', 'write', '--patient', this.net.path(patient, 'card'), '--emr', this.net.path('emr'), '--only', String(number), '--again');
      if (done) this.written.push(...done.records.map(({ htxm }) => ({ patient, htxm })));
      await this.did(patient, 'patient', 'sync');
      await sleep(500);
    }
  }

  // A doctor asks, the patient grants two uses, the doctor reads until nothing is left, or the patient takes it back.
  async share(doctor, patient, hospital) {
    while (!this.isEnding) {
      const asked = await this.did(doctor, 'doctor', 'ask', '--patient', this.net.path(patient, 'card'), '--hospital', hospital, '--purpose', 'treatment', '--words', 'please', '--uses', '2');
      if (!asked) continue;
      const place = await this.firstPlace(patient, hospital);
      if (!place) continue;
      const granted = await this.grantOf(patient, doctor, asked.question, place);
      if (!granted) continue;
      const entry = { grant: granted.grant, patient, doctor, uses: 2, reads: 0, unsure: 0, isUsedUp: false, isRevoked: false, isToBeRevoked: false };
      this.grants.push(entry);
      const has = await this.until(`${doctor} gets ${entry.grant}`, async () => {
        await this.did(doctor, 'doctor', 'sync');
        const mine = await this.did(doctor, 'doctor', 'grants');
        return mine?.grants.some((one) => one.grant === entry.grant) || this.isEnding;
      });
      if (!has || this.isEnding) continue;
      if (this.grants.filter((one) => one.doctor === doctor).length % 4 === 2) {
        entry.isToBeRevoked = true;
        if (await this.did(patient, 'patient', 'revoke', '--grant', entry.grant)) entry.isRevoked = true;
      }
      while (!this.isEnding && !entry.isUsedUp) {
        const end = await this.fetch(entry);
        if (/grant_revoked/.test(end.err)) break;
      }
    }
  }
  async firstPlace(patient, hospital) {
    await this.did(patient, 'patient', 'sync');
    const mine = await this.did(patient, 'patient', 'records');
    return mine?.records.find((one) => one.hospital.includes(hospital))?.place;
  }
  // The question comes by mail; a grant whose command was killed may be made or not, and another is asked for.
  async grantOf(patient, doctor, question, place) {
    for (let i = 0; i < 8 && !this.isEnding; ++i) {
      // Their first meeting takes a letter each way.
      for (const [member, role] of [[patient, 'patient'], [doctor, 'doctor'], [patient, 'patient']]) await this.did(member, role, 'sync');
      const waiting = await this.did(patient, 'patient', 'requests');
      if (!waiting?.requests.some((one) => one.question === question)) continue;
      const granted = await this.did(patient, 'patient', 'grant', '--question', question, '--records', place, '--hours', '24', '--uses', '2');
      if (granted) return granted;
    }
    return undefined;
  }
  // `unsure`: requests that may have been a use although nobody read their answer. One that got no answer goes out again as it was; what a killed
  // command did nobody knows.
  async fetch(entry) {
    const began = Date.now();
    const isRepeated = began - entry.asked < requestWindow;
    const end = await this.attempt(entry.doctor, 'doctor', 'fetch', '--grant', entry.grant, '--out', this.net.path(`out-${entry.doctor}`), '--new');
    if (end.status === 0) {
      ++entry.reads;
      if (isRepeated) --entry.unsure;
      entry.asked = undefined;
      if (entry.isRevoked) this.note(`${entry.grant} was read after the revocation was acknowledged`);
      return end;
    }
    ++this.failures;
    const isRefused = / refused: /.test(end.err) && !/hospital_busy|sup_behind/.test(end.err);  // by those it is kept, and sent again
    if (!isRefused && !isRepeated) ++entry.unsure;
    if (isRefused || end.isKilled) entry.asked = undefined;
    else if (!isRepeated) entry.asked = began;
    if (/grant_used_up/.test(end.err)) entry.isUsedUp = true;
    // Its command may have been killed after the hospital had heard of it.
    if (/grant_revoked/.test(end.err)) entry.isRevoked = true;
    if (entry.isRevoked && !entry.isToBeRevoked) this.note(`${entry.grant} was revoked by nobody`);
    return end;
  }

  opening(patient) {
    return ['doctor', 'emergency', 'open', '--patient', this.net.path(patient, 'card'), '--scan', this.net.path('scan'), '--reason', '1', ...this.net.withPin];
  }
  async emergencies(doctor, patient) {
    for (let i = 0; (i < 6 || !this.opened.length) && !this.isEnding; ++i) {
      const done = await this.did(doctor, ...this.opening(patient));
      if (done) this.opened.push({ patient, htxu: done.htxu });
      await sleep(3000);
    }
  }

  async prepare() {
    await this.net.up();
    await this.net.call('emr', 'import', bundle, '--out', this.net.path('emr'));
    const homes = { 'pat-a': ['h1', 'h2'], 'pat-b': ['h3', 'h2'] };
    for (const [patient, visited] of Object.entries(homes)) {
      for (const hospital of visited) await this.net.of(patient, 'patient', 'visit', '--hospital', hospital);
    }
    const scan = await run(this.net.lab, ['scan', '--new', '--out', this.net.path('scan')]);
    if (scan.status !== 0) throw new Error(scan.err);
    await this.net.of('pat-b', 'patient', 'biometrics', 'enrol', '--scan', this.net.path('scan'), '--holder', 'h2', '--holder', 'h3');
    for (const [doctor, patient] of [['dr-lee', 'pat-a'], ['dr-garcia', 'pat-b'], ['dr-chen', 'pat-a']]) {
      await this.net.of(doctor, 'doctor', 'write', '--patient', this.net.path(patient, 'card'), '--emr', this.net.path('emr'), '--only', '0,1');
    }
    await this.until('the keyslot on MED', async () => (await this.net.attemptOf('dr-okafor', ...this.opening('pat-b'))).status === 0);
  }

  // Everybody is up again and has time to deliver: then what was acknowledged is there.
  async check() {
    for (const patient of patients) {
      const missing = new Set(this.written.filter((one) => one.patient === patient).map(({ htxm }) => htxm));
      await this.until(`${patient} has ${missing.size} records, all anchored`, async () => {
        await this.did(patient, 'patient', 'sync');
        const mine = await this.did(patient, 'patient', 'records', '--verify');
        for (const one of mine?.records ?? []) if (one.state === 'anchored') missing.delete(one.htxm);
        return missing.size === 0;
      });
      for (const htxm of missing) this.note(`record ${htxm} of ${patient} was acknowledged and is not anchored`);
    }
    // Who has uses left reads on, until nothing is left: a use that was forgotten would be one more.
    for (const entry of this.grants.filter(({ isRevoked, isUsedUp }) => !isRevoked && !isUsedUp)) {
      await this.until(`${entry.grant} is over`, async () => {
        await this.did(entry.doctor, 'doctor', 'sync');
        await this.fetch(entry);
        return entry.isUsedUp || entry.isRevoked;
      });
    }
    // What was taken back stays so, whoever was killed since.
    for (const entry of this.grants.filter(({ isRevoked }) => isRevoked)) {
      const { err } = await this.fetch(entry);
      if (!/grant_revoked/.test(err)) this.note(`${entry.grant} was revoked, and its doctor hears: ${err}`);
    }
    for (const patient of patients) await this.checkRecords(patient);
    for (const patient of patients) await this.checkPatient(patient);
    for (const name of hospitals) {
      const audit = await this.attempt(name, 'hospital', 'audit');
      if (audit.status !== 0 || !audit.json.ok) this.note(`audit of ${name}: ${audit.err || audit.out}`);
    }
    this.checkServers();
    await this.net.down().catch((error) => this.note(error.message));
    for (const name of hospitals) {
      const verified = await this.attempt(name, 'chain', 'verify');
      if (verified.status !== 0) this.note(`chain verify of ${name}: ${verified.err}`);
    }
  }
  // A wallet's list is hospitals' word. So she grants all that is anchored, and a doctor opens each and holds it against MED.
  async checkRecords(patient) {
    const { records } = await this.net.of(patient, 'patient', 'records');
    const read = new Set();
    for (const hospital of hospitals) {
      const places = records.filter((one) => one.hospital.includes(hospital) && one.state === 'anchored').map(({ place }) => place);
      for (let first = 0; first < places.length; first += mostAtOnce) {
        const some = places.slice(first, first + mostAtOnce);
        const grant = await share(this.net, { patient, hospital, records: some, uses: 1 });
        for (const { htxm } of verified(await fetch(this.net, grant), some.length)) read.add(htxm);
      }
    }
    for (const { htxm } of this.written.filter((one) => one.patient === patient && !read.has(one.htxm))) {
      this.note(`record ${htxm} of ${patient} was acknowledged, and no hospital gives it`);
    }
    this.readBack += read.size;
  }
  async checkPatient(patient) {
    await this.did(patient, 'patient', 'sync');
    const { accesses, complete } = await this.net.of(patient, 'patient', 'accesses');
    if (!complete) this.note(`${patient}: not every log could be read`);
    for (const access of accesses) if (access.concern) this.note(`${patient}: ${JSON.stringify(access)}`);
    const shown = (await this.net.of(patient, 'patient', 'grants')).grants;
    for (const { grant, uses, reads, unsure, isRevoked, isUsedUp } of this.grants.filter((one) => one.patient === patient)) {
      const logged = accesses.filter((access) => access.grant === grant).length;
      const counted = shown.find((one) => one.grant === grant)?.used;
      if (logged > uses) this.note(`${grant}: ${logged} accesses by a grant of ${uses}`);
      if (logged > reads + unsure) this.note(`${grant}: ${logged} accesses are logged of ${reads} reads and ${unsure} that may have been one`);
      if (reads > logged) this.note(`${grant}: read ${reads} times, logged ${logged}`);
      if (!isRevoked && isUsedUp && logged !== uses) this.note(`${grant}: used up, but ${logged} of ${uses} are logged`);
      if (counted !== logged) this.note(`${grant}: the wallet counts ${counted}, the log has ${logged}`);
    }
    for (const { htxu } of this.opened.filter((one) => one.patient === patient)) {
      const found = accesses.find((access) => access.htxu === htxu);
      if (!found?.on_sup || !found?.in_log) this.note(`emergency ${htxu}: ${JSON.stringify(found)}`);
    }
  }
}
