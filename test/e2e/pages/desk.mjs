// The hospital's desk, and the people who come by it to a computer that has nothing of theirs yet: by an invitation, or
// by a recovery code.
import { readFileSync } from 'node:fs';
import { expect } from '../../../tools/demo/story.mjs';
import { formula, markup } from './person.mjs';
import { desk } from './town.mjs';

// Serves an empty folder while `work` has its page.
async function onNewComputer(net, like, party, name, work) {
  const daemon = net.daemon(name);
  try {
    const { page } = await daemon.start(net.program, [party, 'serve', '--dir', net.path(name), '--every', '1', '--json']);
    const stranger = await fetch(new URL(`/api/v1/${party}/status`, page), { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{}' });
    expect(stranger.status === 401, `without the link: status ${stranger.status}`);
    const person = await like.another(page);
    await work(person);
    await person.page.context().close();
  } finally {
    await daemon.stop();
  }
  expect(!daemon.bug, daemon.bug);
}

async function choosePassphrase(net, person, words = readFileSync(net.path('passphrase'), 'utf8').trim()) {
  for (const field of [0, 1]) await person.page.locator('input[autocomplete=new-password]').nth(field).fill(words);
}

// `photo` shows the invitation's QR code.
export function beginAsPatient(net, clerk, photo) {
  return onNewComputer(net, clerk, 'patient', 'newcomer', async (she) => {
    await she.fill('The invitation', 'half of it');
    await choosePassphrase(net, she, 'short');
    await she.press('Begin here');
    await she.sees('incomplete or was changed');
    await she.look();
    await she.field('Or a file or photo of it').setInputFiles(photo);
    await she.page.waitForFunction(() => document.querySelector('textarea').value.length > 100);
    await she.press('Begin here');
    await she.sees('at least 8');
    await choosePassphrase(net, she);
    await she.press('Begin here');
    await she.sees('Who read your records');
    await she.look();
    await she.go('health', 'records');
    await net.of('dr-new', 'doctor', 'write', '--patient', net.path('newcomer', 'card'), net.file('First check-up.txt', 'All is well.\n'));
    await she.sees('First check-up');
  });
}

// The invitation comes as Windows saves a text.
export function beginAsDoctor(net, clerk, invitation) {
  return onNewComputer(net, clerk, 'doctor', 'dr-new', async (he) => {
    const saved = Buffer.from(`\ufeff${readFileSync(invitation, 'utf8')}\r\n`, 'utf16le');
    await he.field('Or a file or photo of it').setInputFiles(net.file('invitation.txt', saved));
    await he.look();
    await choosePassphrase(net, he);
    await he.press('Begin here');
    await he.button('Scan a card').waitFor();
    const mistaken = net.daemon('mistaken'); // has no terminal to ask for a passphrase on
    const said = await mistaken.start(net.program, ['patient', 'serve', '--dir', net.path('dr-new'), '--json']).catch(String);
    await mistaken.stop();
    expect(/passphrase/.test(said), "a doctor's folder is taken for a newcomer's");
    await he.look();
  });
}

// She has only what stands on her paper.
export function recover(net, before, { code, address }) {
  return onNewComputer(net, before, 'patient', 'her-phone', async (she) => {
    await she.press('I have a recovery code');
    await she.fill('The recovery code', code.toLowerCase());
    expect(!(await she.field('The recovery code').evaluate((field) => field.spellcheck)), 'the code may go to a spelling service');
    await she.fill("A hospital's address", address);
    await choosePassphrase(net, she);
    await she.look();
    await she.press('Bring everything back');
    await she.sees('Who read your records');
    await she.go('health', 'records');
    for (const title of ['First visit, allergy', formula]) await she.sees(title);
  });
}

async function invitePatient(net, clerk) {
  await clerk.follow('Patients');
  await clerk.follow('Invite a patient');
  await clerk.fill("Patient's name", markup);
  await clerk.fill('Born', '1980-03-02');
  await clerk.look();
  await clerk.press('Make the invitation');
  const photo = net.file('invitation.png', '');
  await clerk.page.locator('.invitation .qr').screenshot({ path: photo });
  await clerk.look();
  await clerk.lookOnPaper(markup);
  await beginAsPatient(net, clerk, photo);

  await clerk.follow('Patients');
  await clerk.fill('Find a patient', clerk.reads('2 mar 1980'));
  await clerk.sees(markup);
  await clerk.look();
}

async function inviteDoctor(net, clerk) {
  await clerk.follow('Doctors');
  await clerk.follow('Invite a doctor');
  await clerk.fill("Doctor's name", 'Dr. Zoë Lund');
  await clerk.sees('dr.-zoe-lund');
  await clerk.press('Make the invitation');
  const { name, path } = await clerk.saves(() => clerk.press('Save as a file'));
  expect(/^dr\.-zoe-lund.*\.invitation$/.test(name), name);
  await beginAsDoctor(net, clerk, path);
}

async function findRecord(clerk) {
  await clerk.follow('Records');
  await clerk.field('Doctor').selectOption('doctor:dr-okafor.h4#1');
  await clerk.fill('Word in the title', formula);
  await clerk.sees('1 record');
  await clerk.sees(formula);
  await clerk.look();
}

async function dismiss(net, clerk) {
  await clerk.follow('Doctors');
  await clerk.sees('Works here, with a licence until');
  await clerk.look();
  await clerk.press('Dismiss');
  await clerk.confirm('Dismiss');
  await clerk.sees('Dismissed');
  await clerk.press('Reinstate');
  await clerk.confirm('Reinstate');
  await clerk.sees('Works here, with a licence until');

  // The open page follows what a colleague does.
  const dismissed = clerk.page.getByText(clerk.reads('Dismissed'), { exact: true });
  await net.of(desk, 'hospital', 'revoke', '--doctor', 'dr-okafor.h4');
  await dismissed.waitFor();
  await net.of(desk, 'hospital', 'reinstate', '--doctor', 'dr-okafor.h4');
  await dismissed.waitFor({ state: 'detached' });
}

// Another hospital has begun; the clerk joins in and thinks better of it. Then the hospital's key is replaced.
async function decideOnMembers(net, clerk) {
  await net.of('h1', 'hospital', 'expel', '--hospital', 'h3');
  await clerk.follow('Today');
  await clerk.follow('Members of the consortium');
  await clerk.sees('2 more members have to approve.');
  await clerk.press('Approve');
  await clerk.field('Our management has decided').check();
  await clerk.look();
  await clerk.confirm('Approve of the expulsion');
  await clerk.sees('1 more member has to approve.');
  await clerk.press('Take the approval back');
  await clerk.confirm('Take the approval back');
  await clerk.sees('2 more members have to approve.');
  await clerk.press('Replace the key');
  await clerk.confirm('Replace the key');
  await clerk.sees('a new key since');
  await clerk.look();
}

// A clerk's day: a patient and a doctor are invited, a record is found, a doctor is dismissed and comes back, and the
// hospital gives its word about members.
export async function atTheDesk(net, { clerk }) {
  await findRecord(clerk);
  await dismiss(net, clerk);
  await inviteDoctor(net, clerk);
  await invitePatient(net, clerk);
  await decideOnMembers(net, clerk);
}
