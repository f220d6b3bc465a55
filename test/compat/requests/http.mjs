// The requests of docs/reference/api.md and docs/operate/monitoring.md, of the staff portal, and of a health link.
import { scaled } from '../../../tools/devnet/patience.mjs';
import { clientOf, fhirClientOf, refused, since020, since030, waits } from './table.mjs';

const problem = (status) => ({ status, headers: { 'content-type': /^application\/problem\+json/ }, body: { detail: String } });
const reported = (report) => ({ status: 200, body: { report, lines: Array, troubles: Array, missing: '' } });
const json = { 'content-type': 'application/json' };

/** Opens a stream of server-sent events, and does the work. Returns its result, and the stream's text up to the first `news`. */
async function newsAfter({ origin, cookie }, work) {
  const response = await fetch(`${origin}/api/v1/events`, { headers: { cookie }, signal: AbortSignal.timeout(scaled()) });
  const done = await work();
  let text = '';
  for await (const piece of response.body.pipeThrough(new TextDecoderStream())) {
    text += piece;
    if (/news/.test(text)) break;
  }
  return { done, type: response.headers.get('content-type'), text };
}

/**
 * @param {import('../requests_test.mjs').World} world
 * @returns {import('./table.mjs').Row[]}
 */
export function apiRows({ apps, nora, gateway }) {
  const { patient, doctor, hospital } = apps;
  const kept = {};
  const upload = async () => {
    const answer = await doctor('POST api/v1/files?name=referral.txt', 'See a cardiologist.', {
      'content-type': 'application/octet-stream',
    });
    kept.file = answer.body.file;
    return answer;
  };
  const fetchGranted = async () => {
    const [{ grant }] = (await doctor('POST api/v1/doctor/grants', {})).body.report.grants;
    const answer = await doctor('POST api/v1/doctor/fetch', { grant, records: ['1.1'], out: 'shared' });
    const file = answer.body.report?.records[0]?.file;
    return file ? doctor(`GET content/${file.split('received/').at(-1)}`) : { ...answer, status: 'no file' };
  };
  const makeLink = async () => {
    const answer = await patient('POST api/v1/patient/health-link-create', { records: 'h2:1.1', hours: 1 });
    const { url, passcode } = answer.body.report;
    kept.link = {
      passcode,
      path: new URL(JSON.parse(Buffer.from(url.split('shlink:/')[1], 'base64url').toString()).url).pathname.slice(1),
    };
    return answer;
  };
  const openLink = (passcode) => clientOf(gateway, json)(`POST ${kept.link.path}`, { recipient: 'Dr Aas', passcode });
  const writeAllergy = () => doctor('POST api/v1/doctor/allergy', { known: nora.identity, substance: 'Penicillin' });
  return [
    [since020, 'me', () => patient('GET api/v1/me'), { status: 200, body: { party: 'patient' } }],
    [since030, 'me at a hospital', () => hospital('GET api/v1/me'), { status: 200, body: { role: 'operator', operations: Array } }],
    [
      since020,
      'OpenAPI',
      () => patient('GET api/v1/openapi.json'),
      {
        body: {
          openapi: /^3\.1/,
          paths: { '/api/v1/patient/grant': { post: { 'x-writes': true } }, '/api/v1/patient/biometrics-enrol': Object },
        },
      },
    ],
    [
      since020,
      "a patient's operation",
      () => patient('POST api/v1/patient/records', {}),
      reported({ records: [{ place: '1.1', origin: 'system' }] }),
    ],
    [since020, 'offline', () => patient('POST api/v1/patient/status', { offline: true }), reported({ identity: nora.identity })],
    [
      since020,
      "a hospital's operation",
      () => hospital('POST api/v1/hospital/patients', {}),
      reported({ patients: [{ known_as: nora.name }] }),
    ],
    [since020, 'an upload', upload, { status: 200, body: { file: String } }],
    [
      since020,
      "a doctor's operation with the upload",
      () => doctor('POST api/v1/doctor/write', { known: nora.identity, files: [kept.file] }),
      reported({ records: [{ title: 'referral.txt', place: String, htxm: String }] }),
    ],
    [
      since020,
      'events',
      () => newsAfter(patient, writeAllergy),
      { done: reported({ records: [{ place: String }] }), type: /^text\/event-stream/, text: /news/ },
    ],
    [since020, "a patient's record", () => patient('GET content/h2:1.1'), { status: 200, text: /Haemoglobin/ }],
    [
      since020,
      'as a download',
      () => patient('GET content/h2:1.1?download'),
      { status: 200, headers: { 'content-disposition': /^attachment/ } },
    ],
    [since020, 'the IPS', () => patient('GET content/summary'), { status: 200, text: /"Composition".*Penicillin/s }, waits],
    [since020, 'a file that a doctor has fetched', fetchGranted, { status: 200, text: /Haemoglobin/ }],

    [since020, 'invalid input', () => patient('POST api/v1/patient/records', { shoe: 42 }), problem(400)],
    [since020, 'no cookie', () => patient('POST api/v1/patient/records', {}, { cookie: '' }), problem(401)],
    [since020, 'another site', () => patient('POST api/v1/patient/records', {}, { origin: 'https://other.example' }), problem(403)],
    [since020, 'an operation that fails', () => patient('POST api/v1/patient/read', { record: 'h2:99.1', out: 'none' }), problem(409)],
    [
      since020,
      'in Chinese',
      () => patient('POST api/v1/patient/records', {}, { cookie: '', 'accept-language': 'zh' }),
      { text: /\p{Script=Han}/u },
    ],

    [since030, 'a health link', makeLink, reported({ state: 'open', passcode: /^\d{6}$/ })],
    [since030, 'a wrong passcode', () => openLink('wrong'), { status: 401, body: { remainingAttempts: 9 } }],
    [
      since030,
      'its manifest',
      () => openLink(kept.link.passcode),
      { body: { files: [{ contentType: 'application/fhir+json', embedded: String }] } },
    ],
  ];
}

