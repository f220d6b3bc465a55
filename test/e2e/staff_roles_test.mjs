// Calls every operation of the staff portal in every role, and checks the answers and the staff log.
//   node staff_roles_test.mjs BUILD
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';

// Whatever is not listed here must be refused to clerks and privacy officers.
const names = (text) => text.trim().split(/\s+/);
const forAll = names(`directory disputes doctors error-reports feeds invitations members namesakes numbers orders patients records
  refused-merges missing-care held paper-patients privacy-notice shares status`);
const rights = {
  clerk: names(`answer answer-report approve bind-number cancel-invitation cancel-order dismiss-merge erase finger-code finger-touch invite
    name-patient enrol-on-paper paper-card paper-done record-death remove-patient represent reset-pin settle-care unbind-number`),
  'privacy-officer': names('audit emergencies log logged-doctors review staff-log'),
};
const isAllowed = (role, name) => !rights[role] || forAll.includes(name) || rights[role].includes(name);

const net = new Devnet(forTest('staff-roles'));
const address = `127.0.0.1:${net.port + 48}`;
const hospital = (...args) => net.of('h1', 'hospital', ...args, '--lang', 'en');
const account = (name, ...more) => net.call('hospital', 'clerk', '--dir', net.path('h1'), '--name', name, ...more);
const passphrase = 'four words nobody guesses';
const create = (name, ...more) => account(name, '--new-passphrase-file', net.path('staff-passphrase'), ...more);
const logged = async (...filter) => (await hospital('staff-log', ...filter)).entries;
net.serveOptions.h1 = ['--pages', address, '--doctors', net.path('portal', 'doctors')];

async function request(cookie, path, body) {
  const headers = { cookie, 'content-type': 'application/json', 'accept-language': 'en' };
  const response = await fetch(`http://${address}/api/v1/${path}`, { method: body === undefined ? 'GET' : 'POST', headers, body });
  return { ...(await response.json()), status: response.status, cookie: response.headers.get('set-cookie')?.split(';')[0] };
}

async function signIn(name) {
  const { cookie, detail } = await request('', `house/sign-in?name=${name}`, passphrase);
  assert.ok(cookie, detail);
  return {
    request: (path, body) => request(cookie, path, body),
    call: (operation, input = {}) => request(cookie, `hospital/${operation}`, JSON.stringify(input)),
  };
}

// Each account is named after its role.
async function createAccounts() {
  writeFileSync(net.path('staff-passphrase'), passphrase, { mode: 0o600 });
  await create('clerk');
  for (const role of ['privacy-officer', 'operator']) await create(role, '--role', role);
  // Earlier releases stored nothing but the keystore.
  mkdirSync(net.path('h1', 'clerks', 'unassigned'), { mode: 0o700 });
  cpSync(net.path('h1', 'clerks', 'clerk', 'keystore'), net.path('h1', 'clerks', 'unassigned', 'keystore'));
}

// Returns the least input that fits a schema. An upload's id serves as a text and as a file.
function sampleOf(schema, file) {
  if (schema.enum) return schema.enum[0];
  if (schema.type === 'object')
    return Object.fromEntries((schema.required ?? []).map((key) => [key, sampleOf(schema.properties[key], file)]));
  if (schema.type === 'array') return Array(schema.minItems || 1).fill(sampleOf(schema.items, file));
  return { boolean: true, integer: schema.minimum ?? 1 }[schema.type] ?? file;
}

async function callOperation(session, role, { operationId: name, requestBody, 'x-writes': writes }) {
  const upload = await session.request('files?name=file', 'text');
  assert.equal(upload.status, role === 'privacy-officer' ? 403 : 200);
  const special = { rotate: { cancel: true }, invite: { role: 'patient' }, 'finger-touch': { picture: upload.file } };
  const input = special[name] ?? sampleOf(requestBody.content['application/json'].schema, upload.file ?? 'text');
  if (input.born) input.born = '1950-03-02';
  const { status, detail } = await session.call(name, input);
  assert.ok((isAllowed(role, name) ? [200, 409] : [403]).includes(status), `${role}, ${name}: ${status} ${detail}`);
  return { name, status, mustBeLogged: status === 403 || writes };
}

async function storedState() {
  const lists = ['patients', 'invitations', 'doctors', 'numbers', 'orders', 'identifiers', 'refused-merges'];
  const state = [readdirSync(net.path('h1', 'licences')), (await hospital('records')).records.length];
  for (const list of lists) state.push(await hospital(list));
  return state;
}

async function everyOperationAs(role) {
  const session = await signIn(role);
  const { paths } = await session.request('openapi.json');
  const operations = Object.entries(paths).flatMap(([path, { post }]) => (path.startsWith('/api/v1/hospital/') ? [post] : []));
  assert.ok(operations.length > 40);
  const me = await session.request('me');
  assert.deepEqual(
    [me.role, me.operations.sort()],
    [
      role,
      operations
        .map((one) => one.operationId)
        .filter((name) => isAllowed(role, name))
        .sort(),
    ],
  );

  const mayWrite = (one) => one['x-writes'] && isAllowed(role, one.operationId);
  const [before, calls] = [await storedState(), []];
  for (const one of operations.filter((one) => !mayWrite(one))) calls.push(await callOperation(session, role, one));
  assert.deepEqual(await storedState(), before, 'a read or a refused operation changed something');
  for (const one of operations.filter(mayWrite)) calls.push(await callOperation(session, role, one));

  const entries = await logged('--account', role);
  const outcomes = { 200: ['done', 'ordered'], 403: ['refused'], 409: ['failed'] };
  for (const { name, status } of [{ name: 'sign-in', status: 200 }, ...calls.filter((one) => one.mustBeLogged)]) {
    const entry = entries.find((one) => one.action.replace(' ', '-') === name);
    assert.ok(outcomes[status].includes(entry?.outcome), `${role}, ${name}: ${status} is logged as ${entry?.outcome}`);
    assert.deepEqual([entry.role, entry.channel], [role, 'portal']);
  }
  for (const name of ['apply', 'close', 'token-make', 'clerk', 'lost-key']) assert.equal((await session.call(name)).status, 404);
}

