// A hospital shows its pages to every computer in the house: a clerk and a doctor sign in, a newcomer begins by his
// invitation, and a security key is asked for once there is one.
//   node house_test.mjs BUILD
import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { expect } from '../../tools/demo/story.mjs';
import { Devnet, forTest } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { Person } from './pages/person.mjs';

const hospital = 'h4', doctor = 'dr-okafor', passphrase = 'four words nobody guesses';

class House extends Devnet {
  get address() { return `https://localhost:${this.port + 48}`; }

  makeCertificate(days) {
    execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', String(days),
      '-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1', '-keyout', this.path('tls.key'), '-out', this.path('tls.pem')],
    { stdio: 'ignore' });
  }
  start(name, more) {
    if (name !== hospital) return super.start(name, more);
    const pages = ['--pages', `127.0.0.1:${this.port + 48}`, '--pages-certificate', this.path('tls.pem'), '--pages-key', this.path('tls.key'), '--doctors', this.path('doctors'), ...(this.serveOptions[name] ?? [])];
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), ...pages, '--json', ...this.words], more);
  }
  // Whose folder lies there is a doctor of the house.
  async settle() {
    mkdirSync(this.path('doctors'), { recursive: true });
    this.makeCertificate(90);
    await this.up();
    await this.of('pat-a', 'patient', 'visit', '--hospital', hospital);
    await this.of(doctor, 'doctor', 'meet', '--patient', this.path('pat-a', 'card'), '--name', 'Nora Vik');
    symlinkSync(this.path(doctor), this.path('doctors', doctor));
    writeFileSync(this.path('words'), `${passphrase}\n`);
    for (const name of ['ann', 'bob']) await this.call('hospital', 'clerk', '--dir', this.path(hospital), '--name', name, '--new-passphrase-file', this.path('words'));
    await this.call('doctor', 'change-passphrase', '--dir', this.path(doctor), ...this.words, '--new-passphrase-file', this.path('words'));
  }
}

const net = new House(forTest('house'));
const wrong = []; // what no page may do
let browser, somebody;

async function step(title, work) {
  const began = Date.now();
  await work().catch((error) => {
    error.message = `${title}: ${error.message}`;
    throw error;
  });
  console.log(`ok      ${title} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
}

async function comes(more) {
  await somebody?.page.context().close();
  somebody = await Person.open(browser, net.address, wrong, { ignoreHTTPSErrors: true, ...more });
  return somebody;
}
async function signsIn(person, name, words = passphrase) {
  await person.fill('Your name here', name);
  await person.fill('Your passphrase', words);
  await person.press('Sign in');
}
async function signsOut(person) {
  await person.press('Sign out');
  await person.sees('Sign in to the staff portal');
}

async function aClerk() {
  const ann = await comes();
  await ann.sees('Sign in to the staff portal');
  await ann.look();
  await signsIn(ann, 'ann', 'something else');
  await ann.sees('the name or the passphrase is not right');
  await ann.look();
  await signsIn(ann, 'Ann');
  await ann.sees('Invite a patient');
  await ann.look();
  const inAnotherTab = await ann.page.context().newPage();
  await inAnotherTab.goto(`${net.address}/#/doctors`);
  await inAnotherTab.locator('main').getByText('Works here, with a licence until').first().waitFor();
  await signsOut(ann);
  await inAnotherTab.getByText('Sign in to the staff portal').waitFor();
}

async function expectNotInStorage(person, text) {
  const stored = await person.page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]));
  expect(!stored.includes(text), `the browser stores "${text}" unencrypted`);
}