/**
 * @param {{ origin: string, token: string, passphrase: string }} portal The token is dr-chen's, and the passphrase is also the clerk's.
 * @param {{ id: string, name: string, number: string }} nora a patient whom dr-chen knows
 * @returns {import('./table.mjs').Row[]}
 */
export function portalRows(portal, nora) {
  const session = { ...json, cookie: '' };
  const ask = clientOf(portal.origin, session);
  const fhir = fhirClientOf(`${portal.origin}/fhir/R4`, portal.token);
  const signIn = async (name) => {
    const answer = await ask(`POST api/v1/house/sign-in?name=${name}`, portal.passphrase);
    session.cookie = answer.headers['set-cookie']?.split(';')[0];
    return answer;
  };
  const change = `${portal.passphrase}\nfour other words entirely`;
  return [
    [since020, 'a wrong passphrase', () => ask('POST api/v1/house/sign-in?name=ann', 'not the passphrase'), problem(403)],
    [since020, 'a doctor signs in', () => signIn('dr-chen'), { status: 200, body: { name: 'dr-chen' } }],
    [since020, 'who is signed in', () => ask('GET api/v1/house'), { status: 200, text: /dr-chen/ }],
    [since030, 'when the session ends', () => ask('GET api/v1/house/session'), { status: 200, body: { ends_in: Number } }],
    [since020, "the doctor's operation", () => ask('POST api/v1/doctor/grants', {}), reported({ grants: Array })],
    [
      since020,
      'FHIR by record number',
      () => fhir(`GET Patient?identifier=H2|${nora.number}`),
      { body: { entry: [{ resource: { id: nora.id } }] } },
    ],
    [since020, 'FHIR does not write', () => fhir('POST Condition', { resourceType: 'Condition' }), refused(403)],
    [since020, 'a sign-out', () => ask('POST api/v1/house/sign-out').then(() => ask('POST api/v1/doctor/grants', {})), problem(401)],
    [since020, 'FHIR after it', () => fhir('GET Patient'), refused(401, 'signed_out')],
    [since020, 'a clerk signs in', () => signIn('ann'), { status: 200 }],
    [since020, "the clerk's operation", () => ask('POST api/v1/hospital/patients', {}), reported({ patients: [{ known_as: nora.name }] })],
    [
      since020,
      'a question for a new security key',
      () => ask('POST api/v1/house/new-key', portal.passphrase),
      { body: { question: String } },
    ],
    [since020, 'a new passphrase', () => ask('POST api/v1/house/passphrase', change).then(() => signIn('ann')), problem(403)],
  ];
}

