// What she hands over: her card, which a doctor scans, and a summary for a doctor elsewhere.
import { writeFileSync } from 'node:fs';
import { expect } from '../../../tools/demo/story.mjs';
import encodeQR from '../../../web/node_modules/qr/index.js';
import { patient } from './town.mjs';

// Makes the video that a camera sees which looks at a code: a file of Y4M, for Chromium.
export function filmOf(text, file) {
  const [width, height] = [1280, 720];
  const rows = encodeQR(text, 'raw', { ecc: 'medium', border: 4 });
  const scale = Math.floor(height / rows.length);
  const frame = Buffer.alloc((width * height * 3) / 2, 128); // grey, without colour
  rows.forEach((row, y) => row.forEach((isDark, x) => {
    for (let line = y * scale; line < (y + 1) * scale; ++line) frame.fill(isDark ? 20 : 230, line * width + x * scale, line * width + (x + 1) * scale);
  }));
  const frames = Array.from({ length: 5 }, () => [Buffer.from('FRAME\n'), frame]).flat();
  writeFileSync(file, Buffer.concat([Buffer.from(`YUV4MPEG2 W${width} H${height} F5:1 Ip A1:1 C420jpeg\n`), ...frames]));
  return file;
}
export async function filmOfCard(net) {
  const { card_code: code } = await net.of(patient, 'patient', 'status', '--offline');
  return filmOf(code.toUpperCase(), net.file('card.y4m', ''));
}

const newPatient = 'You have not written for her or asked her yet';

async function scanCard(he) {
  await he.follow('Patients');
  await he.press('Scan a card');
  await he.page.getByText(he.reads('does not let this page see the camera')).waitFor();
  await he.look();
  await he.press('Close');
  await he.page.context().grantPermissions(['camera'], { origin: he.origin });
  await he.press('Scan a card');
  await he.sees(newPatient);
  await he.page.reload(); // and forgets the card
}

async function photographCard(net, she, he) {
  await she.follow('Sharing');
  await she.unfold('Show your card');
  const photo = net.file('photo.png', '');
  await she.page.locator('.own-card .qr').screenshot({ path: photo });
  await she.look();
  await he.follow('Patients');
  await he.page.setInputFiles('input[type=file]', net.file('letter.txt', 'Dear colleague,\n'));
  await he.sees('is no patient\'s card');
  await he.page.setInputFiles('input[type=file]', photo);
  await he.sees(newPatient);
  await he.follow('Patients');
}

async function saveSummary(net, she) {
  await she.follow('Records');
  await she.follow('One-page summary');
  await she.sees('Penicillin');
  await she.look();
  const { name, path } = await she.saves(() => she.press('Save as a file (IPS)'));
  expect(name.replace(/ \d{4}-\d\d-\d\d\.json$/, '') === she.reads('Health summary'), name);
  const { accepted, refused, records } = await net.call('emr', 'import', path, '--out', net.path('imported'));
  expect(accepted > 5 && refused.length === 0 && records.length === 1, JSON.stringify({ accepted, refused, records }));
  await she.follow('Who read');
}

export async function handOver(net, { she, he }) {
  await scanCard(he);
  await photographCard(net, she, he);
  await saveSummary(net, she);
}
