// A patient who is unconscious: her biometrics open her index, SUP keeps what was done, and she sees all of it afterwards.
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { doctor, verified } from './consent.mjs';
import { expect } from './story.mjs';

const here = dirname(fileURLToPath(import.meta.url));

export async function emergency(story, net) {
  story.chapter('emergency');
  const [enrolled, scanned] = [await net.touches(1, '1-4'), await net.touches(1, '5-6')];
  const emergencyCard = net.path('emergency-card');
  const card = ['--patient', net.path('pat-a', 'card')];
  const { record: wrong } = await story.step('mistake', async () => {
    const { records: [written] } = await net.of('dr-lee', 'doctor', 'write', ...card, join(here, 'wrong_chart.json'));
    await story.until(async () => {
      await net.of('pat-a', 'patient', 'sync');
      return net.of('pat-a', 'patient', 'records', '--verify');
    }, ({ records }) => records.length === 25 && records.every((one) => one.state === 'anchored'));
    return { record: written.place };
  });
  await story.step('biometrics', async () => {
    const done = await net.of('pat-a', 'patient', 'biometrics', 'enrol', '--scan', ...enrolled, '--finger', 'right-index');
    await net.of('pat-a', 'patient', 'emergency', 'card', '--out', emergencyCard);
    const { records } = await story.until(() => net.of('pat-a', 'patient', 'records', '--verify'), ({ records }) => records.every((one) => one.indexed),
      { show: ({ records }) => `${records.filter((one) => one.indexed).length} / ${records.length}` });
    expect(done.version === 4, `the keyslot has version ${done.version}`);
    return { holders: done.holders.length, entries: records.length };
  });
  // From here until the step "wakes" the wallet stays closed.
  await story.step('allergy', async () => {
    await net.of('dr-lee', 'doctor', 'write', ...card, join(here, 'allergy.json'));
    await net.of('dr-lee', 'doctor', 'withdraw', ...card, '--record', wrong, '--reason', 'another patient\'s');
    await story.until(() => net.of('h1', 'hospital', 'status'), ({ unpublished }) => unpublished === 0);
    return {};
  });
  const open = ['doctor', 'emergency', 'open', ...card, '--reason', '1'];
  await story.step('pin', async () => {
    writeFileSync(net.path('guessed-pin'), '000000\n', { mode: 0o600 });
    const { status, err } = await net.attemptOf(doctor, ...open, '--scan', ...scanned, '--pin-file', net.path('guessed-pin'), '--lang', 'en');
    expect(status === 1 && err.includes('not the PIN'), `a wrong PIN: status ${status}: ${err}`);
  });
  let opened;
  await story.step('open', async () => {
    opened = await net.of(doctor, ...open, '--scan', ...scanned, ...net.withPin);
    expect(opened.entries.length === 25, `${opened.entries.length} entries`);
    expect(opened.entries.filter((one) => one.is_newer).length === 1 && opened.ended[0]?.place === wrong, JSON.stringify(opened));
    return { entries: opened.entries.length };
  });
  await story.step('read', async () => {
    // Not a word of its title.
    const telling = (entry) => entry.keywords.find((keyword) => !/^\d{4}-/.test(keyword));
    const wanted = opened.entries.find(telling);
    expect(wanted, 'no entry has a keyword');
    const done = await net.attemptOf(doctor, 'doctor', 'emergency', 'read', '--case', opened.case, '--records', `${wanted.hospital}:${wanted.place}`, '--out', net.path('fetched'),
      ...net.withPin);
    const records = verified(done, 1);
    return { keyword: telling(wanted), title: records[0].title };
  });
  // One hospital does not answer: the doctor has all that the others have, and knows what is missing.
  await story.step('down', async () => {
    await net.daemon('h2').stop();
    const { status, json, err } = await net.attemptOf(doctor, 'doctor', 'emergency', 'read', '--case', opened.case, '--all', '--out', net.path('fetched-all'),
      ...net.withPin);
    await net.start('h2');
    expect(status === 1 && json, `status ${status}: ${err}`);
    const { records, missing, summary } = json;
    expect(missing.length > 0 && missing.every((one) => one.hospital === 'h2') && records.length + missing.length === 25, JSON.stringify(missing));
    expect(summary.allergies.some((one) => /penicillin/i.test(one.text)), JSON.stringify(summary));
    expect(!/insulin/i.test(JSON.stringify(json)) && !summary.is_complete, JSON.stringify(summary));
    return { records: records.length, missing: missing.length, allergy: summary.allergies[0].name };
  });
  await story.step('card', async () => {
    const { entries } = await net.of(doctor, 'doctor', 'emergency', 'open', '--card', emergencyCard, '--reason', '1', ...net.withPin);
    expect(entries.length === 25, `${entries.length} entries`);
    return {};
  });
  let htxu;
  await story.step('wakes', async () => {
    await net.of('pat-a', 'patient', 'sync');
    // Of h2, which did not answer, SUP has the request alone, and a holder has logged the read of its excerpt.
    const { accesses, complete } = await net.of('pat-a', 'patient', 'accesses');
    const found = accesses.filter((access) => access.htxu);
    expect(complete && found.length === 7 && found.filter((access) => access.in_log).length === 6, JSON.stringify(accesses));
    expect(found.filter((access) => access.excerpt_of === 'h2').length === 1, JSON.stringify(found));
    htxu = found.find((access) => access.kind === 'read').htxu;
    expect(found.find((access) => access.kind === 'read').on_sup, 'the reading is not found on SUP');
    return { accesses: found.length, doctor: found[0].doctor };
  });
  await story.step('dispute', async () => {
    const { dispute } = await net.of('pat-a', 'patient', 'dispute', '--htxu', htxu, '--words', 'I was awake.');
    const { disputes } = await net.of('h4', 'hospital', 'disputes');
    expect(disputes.some((one) => one.dispute === dispute && !one.answered), JSON.stringify(disputes));
    await net.of('h4', 'hospital', 'answer', '--dispute', dispute, '--words', 'The patient came in unconscious at 3 a.m.');
    await net.of('pat-a', 'patient', 'sync');
    const { accesses } = await net.of('pat-a', 'patient', 'accesses');
    expect(accesses.find((access) => access.htxu === htxu)?.disputed, 'the dispute does not show');
    return {};
  });
}
