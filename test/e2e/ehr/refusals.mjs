// What the portal refuses in a launch, in linking an account, and after single sign-on. Each refusal names its reason.
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { until } from '../../../tools/devnet/patience.mjs';
import { BareBrowser, isRefused } from './client.mjs';

const needsPassphrase = 'this needs your passphrase';
const soon = (status, words, request) =>
  until(`status ${status} with "${words}"`, request, { holds: (answer) => answer.status === status && answer.text.includes(words) });

async function readerOf(net, patient = 'nora') {
  const reader = new BareBrowser(net);
  const { status, text } = await reader.launch(patient);
  assert.equal(status, 200, text);
  return reader;
}

export async function wrongSettings(net) {
  for (const [name, value, words] of [
    ['oidc-issuer', 'http://idp.example', /oidc-issuer.*https/],
    ['oidc-redirect-uri', `${net.portal}/`, /launch\/back/],
    ['ehr-origins', 'https://*.example', /wildcard/],
    ['oidc-secret-file', net.path('none'), /cannot be read/],
    ['oidc-secret-file', '/dev/null', /first line of this file is empty/],
    ['oidc-ca', '/dev/null', /no certificate in PEM form/],
    ['oidc-client-id', undefined, /requires oidc-client-id/],
  ]) {
    net.configure({ [name]: value });
    await assert.rejects(net.call('hospital', 'serve', '--dir', net.path('h1'), ...net.serveOptions.h1, '--check'), words);
  }
}