async function aKeptForm() {
  const ann = await comes();
  const endSession = async () => {
    await ann.page.evaluate(() => fetch('/api/v1/house/sign-out', { method: 'POST' }));
    await ann.sees('Unfinished forms are kept');
    await expectNotInStorage(ann, 'Rosa');
  };
  await signsIn(ann, 'ann');
  await ann.follow('Invite a patient');
  await ann.fill("Patient's name", 'Rosa Lindqvist');
  await ann.sees('Draft saved in this browser.');
  await ann.look();
  await endSession();
  await signsIn(ann, 'bob');
  await ann.field("Patient's name").waitFor();
  await ann.look();
  expect((await ann.field("Patient's name").inputValue()) === '', 'another person sees the form');
  await ann.fill("Patient's name", 'Walter Gruen');
  await endSession();
  await signsIn(ann, 'ann');
  await ann.sees('Draft saved in this browser.');
  expect((await ann.field("Patient's name").inputValue()) === 'Rosa Lindqvist', 'the form is lost');

  // The second click comes when the first has been answered, on whatever is there by then.
  await ann.press('Make the invitation');
  const another = ann.button('Another invitation');
  await another.dispatchEvent('click', { detail: 2 });
  await ann.look();
  expect(await another.isVisible(), 'the second click of a double click has pressed a button');
  await another.click();
  expect((await ann.field("Patient's name").inputValue()) === '', 'a form that was sent comes back');
}

async function aNoteInAnOutage() {
  const opensChart = async () => {
    const person = await comes({ width: 1280 });
    await signsIn(person, doctor);
    await person.follow('Nora Vik');
    return person;
  };
  const expectNote = async (person, text) => expect((await person.page.locator('textarea').inputValue()) === text, `the note is not "${text}"`);
  const first = await opensChart();
  const account = await first.page.locator('.account .who').boundingBox();
  expect(account.height < 80, `the doctor's name takes ${account.height} pixels`);
  await first.press('Write a note');
  await first.page.locator('textarea').fill('Dizzy.');
  await first.sees('Draft saved.');
  await net.daemon(hospital).stop();
  await first.page.locator('textarea').fill('Dizzy since Monday.');
  await first.sees("The hospital's server does not answer");
  await first.sees('Draft saved in this browser.');
  await net.start(hospital);
  await first.sees('Unfinished forms are kept');
  await expectNotInStorage(first, 'Dizzy');
  await signsIn(first, doctor);
  await expectNote(first, 'Dizzy since Monday.');

  // Signing out waits for a slow save, so another computer has the last words.
  await first.page.route('**/draft-save', (route) => setTimeout(() => route.continue().catch(() => {}), 500));
  await first.page.locator('textarea').fill('Dizzy since Monday. No palpitations.');
  await signsOut(first);
  await expectNote(await opensChart(), 'Dizzy since Monday. No palpitations.');
}

async function aNewcomer() {
  const { invitation } = await net.of(hospital, 'hospital', 'invite', '--role', 'doctor', '--name', 'dr-new.h4');
  const { invitation: elsewhere } = await net.of('h1', 'hospital', 'invite', '--role', 'doctor', '--name', 'dr-new.h1');
  const he = await comes({ width: 1280, locale: 'zh-CN', colorScheme: 'dark' });
  await he.press('我有邀请码');
  await he.look();
  const begins = async (text) => {
    await he.fill('邀请码', text);
    await he.fill('设置口令', passphrase);
    await he.fill('再次输入', passphrase);
    await he.press('开始使用');
  };
  await begins(elsewhere);
  await he.sees('h1');
  await begins(invitation);
  await he.sees('您的登录名是 dr-new.h4');
  await he.look();
  await he.follow('前往您的页面');
  await he.link(/new/i).first().waitFor();
  await he.look();
  await he.go('emergency');
  await he.sees('紧急访问 PIN');
  await he.look();
  for (const field of await he.page.locator('.card.warning input').all()) await field.fill('246810');
  await he.press('设置 PIN');
  await he.page.locator('.urgent input[type=password]').waitFor();
}

