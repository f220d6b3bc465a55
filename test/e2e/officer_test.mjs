// A privacy officer's day in the staff portal, and the same work by commands, on real processes.
//   node officer_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { share } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { markup, Person } from './pages/person.mjs';
import { Town } from './pages/town.mjs';

const passphrase = 'four words nobody guesses',
  officer = 'Mei Lin 林梅 (mei)',
  purpose = '=1+1,"复诊"\n@A1';
const rosa = ['--known-as', 'Rosa Lindqvist', '--born', '1948-01-31'];

// h1 has the records and the portal. The doctors of h1 and h4 break the glass.
class Portal extends Town {
  get place() {
    return `127.0.0.1:${this.port + 48}`;
  }
  start(name, more) {
    if (name !== 'h1') return super.start(name, more);
    return this.daemon(name).start(
      this.program,
      ['hospital', 'serve', '--dir', this.path(name), '--pages', this.place, '--json', ...this.words],
      more,
    );
  }
}

const net = new Portal(forTest('officer'));
const hospital = (...args) => net.of('h1', 'hospital', ...args, '--lang', 'en');
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const account = (name, ...more) =>
  net.call('hospital', 'clerk', '--dir', net.path('h1'), '--name', name, '--new-passphrase-file', net.file('words', passphrase), ...more);
const rowsOf = (person, table) => person.page.getByRole('table', { name: table, exact: true }).locator('tbody tr');
const post = (person, operation, data = {}) => person.page.request.post(`${person.origin}/api/v1/${operation}`, { data });
const wrong = []; // what no page may do
let browser, identity;

async function signIn(name, screen = {}) {
  const person = await Person.open(browser, `http://${net.place}`, wrong, { width: 1280, timezoneId: 'Asia/Shanghai', ...screen });
  await person.page.locator('input').first().fill(name);
  await person.page.locator('input[type=password]').fill(passphrase);
  await look(person, 'sign-in');
  await person.page.keyboard.press('Enter');
  await person.page.locator('nav').waitFor();
  return person;
}

async function look(person, name) {
  await person.look();
  const technical = /\b[0-9a-f]{8,}\b|caduceus [a-z]+|\b(SUP|MED)\b|\/\w+\/|\w#\d/.exec(await person.page.innerText('body'));
  if (technical) person.note(`it shows ${technical[0]}`);
  if (process.argv[3])
    await person.page.screenshot({ path: join(process.argv[3], `${person.page.viewportSize().width}-${name}.png`), fullPage: true });
}

async function aMonthsWork() {
  await net.settle();
  ({ identity } = await patient('status', '--offline'));
  await hospital('name-patient', '--patient', identity, ...rosa);
  const { code } = await hospital('finger', 'code', '--scan', ...(await net.touches(1, '1-4')), '--finger', 'left-thumb');
  await patient('emergency', 'finger', '--code', net.file('finger', code));
  await patient('emergency', 'card', '--out', net.path('emergency-card'));
  await patient('emergency', 'lookup', '--id-number', '480131-1234');
  await eventually('the index is complete', async () => {
    const synced = await patient('sync');
    return !synced.locks_pending && synced.not_in_index === 0;
  });
  for (const [doctor, reason] of [
    ['dr-lee', 'stroke'],
    ['dr-okafor', 'unconscious'],
  ]) {
    const emergency = (...args) => net.of(doctor, 'doctor', 'emergency', ...args, ...net.withPin);
    await emergency('find', '--id-number', '4801311234', '--reason', reason);
    const opened = await emergency('open', '--card', net.path('emergency-card'), '--reason', reason);
    await net.of(doctor, 'doctor', 'emergency', 'case-number', '--case', opened.case, '--number', `ED-${reason}`);
    await emergency('read', '--case', opened.case, '--all', '--out', net.path(`read-by-${doctor}`));
  }
  const { htxu } = (await patient('accesses')).accesses.find((one) => one.kind === 'read' && one.doctor.includes('dr-lee'));
  await patient('dispute', htxu, '--words', `I was awake. ${markup}`);
  const grant = await share(net, { patient: 'pat-a', hospital: 'h1', records: ['1.1', '1.2'], who: 'dr-garcia', purpose });
  await net.of('dr-garcia', 'doctor', 'fetch', '--grant', grant, '--out', net.path('granted'));
  await hospital('erase', '--immediately', '--record', '1.2', '--patient', identity, '--reason', 'order of a court');
  await hospital('invite', '--role', 'doctor', '--name', 'dr-locum', '--days', '12');
  await account('mei', '--role', 'privacy-officer', '--full-name', 'Mei Lin 林梅');
  await account('mei'); // a new passphrase changes neither role nor name
  await account('ann');
  await account('omar', '--role', 'operator');
}