async function everyRole() {
  for (const role of ['clerk', 'privacy-officer', 'operator', 'unassigned']) await everyOperationAs(role);
  const commands = (await logged('--kind', 'change')).filter((one) => one.channel === 'command-line').map((one) => one.action);
  for (const name of ['clerk', 'identifiers']) assert.ok(commands.includes(name), name);
}

async function powers() {
  const clerk = await signIn('clerk');
  await hospital('identifiers', '--system', 'urn:example:mrn');
  for (const [name, input] of [
    ['expel', { hospital: 'h4' }],
    ['rules', { admissions: 5000 }],
    ['identifiers', { none: true }],
    ['invite', { role: 'hospital', name: 'h5', out: 'token' }],
    ['invite', { role: 'miner', name: 'm5', out: 'token' }],
    ['invite', { role: 'doctor', name: 'dr-lee.h1', version: 2 }],
    ['invite', { role: 'doctor', name: 'dr-long.h1', days: 3660 }],
    ['invite', { role: 'patient', authority: address }],
    ['doctors', { node: [`h2=${address}`] }],
  ]) {
    assert.equal((await clerk.call(name, input)).status, 403, JSON.stringify(input));
  }
  assert.deepEqual((await hospital('identifiers')).systems, ['urn:example:mrn']);
  assert.equal((await clerk.call('invite', { role: 'hospital', name: 'h5' })).status, 409);
  assert.equal((await clerk.call('finger-touch', { picture: net.path('h1', 'member') })).status, 400);
}

async function uploadsAreBounded() {
  await create('uploader');
  const clerk = await signIn('uploader');
  for (let i = 0; i <= 64; ++i) assert.equal((await clerk.request('files?name=file', 'text')).status, i < 64 ? 200 : 507);
  await eventually('the refusal is logged', async () =>
    (await logged('--account', 'uploader')).some((one) => one.action === 'upload' && one.outcome === 'refused'),
  );
}

async function logins() {
  const clerk = await signIn('clerk');
  for (const name of ['..', '.', '.hospital']) {
    assert.match((await clerk.call('invite', { role: 'doctor', name })).detail, /not a valid user name/);
    await assert.rejects(hospital('invite', '--role', 'doctor', '--name', name), /not a valid user name/);
  }
  const begin = async (name) =>
    request('', 'house/begin', `${passphrase}\n${(await hospital('invite', '--role', 'doctor', '--name', name)).invitation}`);
  assert.match((await begin('clerk')).detail, /already signs in as clerk/);
  assert.equal((await begin('dr-new.h1')).status, 200);
  await assert.rejects(create('dr-new.h1', '--lang', 'en'), /already signs in as dr-new.h1/);
  assert.deepEqual(readdirSync(net.path('portal')), ['doctors']);
  assert.equal((await logged('--action', 'start-doctor'))[0].account, 'dr-new.h1');
}

async function givingARole() {
  const warnings = async () => (await hospital('status')).warnings.join('\n');
  assert.match(await warnings(), /have no role.*: unassigned\./);
  const earlier = await signIn('unassigned');
  await account('unassigned', '--role', 'clerk');
  assert.ok([401, 403].includes((await earlier.call('identifiers')).status));
  await eventually('the session ends', async () => /role was changed/.test((await earlier.request('me')).detail));
  assert.equal((await (await signIn('unassigned')).request('me')).role, 'clerk');
  assert.doesNotMatch(await warnings(), /have no role/);
}

async function requiredKeysOutlastARestore() {
  await net.daemon('h1').stop();
  const usual = net.serveOptions.h1;
  net.serveOptions.h1 = [...usual, '--security-keys', 'required'];
  await net.start('h1');
  await hospital('backup', '--out', net.path('backup'));
  await net.daemon('h1').stop();
  rmSync(net.path('h1'), { recursive: true });
  await hospital('restore', '--from', net.path('backup'), '--old-machine-is-off');
  net.serveOptions.h1 = usual;
  await net.start('h1');

  const asked = await request('', 'house/sign-in?name=dr-new.h1', passphrase);
  assert.deepEqual([asked.enrol, asked.cookie], ['dr-new.h1', undefined]);
  assert.match(
    (await hospital('status')).warnings.join('\n'),
    /even in an emergency: dr-new.h1, clerk, operator, privacy-officer, unassigned, uploader\./,
  );
  await net.call('hospital', 'lost-key', '--of', net.path('portal', 'doctors', 'dr-new.h1'));
  await signIn('dr-new.h1');
  assert.match((await logged('--action', 'lost-key'))[0].details, /dr-new.h1/);
}

await runAndReset(net, async () => {
  await net.up();
  for (const step of [createAccounts, everyRole, powers, uploadsAreBounded, logins, givingARole, requiredKeysOutlastARestore]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
});
