// What patients, doctors and a hospital's clerk rely on, done as they do it: what can be had is given, a record stands once and in the right
// chart, lists tell the truth, nothing is lost with a computer.
//   node user_test.mjs BUILD
import { copyFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('user'));
const card = net.path('pat-a', 'card');
const about = (value) => JSON.stringify(value).slice(0, 800);

const failed = [];
async function part(title, work) {
  const began = Date.now();
  try {
    await work();
    console.log(`ok      ${title} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
  } catch (error) {
    failed.push(title);
    console.log(`FAILED  ${title}: ${error.message}`);
  }
}
// As people see it: no --json.
const shown = (member, ...args) => run(net.program, [...args, '--dir', net.path(member), ...net.words]);
async function text(name, content, ...more) {
  const file = net.path(name);
  writeFileSync(file, content);
  const out = `${file}.emr`;
  rmSync(out, { recursive: true, force: true });
  await net.call('emr', 'import', file, '--out', out, ...more);
  return out;
}
function bundle(name, family, resources) {
  const patient = { resourceType: 'Patient', id: 'p', name: [{ family, given: ['Ann'] }] };
  const entry = [patient, ...resources].map((resource, i) => ({ fullUrl: `urn:uuid:00000000-0000-4000-8000-00000000000${i}`, resource }));
  writeFileSync(net.path(name), JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry }));
  return net.path(name);
}
const write = (doctor, emr, ...more) => net.attemptOf(doctor, 'doctor', 'write', '--patient', card, '--emr', emr, ...more);
const records = async () => (await net.of('pat-a', 'patient', 'records', '--verify')).records;
const anchored = (count) => until(`${count} records are anchored`, async () => {
  const all = await records();
  return all.length >= count && all.every(({ state }) => state === 'anchored') && all;
});
const hospital = { stop: (name) => net.daemon(name).stop(), start: (name) => net.start(name) };

async function main() {
  await net.up();
  for (const name of ['h1', 'h2']) await net.of('pat-a', 'patient', 'visit', '--hospital', name);
  const scan = net.path('scan');
  expect((await run(net.lab, ['scan', '--new', '--out', scan])).status === 0, 'no scan');

  await part('a delivery that failed goes with the next sync, and is not written twice', async () => {
    const emr = await text('first note.txt', 'first note');
    await hospital.stop('h1');
    const down = await write('dr-lee', emr);
    expect(down.status === 1 && /sync/.test(down.err), down.err);
    await hospital.start('h1');
    await net.of('dr-lee', 'doctor', 'sync');
    expect((await net.of('dr-lee', 'doctor', 'status')).deliveries === 0, 'it still waits');
    const again = await write('dr-lee', emr);
    expect(again.status === 0, again.err);
    expect((await records()).length === 1, 'the patient has it twice');
    const asked = await write('dr-lee', emr, '--again');
    expect(asked.status === 0 && (await until('the copy', async () => (await records()).length === 2)), asked.err);
  });

  await part('of a doctor who was dismissed, what he signed or asks waits, and his earlier request says so', async () => {
    const asking = (purpose) => ['doctor', 'ask', '--patient', card, '--hospital', 'h1', '--purpose', purpose];
    const request = async (id) => {
      await net.attemptOf('dr-lee', 'doctor', 'sync');
      return (await net.of('pat-a', 'patient', 'requests')).requests.find((one) => one.question === id);
    };
    const { question } = await net.of('dr-lee', ...asking('treatment'));
    await until('the request', () => request(question));
    await net.of('h1', 'hospital', 'revoke', '--doctor', 'dr-lee.h1');
    const refused = await write('dr-lee', await text('last day.txt', 'written on the last day'));
    expect(refused.status === 1 && /ask a colleague to record it/.test(refused.err), refused.err);
    const typed = await net.attemptOf('dr-lee', 'doctor', 'allergy', '--patient', card, '--substance', 'Kiwi');
    expect(typed.status === 1 && !typed.json.records[0].before && !/do not write it again/.test(typed.err), about(typed));
    await until('the mark', async () => (await request(question))?.dismissed);
    const late = await net.attemptOf('dr-lee', ...asking('a second opinion'));
    expect(late.json?.question && !(await request(late.json.question)), `a dismissed doctor's request: ${about(late)}`);
    expect(/no longer works at h1/.test((await shown('pat-a', 'patient', 'requests')).out), 'she sees no difference');
    const [{ place }] = await records();
    const granted = await net.attemptOf('pat-a', 'patient', 'grant', '--question', question, '--records', place);
    expect(granted.status === 1 && /no longer works at h1/.test(granted.err) && /--yes/.test(granted.err), granted.err);
    await net.of('pat-a', 'patient', 'deny', '--question', question);
    await net.of('h1', 'hospital', 'reinstate', '--doctor', 'dr-lee.h1');
    await until('it is delivered', async () => (await net.attemptOf('dr-lee', 'doctor', 'sync')).json?.deliveries === 0);
    await until('she has it', async () => (await records()).filter(({ title }) => /last day/.test(title)).length === 1);
    await until('the request that has waited', async () => (await request(late.json.question))?.dismissed === false);
    await net.of('pat-a', 'patient', 'deny', '--question', late.json.question);
  });

  await part("another patient's record is refused by name", async () => {
    const hers = bundle('hers.json', 'Example', [{ resourceType: 'AllergyIntolerance', id: 'a', code: { text: 'Penicillin' }, recordedDate: '2020-01-02',
      clinicalStatus: { coding: [{ code: 'active' }] }, patient: { reference: 'urn:uuid:00000000-0000-4000-8000-000000000000' } }]);
    const others = bundle('others.json', 'Sample', [{ resourceType: 'Condition', id: 'c', code: { text: 'Asthma' }, subject: { reference: 'urn:uuid:00000000-0000-4000-8000-000000000000' } }]);
    await net.call('emr', 'import', hers, '--out', net.path('hers.emr'));
    await net.call('emr', 'import', others, '--out', net.path('others.emr'));
    expect((await write('dr-lee', net.path('hers.emr'))).status === 0, 'her own record');
    const wrong = await write('dr-lee', net.path('others.emr'));
    expect(wrong.status === 1 && /Sample/.test(wrong.err) && /Example/.test(wrong.err), wrong.err);
    await net.call('emr', 'import', hers, others, '--out', net.path('both.emr'));
    expect((await write('dr-lee', net.path('both.emr'))).status === 1, 'two patients in one folder');
  });

  await part('a record is corrected and withdrawn by who wrote it', async () => {
    const emr = await text('values.csv', 'potassium,5.9');
    const { json } = await write('dr-chen', emr);
    const place = json.records[0].place;
    writeFileSync(net.path('values right.csv'), 'potassium,4.9');
    await net.of('dr-chen', 'doctor', 'correct', '--patient', card, '--record', place, net.path('values right.csv'));
    const second = (await write('dr-chen', await text('wrong.txt', 'of somebody else'))).json.records[0].place;
    await net.of('dr-chen', 'doctor', 'withdraw', '--patient', card, '--record', second, '--reason', 'written for another patient');
    await until('she sees both', async () => {
      const { out } = await shown('pat-a', 'patient', 'records');
      return /replaced/i.test(out) && /withdrawn/i.test(out);
    });
  });

  await part('the index is current, with date and title, and an emergency gives what can be had', async () => {
    expect((await write('dr-lee', await text('过敏.txt', '过敏：青霉素', '--keyword', '青霉素'))).status === 0, 'a text with a keyword');
    await anchored(9);
    await net.of('pat-a', 'patient', 'biometrics', 'enrol', '--scan', scan, '--holder', 'h1', '--holder', 'h3');
    await until('the index stands on MED', async () => {
      await net.of('pat-a', 'patient', 'sync');
      const all = (await records()).filter(({ replaced_by: by, withdrawn_by: no }) => !by && !no);
      return (await net.of('pat-a', 'patient', 'status')).not_in_index === 0 && all.some(({ indexed }) => indexed);
    });
    const { identity } = await net.of('pat-a', 'patient', 'status', '--offline');
    const opened = await net.of('dr-okafor', 'doctor', 'emergency', 'open', '--patient', identity, '--scan', scan, '--reason', 'unconscious', ...net.withPin);
    expect(opened.comparison?.holders.length === 2, `no keyslot of version 3: ${about(opened)}`);
    expect(opened.entries.length > 0 && opened.entries.every(({ keywords }) => /^\d{4}-\d\d-\d\d /.test(keywords[0])), about(opened.entries));
    const [victim] = opened.entries.filter((entry) => entry.hospital === 'h1' && !entry.keywords.some((word) => /penicillin|青霉素/i.test(word)));
    await net.of('h1', 'hospital', 'erase', '--immediately', '--record', victim.place, '--patient', identity.slice(0, 16), '--reason', 'test');
    await hospital.stop('h2');
    const read = await net.attemptOf('dr-okafor', 'doctor', 'emergency', 'read', '--case', opened.case.slice(0, 8), '--all', '--out', net.path('emergency'),
      ...net.withPin);
    await hospital.start('h2');
    expect(read.status === 1 && read.json, `${read.status} ${read.err}`);
    const { missing, summary } = read.json;
    expect(missing.some((one) => one.hospital === 'h1' && one.place === victim.place) && missing.some((one) => one.hospital === 'h2'), about(missing));
    expect(read.json.records.length + missing.length === opened.entries.length && read.json.records.length > 0, about(read.json));
    expect(summary.allergies.some((one) => /penicillin/i.test(one.text)), about(summary));
    const found = await net.of('dr-okafor', 'doctor', 'emergency', 'read', '--case', opened.case, '--keyword', '青霉素', '--out', net.path('by keyword'),
      ...net.withPin);
    expect(found.records.length === 1 && found.records[0].file.endsWith('.txt'), about(found));
  });

  await part('she disputes it, and the clerk who answers knows what it is about', async () => {
    const { accesses } = await net.of('pat-a', 'patient', 'accesses');
    const { htxu } = accesses.find((one) => one.kind === 'read' && one.in_log);
    expect(accesses.every(({ sentence }) => !/opened your/.test(sentence)) && /unconscious/.test(about(accesses)), about(accesses));
    const { dispute } = await net.of('pat-a', 'patient', 'dispute', htxu.slice(0, 8), '--words', 'I was awake.');
    const list = (await shown('h4', 'hospital', 'disputes')).out;
    expect(/dr-okafor/.test(list) && /\d{4}-\d\d-\d\d/.test(list) && /I was awake/.test(list) && !/[{}]/.test(list), list);
    const answer = (words) => net.of('h4', 'hospital', 'answer', '--dispute', dispute.slice(0, 8), '--words', words);
    expect(!(await answer('She was unconscious.')).first_answer_stands, 'the first answer');
    const second = await net.attemptOf('h4', 'hospital', 'answer', '--dispute', dispute, '--words', 'Or was she?');
    expect(second.status !== 0 && /dispute_answered/.test(second.err), 'a second answer is refused');
    expect((await answer('She was unconscious.')).first_answer_stands, 'the same words are a repeat');
    const answered = (await net.of('h4', 'hospital', 'disputes')).disputes.find((one) => one.dispute === dispute);
    expect(answered.answer === 'She was unconscious.', about(answered));
    await until('she has the answer', async () => {
      await net.of('pat-a', 'patient', 'sync');
      const { disputes } = await net.of('pat-a', 'patient', 'accesses', '--offline');
      return disputes.some((one) => one.reply === 'She was unconscious.' && one.answered);
    });
    const log = (await shown('h1', 'hospital', 'log')).out;
    expect(/dr-okafor/.test(log) && /\d{4}-\d\d-\d\d/.test(log) && !/[{}]/.test(log), log);
  });

  await part('she is asked, says no, says yes, takes it back; both lists say so', async () => {
    const ask = (...more) => net.of('dr-okafor', 'doctor', 'ask', '--patient', card, '--hospital', 'h1', '--purpose', 'treatment', '--uses', '2', ...more);
    const first = await ask();
    expect(/sync/.test((await shown('dr-okafor', 'doctor', 'ask', '--patient', card, '--hospital', 'h2', '--purpose', 'treatment')).out),
      'he is not told when she sees it');
    await until('the request', async () => {
      await net.of('dr-okafor', 'doctor', 'sync');
      return (await net.of('pat-a', 'patient', 'requests')).requests.some((one) => one.question === first.question);
    });
    await net.of('pat-a', 'patient', 'deny', '--question', first.question);
    expect(/denied/i.test((await shown('dr-okafor', 'doctor', 'grants')).out), 'he is not told that she said no');
    const second = await ask();
    await until('the second request', async () => (await net.of('pat-a', 'patient', 'requests')).requests.some((one) => one.question === second.question));
    const [mine] = (await records()).filter((one) => one.hospital.includes('h1') && one.state === 'anchored' && !one.erased);
    const granted = await net.of('pat-a', 'patient', 'grant', '--question', second.question.slice(0, 8).toUpperCase(), '--records', ` ${mine.place} `, '--hours', '1', '--uses', '2');
    const out = net.path('granted');
    const fetch = (...more) => net.attemptOf('dr-okafor', 'doctor', 'fetch', '--grant', granted.grant.slice(0, 8), '--out', out, ...more);
    await until('the grant', async () => (await net.of('dr-okafor', 'doctor', 'grants')).grants.some((one) => one.grant === granted.grant));
    const fetched = await fetch();
    expect(fetched.status === 0 && !fetched.json.records[0].file.endsWith('.bin'), `${fetched.err} ${about(fetched.json)}`);
    expect((await fetch()).status === 0, 'looking again');
    for (const view of ['chart', 'results', 'timeline']) {
      const command = ['dr-okafor', 'doctor', view, '--patient', net.path('pat-a', 'card'), '--offline'];
      const json = await net.of(...command), { cutoff } = json.summary ?? json;
      expect(/^Records after .* UTC are not included/.test(cutoff?.text) && !json.summary?.is_complete, `${view}: ${about(json)}`);
      expect((await shown(...command)).out.includes(cutoff.text), `${view} does not print its cutoff`);
    }
    const { accesses } = await net.of('pat-a', 'patient', 'accesses');
    expect(accesses.filter((one) => one.kind === 'consented').length === 1, 'looking again cost a use');
    expect(/used 1 of 2/.test((await shown('pat-a', 'patient', 'grants')).out), 'her list does not say that it was used');
    expect(granted.sentence.includes('dr-okafor') && granted.sentence.includes(mine.title), granted.sentence);
    await net.of('pat-a', 'patient', 'revoke', '--grant', granted.grant);
    expect(/revoked/i.test((await shown('pat-a', 'patient', 'grants')).out), 'her list does not say that it is revoked');
    const refused = await fetch('--new');
    expect(refused.status === 1 && /revoked/.test(refused.err), refused.err);
    expect(/revoked by the patient/.test((await shown('dr-okafor', 'doctor', 'grants')).out), 'his list does not say that it is revoked');
    expect((await net.of('dr-okafor', 'doctor', 'status')).grants === 0, 'it still counts as in force');
  });

  await part('a computer lost after a visit is no patient lost', async () => {
    const backup = net.path('ann.backup');
    const inside = await net.attemptOf('pat-a', 'patient', 'backup', '--out', net.path('pat-a', 'b'));
    expect(inside.status === 1, 'a backup inside the wallet');
    await net.of('pat-a', 'patient', 'backup', '--out', backup);
    await net.of('pat-a', 'patient', 'visit', '--hospital', 'h4');
    const copy = net.path('pat-a again');
    await net.call('patient', 'restore', '--from', backup, '--dir', copy, ...net.words);
    const visit = await net.attempt('patient', 'visit', '--dir', copy, '--hospital', 'h4', ...net.words);
    expect(visit.status === 0, visit.err);
  });

  await part("the desk finds records, answers a dispute that it understands, and lets a patient in again", async () => {
    const list = await shown('h1', 'hospital', 'records');
    expect(list.status === 0 && /first note/.test(list.out) && !/[{}]/.test(list.out), list.out || list.err);
    const current = net.path('pat-b.backup'), old = net.path('old.backup');
    await net.of('pat-b', 'patient', 'backup', '--out', current);
    copyFileSync(current, old);
    await net.of('pat-b', 'patient', 'visit', '--hospital', 'h3');  // brings its backup up to date, and knows of no copy
    rmSync(net.path('pat-b'), { recursive: true });
    await net.call('patient', 'restore', '--from', old, '--dir', net.path('pat-b'), ...net.words);
    // An old backup learns of the link from the mailbox host, and is locked out only without it.
    await net.call('patient', 'restore', '--from', old, '--dir', net.path('pat-b again'), ...net.words);
    expect(!(await net.of('pat-b again', 'patient', 'visit', '--hospital', 'h3')).first, 'the link was made twice');
    await net.daemon('h1').stop();
    const locked = await net.attemptOf('pat-b', 'patient', 'visit', '--hospital', 'h3');
    expect(locked.status === 1 && /go to its front desk/.test(locked.err), locked.err);
    const { identity } = await net.of('pat-b', 'patient', 'status');
    await net.of('h3', 'hospital', 'readmit', '--patient', identity, '--reason', 'lost her phone');
    await net.of('pat-b', 'patient', 'visit', '--hospital', 'h3');
    await net.start('h1');
    expect(/dr-lee/.test((await shown('h1', 'hospital', 'doctors')).out), 'no list of doctors');
  });

  await net.down();
  expect(failed.length === 0, `${failed.length} parts failed`);
}

try {
  await main();
  console.log('ok');
} catch (error) {
  for (const name of net.servers) console.error(`${name}: ${net.daemon(name).errors.split('\n').slice(-2).join(' | ')}`);
  console.error(error.message);
  process.exitCode = 1;
} finally {
  await net.reset().catch(() => {});
}