async function byCommands() {
  const { emergencies } = await hospital('emergencies');
  assert.deepEqual(
    emergencies.map((one) => [one.reasons, one.patients, one.requests.map(({ kind }) => kind)]),
    ['unconscious', 'stroke or seizure'].map((reason) => [[reason], [identity], ['looked_up', 'opened', 'read']]),
  );
  const ofEmployer = (await net.of('h4', 'hospital', 'emergencies')).emergencies;
  assert.deepEqual(
    ofEmployer.map((one) => [one.doctor, one.records_elsewhere]),
    [[emergencies[0].doctor, emergencies[0].records_here]],
  );
  assert.deepEqual(
    [...emergencies, ...ofEmployer].map((one) => one.case_numbers),
    [[], ['ED-stroke'], ['ED-unconscious']],
  );
  assert.deepEqual((await net.of('h2', 'hospital', 'emergencies')).emergencies, []);

  // These two zones never have the same date.
  const day = new Date(emergencies[0].time + 14 * 3_600_000).toISOString().slice(0, 10);
  const onThatDay = [
    'hospital',
    'emergencies',
    '--doctor',
    'dr-oka',
    '--from',
    day,
    '--to',
    day,
    '--json',
    '--dir',
    net.path('h1'),
    ...net.words,
  ];
  assert.deepEqual(
    ['UTC-14', 'UTC+12'].map((TZ) => JSON.parse(execFileSync(net.program, onThatDay, { env: { ...process.env, TZ } })).emergencies.length),
    [1, 0],
  );
  const review = ['review', '--verdict', 'justified', '--emergency'];
  for (const [args, why] of [
    [['log', '--from', '2026-02-30'], /is not a date/],
    [['log', '--from', '2026-02-02', '--to', '2026-02-01'], /ends before it begins/],
    [['log', '--patient', '王'], /nor a patient number/],
    [[...review, emergencies[0].emergency], /reviewer's name/],
    [[...review, '00000000', '--reviewer', 'Mei'], /no such emergency/],
    [[...review, emergencies[0].emergency.slice(0, 12), '--reviewer', 'Mei', '--requests', '2'], /has changed/],
  ]) {
    await assert.rejects(hospital(...args), why);
  }
}

async function reviewing() {
  const mei = await signIn('mei');
  for (const table of ['Emergencies', 'Disputes to answer', 'Licences that end soon', 'Unused invitations'])
    await rowsOf(mei, table).first().waitFor();
  assert.match(await rowsOf(mei, 'Disputes to answer').innerText(), /minute.*Rosa Lindqvist.*I was awake/s);
  await look(mei, 'officer');
  await mei.button('View', rowsOf(mei, 'Disputes to answer')).click();
  await mei.sees('Erased');
  await look(mei, 'dispute');
  await mei.confirm('Close');
  await mei.page.evaluate(() => addEventListener('click', () => (globalThis.clicks = (globalThis.clicks ?? 0) + 1), true));
  await mei.follow("This month's emergencies");
  await mei.sees('2 emergencies');
  for (const [list, rows] of [
    ['log', 'entries'],
    ['emergencies', 'emergencies'],
  ]) {
    const newest = (...more) => net.of('h1', 'hospital', list, '--newest', ...more);
    const first = await newest('1', '--quick');
    const second = await newest('1', '--cursor', first.next);
    assert.deepEqual([...first[rows], ...second[rows]], (await newest('2'))[rows]);
  }
  assert.equal(await rowsOf(mei, 'By doctor').count(), 2);
  assert.equal(await mei.page.evaluate(() => globalThis.clicks), 1);

  for (const [reason, key, verdict] of [
    ['unconscious', 'Space', 'Justified'],
    ['stroke', 'ArrowDown', 'To be looked into'],
  ]) {
    const row = rowsOf(mei, 'Emergencies').filter({ hasText: reason });
    await mei.type(mei.button('Review', row), 'Enter');
    await mei.sees('Erased');
    await mei.type(mei.field('Justified'), key);
    await mei.tabTo(mei.field('Note'));
    await mei.page.keyboard.type(markup);
    await look(mei, 'review');
    await mei.type(mei.button('Save the review'), 'Enter');
    await row.filter({ hasText: verdict }).getByText(officer).waitFor();
  }
  await mei.field('Period').selectOption('last_month');
  await mei.sees('0 emergencies');
  assert.equal((await hospital('staff-log', '--patient', identity, '--action', 'review')).entries[0].account, 'mei');
  assert.deepEqual(
    (await hospital('emergencies', '--open')).emergencies.map((one) => one.state),
    ['investigate'],
  );
}

async function exporting() {
  const mei = await signIn('mei');
  await mei.follow('Audit log');
  await mei.fill('Patient', 'lindq');
  await mei.press('Export CSV');
  await mei.sees('Choose a patient from the matches first');
  await mei.press('Rosa Lindqvist');
  await mei.field('Period').selectOption('this_month');
  await mei.field('Kind').selectOption('consented');
  const csv = readFileSync((await mei.saves(() => mei.press('Export CSV'))).path, 'utf8');
  assert.match(csv, /^\ufeff"Entry",[^\r]*\r\n[^\r]*"Rosa Lindqvist","1948-01-31","'=1\+1,""复诊""\n'@A1",[^\r]*\(erased\)[^\r]*\r\n$/);
  assert.equal(
    String(
      execFileSync(net.program, ['hospital', 'log', '--kind', 'consented', '--csv', '--lang', 'en', '--dir', net.path('h1'), ...net.words]),
    ),
    csv,
  );
  await mei.field('Doctor').selectOption('doctor:dr-lee.h1#1');
  await mei.sees('Nothing matches');
}

// staff_roles_test.mjs has the rights of each role.
async function theRole() {
  const [mei, ann] = [await signIn('mei'), await signIn('ann')];
  for (const operation of ['disputes', 'status']) {
    for (const person of [mei, ann]) assert.deepEqual((await (await post(person, `hospital/${operation}`)).json()).troubles, []);
  }
  assert.equal((await post(mei, 'files', Buffer.from('text'))).status(), 403);
  const [{ emergency }] = (await hospital('emergencies')).emergencies;
  assert.match(await (await post(ann, 'hospital/review', { emergency, verdict: 'justified' })).text(), /your role does not allow/);
  assert.match(await (await post(mei, 'hospital/review', { emergency, verdict: 'justified', reviewer: 'Ann' })).text(), /who is signed in/);
  for (const path of [
    ['today'],
    ['today', 'members'],
    ['patients'],
    ['patients', identity],
    ['patients', 'invite'],
    ['doctors'],
    ['records'],
  ]) {
    await mei.go(...path);
    await mei.look();
    const offered = await mei.page.locator('main :is(button, a.button)').allInnerTexts();
    assert.deepEqual(
      offered.filter((text) => !/^(Review|View|Find|This month|Members|Who accessed|Staff log)/.test(text)),
      [],
      path.join('/'),
    );
  }
}

async function inviting() {
  const ann = await signIn('ann');
  await ann.follow('Invite a patient');
  await ann.fill("Patient's name", 'LINDQVIST, Rósa');
  await ann.fill('Born', '2948-01-31');
  await ann.press('Make the invitation');
  await ann.sees('The date of birth cannot be in the future');
  await ann.fill('Born', '1948-01-31');
  await ann.press('Make the invitation');
  await ann.sees('may be registered already');
  await look(ann, 'namesake');
  assert.equal((await hospital('invitations')).invitations.length, 1);
  await ann.confirm('Invite anyway');
  await ann.sees('It works once');
  await look(ann, 'invitation');
  for (const person of [rosa, ['--known-as', 'Rosa Lindquist', '--born', '1948-01-31'], ['--known-as', 'Rosa Lindqvist']])
    await assert.rejects(hospital('invite', '--role', 'patient', ...person), /--patient.*--yes/);
  const { namesakes, invitation } = await hospital('invite', '--role', 'patient', ...rosa, '--yes');
  assert.equal(namesakes.length, 2);
  assert.equal((await hospital('invitations')).invitations.length, 3);
  await net.of('newcomer', 'patient', 'start', invitation);
  assert.equal((await hospital('invitations')).invitations.length, 2);
}

async function everyPage() {
  for (const screen of [{}, { width: 360, locale: 'zh-CN' }]) {
    const ann = await signIn('omar', screen);
    for (const path of [
      'today',
      'emergencies',
      'log',
      'log/staff',
      'patients',
      'patients/ID',
      'patients/readmit/ID',
      'patients/finger',
      'records',
      'doctors',
      'today/members',
    ]) {
      await ann.go(...path.replace('ID', identity).split('/'));
      await look(ann, path.replaceAll('/', '-'));
    }
  }
}

async function afterARestore() {
  const reviews = async () =>
    (await hospital('emergencies')).emergencies.map((one) => [one.state, one.reviews[0].reviewer, one.reviews[0].note]);
  await hospital('backup', '--out', net.path('backup'));
  await net.daemon('h1').stop();
  rmSync(net.path('h1'), { recursive: true });
  await hospital('restore', '--from', net.path('backup'), '--old-machine-is-off');
  await net.start('h1');
  assert.deepEqual(await reviews(), [
    ['justified', officer, markup],
    ['investigate', officer, markup],
  ]);
}

// The dispute goes to h4, and h1 has to hear of it.
async function aLateDispute() {
  const { htxu } = (await patient('accesses')).accesses.find((one) => one.kind === 'read' && one.doctor.includes('dr-okafor'));
  await patient('dispute', '--htxu', htxu, '--words', 'I was awake.');
  await eventually('the justified emergency is open again', async () =>
    (await hospital('emergencies', '--open')).emergencies.some((one) => one.disputed && one.doctor.includes('dr-okafor')),
  );
}

async function paging() {
  const before = await hospital('audit');
  const [again, all] = [await hospital('audit'), await hospital('audit', '--all')];
  assert.deepEqual([again.verified_earlier, again.compared, all.verified_earlier], [before.entries, before.entries, 0]);
  assert.deepEqual([all.consented, all.emergencies], [before.consented, before.emergencies]);
  const first = await hospital('records', '--newest', '1');
  const rest = await hospital('records', '--newest', '1000', '--cursor', first.next);
  assert.deepEqual({ ...rest, records: [...first.records, ...rest.records] }, await hospital('records', '--newest', '1000'));
  await assert.rejects(hospital('records', '--newest', '1', '--cursor', 'page two'), /--cursor takes/);

  await account('noor', '--role', 'operator'); // a clerk cannot register an id without an invitation
  const clerk = await signIn('noor');
  const id = Array.from({ length: 200 }, (_, i) => `abcdef${String(i).padStart(14, '0')}`);
  for (const one of id.slice(0, 53)) await post(clerk, 'hospital/name-patient', { patient: one, 'known-as': 'Inés Quiroga' });
  assert.equal((await (await post(clerk, 'hospital/patients', { id })).json()).report.patients.length, 53);
  const shows = (rows) =>
    eventually(`${rows} patients`, async () => (await rowsOf(clerk, 'Patients').filter({ hasText: 'Quiroga' }).count()) === rows);
  await clerk.follow('Patients');
  await clerk.fill('Find a patient', 'quir ines');
  await shows(50);
  await clerk.press('Next page');
  await shows(3);
  assert.equal(await clerk.page.locator('h1:focus').textContent(), 'Patients');
  await look(clerk, 'second-page');
  await clerk.press('Previous page');
  await shows(50);
}

await runAndReset(net, async () => {
  browser = await openBrowser();
  try {
    for (const step of [aMonthsWork, byCommands, reviewing, exporting, theRole, inviting, everyPage, afterARestore, aLateDispute, paging]) {
      await step();
      for (const context of browser.contexts()) await context.close();
      console.log(`ok      ${step.name}`);
    }
    assert.deepEqual([...new Set(wrong)], []);
  } finally {
    await browser.close();
  }
});
