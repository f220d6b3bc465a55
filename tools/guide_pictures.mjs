// Takes the pictures of the guides in docs/use, in Chromium. The guides also show some of the tour's, which tools/screenshots.mjs takes.
// It fails if a control is not found under the name that a guide gives it, or if a screen has an amber or red caveat.
//   node tools/guide_pictures.mjs [BUILD]
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { openBrowser } from '../web/test/browser.mjs';
import { desktop, duringDemo, Reader } from './demo_reader.mjs';
import { portsOfMyOwn } from './devnet/ports.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const program = resolve(process.argv[2] ?? join(root, 'build/release'), 'caduceus');

/** @param {Reader} reader @param {string} app */
async function enter(reader, app) {
  reader.switchTo('start page');
  await reader.openApp(app);
  reader.switchTo(app);
}

/** @param {Reader} reader */
async function asPatient(reader) {
  await enter(reader, 'phone app');
  await reader.choose('Answer');
  await reader.choose('Share these records');
  await reader.see('You can take it back at any time.');
  await reader.choose('Sharing');
  await reader.see('Review record by record');
  await reader.takePicture('patient-sharing.webp');
  await reader.choose('Health');
  await reader.see('Penicillin');
  await reader.takePicture('patient-health.webp');
}

/** @param {Reader} reader */
async function asDoctor(reader) {
  await enter(reader, "doctor's app");
  await reader.choose('Read now');
  await reader.see('Broken wrist, left');
  await reader.choose('Write a note');
  await reader.type('Cast checked. The fingers are warm and move freely. Review in two weeks.', /^Note/);
  await reader.see('Draft saved.');
  await reader.takePicture('doctor-note.webp');
  await reader.choose('Sign');
  await reader.see('Signed, and in the chart.');
  await reader.choose('Ask for records');
  await reader.see('What do you need?');
  await reader.takePicture('doctor-request.webp');
}

/** @param {Reader} reader */
async function atFrontDesk(reader) {
  await enter(reader, 'admin console');
  await reader.choose('Patients');
  await reader.choose('Invite a patient');
  await reader.type('Ann Lee', "Patient's name");
  await reader.type('1950-03-02', 'Born');
  await reader.type('100234', 'Medical record number');
  await reader.takePicture('desk-invite.webp');
  await reader.choose('Make the invitation');
  await reader.see('It works once');
  await reader.takePicture('desk-invitation.webp');
  await reader.choose('Patients');
  await reader.choose('Rosa Lindqvist');
  await reader.see('Invite again');
  await reader.takePicture('desk-patient.webp');
}

/** Follows the front desk, whose invitation is then in the staff log. @param {Reader} reader */
async function asPrivacyOfficer(reader) {
  await reader.choose('Audit log');
  await reader.choose('Check the log');
  await reader.see('The log holds');
  await reader.see('The staff log is intact');
  await reader.choose('Staff log');
  await reader.see('Ann Lee');
  await reader.takePicture('officer-staff-log.webp');
}

const browser = await openBrowser();
try {
  const reader = new Reader(await browser.newContext({ locale: 'en-GB', viewport: desktop }), join(root, 'docs/use'));
  await duringDemo(program, 'try --lang en', portsOfMyOwn(), async (link) => {
    await reader.open(link);
    for (const guide of [asPatient, asDoctor, atFrontDesk, asPrivacyOfficer]) {
      await guide(reader).catch(async (cause) => {
        throw new Error(await reader.describeScreen(), { cause });
      });
    }
  });
} finally {
  await browser.close();
}
