// People on a computer that has nothing of theirs yet: by an invitation, or by a recovery code.
import { readFileSync } from 'node:fs';
import { expect } from '../../../tools/demo/story.mjs';
import { formula } from './person.mjs';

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
  for (const field of ['A new passphrase', 'The same again']) await person.fill(field, words);
}

// `photo` shows the invitation's QR code.
export function beginAsPatient(net, clerk, photo) {
  return onNewComputer(net, clerk, 'patient', 'newcomer', async (she) => {
    await she.fill('The invitation', 'half of it');
    await choosePassphrase(net, she, 'short');
    await she.press('Begin here');
    await she.sees('invitation_damaged');
    await she.look();
    await she.field('Or a file or photo of it').setInputFiles(photo);
    await she.page.waitForFunction(() => document.querySelector('textarea').value.length > 100);
    await she.press('Begin here');
    await she.sees('at least 8');
    await choosePassphrase(net, she);
    await she.press('Begin here');
    await she.sees('Who read your records');
    await she.look();
    await she.follow('Records');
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
    await she.follow('Records');
    for (const title of ['First visit, allergy', formula]) await she.sees(title);
  });
}