async function aSecurityKey() {
  const he = await comes();
  const devtools = await he.page.context().newCDPSession(he.page);
  await devtools.send('WebAuthn.enable');
  const options = { protocol: 'ctap2', transport: 'usb', hasUserVerification: true, isUserVerified: true, automaticPresenceSimulation: true };
  const { authenticatorId } = await devtools.send('WebAuthn.addVirtualAuthenticator', { options });
  await signsIn(he, doctor);
  await he.follow('Okafor');
  await he.sees(`You are signed in as ${doctor}`);
  await he.unfold('Add a security key');
  await he.fill('How do you call it?', 'blue <b>key</b>');
  await he.fill('Your passphrase', passphrase);
  await he.press('Add a security key');
  await he.sees('blue <b>key</b>, added on');
  await he.look();
  await signsOut(he);

  await signsIn(he, doctor);
  await he.link('Okafor').first().waitFor();
  await signsOut(he);
  // Without the key the passphrase is not enough, until the hospital says so.
  await devtools.send('WebAuthn.removeVirtualAuthenticator', { authenticatorId });
  await devtools.send('WebAuthn.addVirtualAuthenticator', { options });
  await signsIn(he, doctor);
  await he.sees('Now your security key');
  await he.look();
  expect((await net.call('hospital', 'lost-key', '--of', net.path('doctors', doctor))).removed === 1, 'no key was removed');
  await he.page.reload();
  await signsIn(he, doctor);
  await he.link('Okafor').first().waitFor();
}

async function aRequiredKey() {
  await somebody.page.context().close();
  await net.daemon(hospital).stop();
  net.serveOptions[hospital] = ['--security-keys', 'required'];
  await net.start(hospital);
  const ann = await comes();
  const devtools = await ann.page.context().newCDPSession(ann.page);
  await devtools.send('WebAuthn.enable');
  const options = { protocol: 'ctap2', transport: 'usb', hasUserVerification: true, isUserVerified: false };
  const { authenticatorId } = await devtools.send('WebAuthn.addVirtualAuthenticator', { options });
  await signsIn(ann, 'ann');
  await ann.sees('The security key did not answer');
  await ann.sees('In an emergency, do not wait');
  await ann.look();
  await devtools.send('WebAuthn.removeVirtualAuthenticator', { authenticatorId });
  await devtools.send('WebAuthn.addVirtualAuthenticator', { options: { ...options, isUserVerified: true } });
  await ann.press('Ask it again');
  await ann.sees('Invite a patient');

  // The session's last seconds.
  await ann.page.route('**/house/session', (route) => route.fulfill({ json: { ends_in: 4000, warning: 'Your session ends' } }));
  await ann.page.reload();
  await ann.page.getByText('Your session ends').waitFor();
}

async function whatTheEngineerSees() {
  const warnings = async () => (await net.of(hospital, 'hospital', 'status')).warnings.filter((one) => one.includes('tls.pem'));
  expect((await warnings()).length === 0, 'a good certificate is warned of');
  net.makeCertificate(5);
  expect((await warnings()).length === 1, 'nobody is warned of a certificate that ends');
  const refused = await net.attempt('hospital', 'serve', '--dir', net.path(hospital), '--pages', '0.0.0.0:7443', ...net.words);
  expect(refused.err.includes('--web-certificate'), refused.err);
}

try {
  await step('a devnet', () => net.settle());
  browser = await openBrowser();
  await step('a clerk signs in and out', aClerk);
  await step('a form outlasts its session', aKeptForm);
  await step('a note outlasts an outage and a sign-out', aNoteInAnOutage);
  await step('a newcomer begins', aNewcomer);
  await step('a security key', aSecurityKey);
  await step('a required security key', aRequiredKey);
  await step('what the engineer sees', whatTheEngineerSees);
  expect(wrong.length === 0, `what no page may do:\n${[...new Set(wrong)].join('\n')}`);
  await browser.close();
  await net.down();
  console.log('ok');
} catch (error) {
  console.error(`${hospital}: ${net.daemon(hospital).errors.split('\n').slice(-3).join(' | ')}`);
  if (somebody) console.error(`\nsomebody sees ${somebody.page.url()}:\n${await somebody.page.innerText('body').catch(String)}`);
  for (const one of new Set(wrong)) console.error(`wrong: ${one}`);
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
}
await browser?.close();
await net.reset();