export async function wrongLinks(net) {
  const [lee, kim, ann] = await Promise.all(['dr-lee', 'dr-kim', 'ann'].map((name) => new BareBrowser(net).signIn(name)));
  isRefused(await ann.house('sign-on/link', net.passphrase), 403, 'only doctors');
  isRefused(await ann.house('sign-on/patient?ticket=0'), 403, 'only doctors');
  isRefused(await kim.house('sign-on/link', 'a wrong guess'), 403, 'is not right');
  const ticket = await kim.beginLink();
  isRefused(await lee.house(`sign-on/confirm?ticket=${ticket}`), 403, 'began in another browser');
  isRefused(await kim.house(`sign-on/confirm?ticket=${ticket}`), 409, 'already linked to another doctor');

  const linkWith = async (claims) => {
    net.ehr.faults = { claims };
    const answer = await kim.follow((await kim.house('sign-on/link', net.passphrase)).json.url);
    net.ehr.faults = {};
    return answer;
  };
  isRefused(await linkWith({ auth_time: Math.floor(Date.now() / 1000) - 10_800 }), 403, 'used an earlier sign-in');
  const fhirUser = `${net.ehr.issuer}/other/Practitioner/lee`;
  isRefused(await linkWith({ auth_time: undefined, fhirUser }), 403, 'does not say whose account');
  assert.ok(!net.ehr.requests.some((path) => path.startsWith('/other/')), 'the access token has left the FHIR server');
  // Either the name or the time of the sign-in is enough.
  for (const claims of [{ fhirUser }, { auth_time: undefined, fhirUser: `${net.ehr.fhir}/Practitioner/lee` }])
    assert.match((await linkWith(claims)).url.hash, /^#link=/);
  for (const one of [lee, kim]) await one.house('sign-out');
}

export async function withoutAnEhr(net) {
  await net.restartWith({ 'single-sign-on': 'yes', 'ehr-fhir': undefined, 'ehr-origins': undefined });
  const kim = await new BareBrowser(net).signIn('dr-kim');
  assert.equal((await kim.house(`sign-on/candidate?ticket=${await kim.beginLink()}`)).json.account, 'lee@hospital.example');
}

export async function wrongLaunches(net) {
  const { ehr } = net;
  const now = Math.floor(Date.now() / 1000);
  for (const [faults, words] of [
    [{ claims: { iss: 'https://other.example' } }, 'ID token is from another issuer'],
    [{ claims: { aud: 'another-app' } }, 'ID token is for another audience'],
    [{ claims: { exp: now - 3600 } }, 'ID token has expired'],
    [{ claims: { nonce: 'another' } }, 'nonce of another sign-in'],
    [{ isUnsigned: true }, 'ID token is not signed'],
    [{ patient: '' }, 'named no patient'],
    [{ patient: '../Practitioner/lee' }, 'malformed patient id'],
    [{ patient: 'omar' }, 'HTTP status 403'],
  ]) {
    const reader = await readerOf(net);
    ehr.faults = faults;
    isRefused(await reader.follow(ehr.launchUrl('nora')), 403, words);
    ehr.faults = {};
    assert.equal((await reader.me()).status, 401, `the earlier sign-in outlasts: ${words}`);
  }

  const browser = new BareBrowser(net);
  const before = ehr.requests.length;
  const elsewhere = await browser.send(`/launch?${new URLSearchParams({ iss: `${ehr.issuer}/<b>`, launch: '1' })}`);
  isRefused(elsewhere, 403, 'another issuer than the configured EHR');
  assert.deepEqual([elsewhere.text.includes('<b>'), ehr.requests.length], [false, before]);
  isRefused(await browser.follow(`/launch?iss=${ehr.fhir}/&launch=unknown`), 403, 'invalid_request');
  await until("the log has the provider's description", () => net.daemon('h1').errors.includes('no such launch'));
  ehr.faults = { discovery: { issuer: 'https://other.example' } };
  isRefused(await browser.follow(ehr.launchUrl('nora')), 503, 'discovery document names another issuer');
  ehr.faults = {};

  const mixedUp = await browser.callback('nora');
  mixedUp.searchParams.set('iss', 'https://other.example');
  isRefused(await browser.send(mixedUp), 403, 'answer is from another issuer');
  isRefused(await new BareBrowser(net).send(await browser.callback('nora')), 400, 'began in another browser');
  const used = await browser.callback('nora');
  assert.equal((await browser.send(used)).next.pathname, '/chart');
  isRefused(await browser.send(used), 400, 'state of this sign-in is unknown, was already used');
  const withUsedCode = await browser.callback('nora');
  withUsedCode.searchParams.set('code', used.searchParams.get('code'));
  isRefused(await browser.send(withUsedCode), 403, 'code, which was already used');

  // Some EHRs leave the issuer and its keys out of their own discovery document.
  ehr.faults = { discovery: { issuer: undefined, jwks_uri: undefined } };
  assert.equal((await browser.launch('omar')).json.born, '1975-11-02');
  ehr.faults = {};
  await browser.house('sign-out');
}

async function onlyReads(net, reader) {
  const known = net.identities.nora;
  const allowed = [];
  for (const path of Object.keys((await reader.send('/api/v1/openapi.json')).json.paths).filter((one) => one.includes('/doctor/'))) {
    const name = path.split('/').pop();
    const answer = await reader.call(name, { 'no such key': 1 });
    if (answer.status === 400) allowed.push(name);
    else isRefused(answer, 403, needsPassphrase);
  }
  assert.equal(
    allowed.sort().join(' '),
    'ask chart directory fetch find grants meet patients refresh results show status sync timeline written',
  );
  isRefused(await reader.call('note', { known, text: 'Not by the doctor' }), 403, needsPassphrase);
  isRefused(await reader.call('ask', { known, purpose: 'care', colleague: 'dr-chen.h2' }), 403, needsPassphrase);
  isRefused(await reader.call('ask', { known, purpose: 'care', wait: true, out: 'x' }), 403, needsPassphrase);
  isRefused(await reader.call('chart', { case: '1' }), 403, needsPassphrase);
  for (const what of ['new-key', 'passphrase', 'remove-key', 'add-key', 'sign-on/link', 'sign-on/unlink'])
    isRefused(await reader.house(what, net.passphrase), 403, needsPassphrase);
  assert.equal((await reader.call('status', {}, { origin: undefined })).status, 403);
  assert.equal((await reader.call('status', {}, { origin: net.ehr.issuer })).status, 403);
  await soon(200, 'Penicillin', () => reader.call('chart', { known }));
}

export async function readerBesideThePassphrase(net) {
  const known = net.identities.nora;
  const reader = await readerOf(net);
  await onlyReads(net, reader);

  const full = await new BareBrowser(net).signIn('dr-lee');
  const written = await full.call('note', { known, text: 'Seen on the ward' });
  assert.equal(written.status, 200, written.text);
  assert.notEqual((await reader.me()).json.draft_key, (await full.me()).json.draft_key);
  isRefused(
    await full.call('draft-save', { known, form: 'note', text: 'Left in a tab', author: 'doctor:dr-chen.h2#1' }),
    409,
    'another doctor',
  );
  await onlyReads(net, reader);
  isRefused(await full.call('note', { known, text: 'In a frame' }, { 'x-in-frame': '1' }), 403, needsPassphrase);
  assert.equal((await full.call('backup', { out: 'all.backup' })).status, 200);
  assert.equal((await full.send('/content/all.backup')).status, 200);
  assert.equal((await reader.send('/content/all.backup')).status, 409);
  const ownNote = `/content/written/${readdirSync(net.path('dr-lee', 'received', 'written'))[0]}`;
  assert.equal((await reader.send(ownNote)).status, 200);

  const authorization = `Bearer ${(await full.call('token-make', { name: 'ehr', may: ['read'] })).json.report.token}`;
  const byToken = () => reader.send('/fhir/R4/Patient', { headers: { authorization } });
  assert.equal((await byToken()).status, 200);
  await full.house('sign-out');
  isRefused(await byToken(), 401, 'signed_out');
  await soon(200, 'Penicillin', () => reader.call('chart', { known }));
  isRefused(await byToken(), 401, 'signed_out');
  await soon(200, 'question', () => reader.call('ask', { known, purpose: 'care' }));

  await net.of('nora', 'patient', 'emergency', 'card', '--out', net.path('card'));
  await net.of('dr-lee', 'doctor', 'emergency', 'open', '--card', net.path('card'), '--reason', '1', ...net.withPin);
  for (const name of ['chart', 'timeline', 'results'])
    isRefused(await reader.call(name, { known }), 403, 'you have opened emergency access');
  assert.equal((await reader.send(ownNote)).status, 409);
  await soon(200, 'Latex', () => reader.call('chart', { known: net.identities.omar }));
}

export async function sharedComputer(net) {
  const computer = await new BareBrowser(net).signIn('dr-kim');
  await computer.launch('omar');
  assert.deepEqual([(await computer.me()).json.name, (await computer.me()).json.only_reads], ['dr-lee.h1', true]);
  await computer.house('sign-out');
  assert.equal((await computer.me()).status, 401, "the earlier doctor's session is still there");

  await computer.signIn('dr-lee');
  await computer.launch('omar');
  assert.equal((await computer.me()).json.only_reads, undefined);
  net.ehr.user = 'kim';
  isRefused(await computer.launch('omar'), 401, 'another user of the EHR');
  assert.equal((await computer.me()).status, 401);
  isRefused(await computer.follow('/launch'), 403, 'not linked');
  net.ehr.user = 'lee';
  assert.equal((await computer.follow('/launch')).url.pathname, '/');
  assert.equal((await computer.me()).json.only_reads, true);
}

export async function linksEnd(net) {
  const link = async () => {
    const full = await new BareBrowser(net).signIn('dr-lee');
    assert.equal((await full.link()).status, 200);
    return full;
  };
  const hasEnded = async (reader, words = 'not linked') => {
    await soon(401, words, () => reader.me());
    isRefused(await new BareBrowser(net).follow('/launch'), 403, words);
  };
  let reader = await readerOf(net);
  await (await link()).house('sign-on/unlink');
  await hasEnded(reader);

  await link();
  reader = await readerOf(net);
  await net.of('dr-lee', 'doctor', 'change-passphrase', '--new-passphrase-file', net.path('passphrase'));
  await hasEnded(reader);

  await link();
  // A link outlasts a mistyped setting, and a start without single sign-on.
  await net.restartWith({ 'single-sign-on': 'yes', 'oidc-client-id': 'mistyped' });
  await net.restartWith({});
  await net.restartWith({ 'single-sign-on': 'yes' });
  reader = await readerOf(net);
  await net.desk('revoke', '--doctor', 'dr-lee.h1');
  await hasEnded(reader, 'no longer has access');
  isRefused(await new BareBrowser(net).follow(net.ehr.launchUrl('omar')), 403, 'no longer has access');

  const log = JSON.stringify(await net.desk('staff-log', '--kind', 'sign_in'));
  for (const words of ['method=passphrase', 'method=single-sign-on', 'link-account', 'unlink-account', 'subject=lee'])
    assert.ok(log.includes(words), words);
  await net.restartWith({});
  await until("the dismissed doctor's link is deleted", () => !existsSync(net.path('dr-lee', 'account-link')));
  isRefused(await new BareBrowser(net).follow('/launch'), 403, 'single sign-on is turned off');
}
