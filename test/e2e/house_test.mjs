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
    symlinkSync(this.path(doctor), this.path('doctors', doctor));
    writeFileSync(this.path('words'), `${passphrase}\n`);
    await this.call('hospital', 'clerk', '--dir', this.path(hospital), '--name', 'ann', '--new-passphrase-file', this.path('words'));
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

async function aKeptForm() {
  const ann = await comes();
  const endSession = async () => {
    await ann.page.evaluate(() => fetch('/api/v1/house/sign-out', { method: 'POST' }));
    await ann.page.getByText('Your form is kept').waitFor();
    expect(!(await ann.page.locator('nav').isVisible()), 'the page is shown without a session');
  };
  const signInOver = async (name) => {
    await ann.page.getByLabel('Your name here').fill(name);
    await ann.page.locator('input[type=password]').fill(passphrase);
    await ann.page.keyboard.press('Enter');
    await ann.page.locator('nav').waitFor();
  };
  await signsIn(ann, 'ann');
  await ann.follow('Invite a patient');
  await ann.fill("Patient's name", 'Rosa Lindqvist');
  await endSession();
  await signInOver('ann');
  expect((await ann.field("Patient's name").inputValue()) === 'Rosa Lindqvist', 'the form is lost');
  await endSession();
  await signInOver(doctor);
  expect((await ann.page.getByLabel("Patient's name").count()) === 0, 'another person sees the form');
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
  await he.link(/new/i).first().waitFor();
  await he.look();
}

async function aSecurityKey() {
  const he = await comes();
  const devtools = await he.page.context().newCDPSession(he.page);
  await devtools.send('WebAuthn.enable');
  const options = { protocol: 'ctap2', transport: 'usb', hasUserVerification: true, isUserVerified: true, automaticPresenceSimulation: true };
  const { authenticatorId } = await devtools.send('WebAuthn.addVirtualAuthenticator', { options });
  await signsIn(he, doctor);
  await he.follow('Okafor');
  await he.unfold('Your name here');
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
  await ann.page.locator('#face[inert]').waitFor();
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