/**
 * @param {import('../requests_test.mjs').World} world
 * @returns {import('./table.mjs').Row[]}
 */
export function publicRows({ gateway, metrics, note }) {
  const [ask, monitor] = [clientOf(gateway), clientOf(metrics)];
  const kept = {};
  const keep = async (name, line) => {
    const answer = await ask(line);
    kept[name] = answer.body;
    return answer;
  };
  const block = () => kept.record.blocks[0];
  const header = { height: Number, hash: String, previous: String, time: Number, header: String };
  const names = ['info', 'ready', 'sup_height', 'med_final_height', 'records_unpublished', 'record_requests_total', 'patients', 'records'];
  return [
    [since020, 'the explorer', () => ask('GET chain'), { status: 200, headers: { 'content-type': /^text\/html/ } }],
    [since020, 'its JSON', () => keep('chain', 'GET chain.json'), { status: 200, body: { network: String, hospitals: [{ name: 'h2' }] } }],
    [since020, 'by Accept', () => ask('GET chain', undefined, { accept: 'application/json' }), { body: { network: String } }],
    [
      since020,
      "a record's block",
      () => keep('record', `GET chain/record/${note.htxm}.json`),
      { body: { record: note.htxm, blocks: [{ height: Number, hash: String, time: Number, final: true }] } },
      waits,
    ],
    [
      since020,
      'a MED block',
      () => ask(`GET chain/med/${block().height}.json`),
      { body: { ...header, chain: 'med', contents: { records: Number } } },
    ],
    [
      since020,
      'by its hash',
      () => ask(`GET chain/med/${block().height}/${block().hash}.json`),
      { body: { hash: (hash) => hash === block().hash } },
    ],
    [since020, 'a receipt', () => ask(`GET chain/med/${block().height}/receipt.json`), { body: { above: Array, anchor: String } }, waits],
    [since020, 'a SUP block', () => ask('GET chain/sup/1.json'), { body: { ...header, chain: 'sup', height: 1, signers: Array } }],
    [since020, 'a search', () => ask(`GET chain/search.json?q=${note.htxm}`), { status: 200, text: new RegExp(note.htxm) }],
    [
      since020,
      'the genesis at a permanent address',
      () => ask(`GET chain/genesis?network=${kept.chain.network}`),
      { status: 200, headers: { 'cache-control': /max-age=31536000/ } },
    ],
    [since020, 'a range of it', () => ask('GET chain/genesis', undefined, { range: 'bytes=0-3' }), { status: 206 }],
    [since020, 'another network', () => ask('GET chain.json?network=00'), { status: 404 }],
    [since030, "the hospitals' names", () => ask('GET chain/hospitals.json'), { status: 200, body: Object, text: /h2/ }],
    [since020, 'the browser wallet', () => ask('GET wallet/'), { status: 200, headers: { 'content-type': /^text\/html/ } }],

    [since020, '/healthz', () => monitor('GET healthz'), { status: 200 }],
    [since020, '/readyz', () => monitor('GET readyz'), { status: 200 }, waits],
    [since020, '/metrics', async () => (await monitor('GET metrics')).text.match(/(?<=^caduceus_)\w+/gm), names],
    [since030, "the feeds' metrics", () => monitor('GET metrics'), { text: /^caduceus_feed_entries_total/m }, waits],
  ];
}
