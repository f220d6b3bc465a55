// A clerk's day: a patient and a doctor are invited, a record is found, a doctor is dismissed and comes back, and the
// hospital gives its word about members.
import { expect } from '../../../tools/demo/story.mjs';
import { beginAsDoctor, beginAsPatient } from './begin.mjs';
import { formula, markup } from './person.mjs';

async function invitePatient(net, clerk) {
  await clerk.follow('Patients');
  await clerk.follow('Invite a patient');
  await clerk.fill('Her name', markup);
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
  await clerk.fill('His name', 'Dr. Zoë Lund');
  await clerk.sees('dr.-zoe-lund');
  await clerk.press('Make the invitation');
  const { name, path } = await clerk.saves(() => clerk.press('Save as a file'));
  expect(/^dr\.-zoe-lund.*\.invitation$/.test(name), name);
  await beginAsDoctor(net, clerk, path);
}

async function findRecord(clerk) {
  await clerk.follow('Records');
  await clerk.fill('Doctor', 'dr-okafor');
  await clerk.fill('Word in the title', formula);
  await clerk.press('Find');
  await clerk.sees('1 record');
  await clerk.sees(formula);
  await clerk.look();
}

async function dismiss(clerk) {
  await clerk.follow('Doctors');
  await clerk.sees('Works here, with a licence until');
  await clerk.look();
  await clerk.press('Dismiss');
  await clerk.confirm('Dismiss');
  await clerk.sees('Dismissed, until');
  await clerk.press('Let him work again');
  await clerk.confirm('Let him work again');
  await clerk.sees('Works here, with a licence until');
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

export async function atTheDesk(net, { clerk }) {
  await findRecord(clerk);
  await dismiss(clerk);
  await inviteDoctor(net, clerk);
  await invitePatient(net, clerk);
  await decideOnMembers(net, clerk);
}
