// The requests of docs/connect/fhir.md, to the agent of a doctor whose hospital has declared no identifier system.
import { gzipSync } from 'node:zlib';
import { resourcesOf } from '../../e2e/fhir/agent.mjs';
import { bundle, entriesWith, fhirClientOf, just, refused, since020, since030, since040, waits } from './table.mjs';

const ehr = 'urn:oid:2.999.4.2';
const own = { system: ehr, value: '55120' };
const byOwn = { reference: `Patient?identifier=${ehr}|55120` };
const condition = (text, subject, more) => ({ resourceType: 'Condition', code: { text }, subject, recordedDate: '2026-02-01', ...more });
const patient = (identifier, given = ['Nora'], birthDate = '1961-05-14') => ({
  resourceType: 'Patient',
  id: 'p7',
  name: [{ family: 'Vik', given }],
  birthDate,
  identifier,
});
const about = (person, text) => bundle('transaction', person, condition(text, { reference: 'Patient/p7' }));
const ours = (id) => ({ system: 'urn:ietf:rfc:3986', value: `caduceus:patient:${id}:1` });

/**
 * Returns the requests by which an EHR links its own identifier to a patient, and then names the patient by it.
 * @param {ReturnType<typeof fhirClientOf>} ask
 * @param {string} id the id of Nora Vik, born 1961-05-14, at the agent
 * @returns {import('./table.mjs').Row[]}
 */
export function ownIdentifierRows(ask, id) {
  const created = { status: 201, body: { subject: { reference: `Patient/${id}` } } };
  return [
    [
      since020,
      'an identifier that was never linked',
      () => ask('POST Condition', condition('Acne', byOwn)),
      refused(422, 'patient_unclear'),
    ],
    [since020, 'a Patient with both identifiers', () => ask('POST', about(patient([ours(id), own]), 'Gout')), entriesWith(201, 201)],
    [since020, 'a conditional reference by the own identifier', () => ask('POST Condition', condition('Migraine', byOwn)), created],
    [since020, 'a logical reference', () => ask('POST Condition', condition('Eczema', { identifier: own })), { status: 201 }],
    [since020, 'a Patient with only the own identifier', () => ask('POST', about(patient([own]), 'Asthma')), entriesWith(201, 201)],
    [
      since020,
      'the same with a middle name',
      () => ask('POST', about(patient([own], ['Nora', 'Marie']), 'Anaemia')),
      { status: 200, text: /patient_spelling/ },
    ],
    [
      since020,
      'another birth date',
      () => ask('POST', about(patient([own], ['Nora'], '1999-09-09'), 'Acne')),
      refused(422, 'patient_other'),
    ],
    [since020, 'a name alone', () => ask('POST', about(patient(undefined), 'Acne')), refused(422, 'patient_unclear')],
    [
      since020,
      'a search by the own identifier',
      () => ask(`GET Patient?identifier=${ehr}|55120`),
      { body: { entry: [{ resource: { id } }] } },
    ],
    [
      since020,
      'a chained search reads all of it back',
      () => found(ask, `Condition?patient.identifier=${ehr}|55120`),
      just('Gout', 'Migraine', 'Eczema', 'Asthma', 'Anaemia'),
    ],
  ];
}

/** Returns what a search finds: each resource's code as text, or else its type. */
async function found(ask, query, ...more) {
  const answer = await ask(/^POST /.test(query) ? query : `GET ${query}`, ...more);
  return answer.status === 200 ? resourcesOf(answer.body).map((one) => one.code?.text ?? one.resourceType) : answer;
}

/**
 * @param {import('../requests_test.mjs').World} world
 * @returns {import('./table.mjs').Row[]}
 */
export function doctorFhirRows({ agent, nora, ola, note, restartAgent, declareAtDoctorsHospital }) {
  const [ask, anonymous, reader, writer] = [agent.token, '', agent.readToken, agent.writeToken].map((one) => fhirClientOf(agent.base, one));
  const subject = { reference: `Patient/${nora.id}` };
  const search = (query) => found(ask, `Observation?patient=${nora.id}&${query}`);
  const result = (text, code, value, effectiveDateTime, more) => ({
    resourceType: 'Observation',
    status: 'final',
    code: { text, coding: [{ system: 'http://loinc.org', code }] },
    subject,
    effectiveDateTime,
    valueQuantity: { value, unit: 'mmol/L' },
    ...more,
  });
  const potassium = result('Potassium', '2823-3', 5.9, '2026-03-04T06:30:00+08:00');
  const sodium = result('Sodium', '2951-2', 140, '2023-01-01', { identifier: [{ system: 'urn:example:lab', value: 'S1' }] });
  const visit = {
    resourceType: 'Encounter',
    status: 'finished',
    class: { code: 'AMB' },
    subject,
    identifier: [{ system: ehr, value: 'V1' }],
  };
  const order = { resourceType: 'MedicationRequest', status: 'active', intent: 'order', subject };
  const medicine = { resourceType: 'Medication', id: 'm', code: { text: 'Metformin' } };
  const letter = '%PDF-1.4 a letter';
  const pdf = { 'content-type': 'application/pdf', 'x-security-context': subject.reference };
  const bytes = { accept: '*/*' };
  const form = { 'content-type': 'application/x-www-form-urlencoded' };
  const kept = {};
  const keep = async (name, sent) => {
    const answer = await sent;
    kept[name] = answer.body;
    return answer;
  };
  const stored = () => `Observation/${kept.potassium.id}`;
  return [
    [
      since020,
      'metadata',
      () => anonymous('GET metadata'),
      { status: 200, body: { resourceType: 'CapabilityStatement', fhirVersion: '4.0.1' } },
    ],
    [since020, 'no token', () => anonymous('GET Patient'), refused(401)],
    [since020, 'an error in Chinese', () => anonymous('GET Patient', undefined, { 'accept-language': 'zh' }), { text: /令牌/ }],
    [since020, 'a token that may not write', () => reader('POST Observation', potassium), refused(403)],
    [since020, 'a token that may not read', () => writer('GET Patient'), refused(403)],
    [
      since020,
      'a patient by name',
      () => ask('GET Patient?name=vik'),
      { body: { entry: [{ resource: { identifier: [ours(nora.id)] } }] } },
    ],

    ...ownIdentifierRows(ask, nora.id),
    [
      since020,
      'the own identifier after a restart',
      () => restartAgent().then(() => ask('POST Condition', condition('Vertigo', byOwn))),
      { status: 201, body: { subject } },
    ],

    [
      since020,
      'a resource',
      () => keep('potassium', ask('POST Observation', potassium)),
      { status: 201, headers: { location: /\/Observation\//, etag: String }, body: { id: String, meta: { versionId: String } } },
    ],
    [
      since020,
      'the same bytes again',
      () => ask('POST Observation', potassium),
      { status: 200, body: { id: (id) => id === kept.potassium.id } },
    ],
    [since020, 'gzip', () => ask('POST Observation', gzipSync(JSON.stringify(sodium)), { 'content-encoding': 'gzip' }), { status: 201 }],
    [since020, 'UTF-16', () => ask('POST Encounter', Buffer.from(`\ufeff${JSON.stringify(visit)}`, 'utf16le')), { status: 201 }],
    [
      since020,
      'a conditional create',
      () => ask('POST Observation', { ...sodium, status: 'amended' }, { 'if-none-exist': 'identifier=urn:example:lab|S1' }),
      { status: 200, body: { status: 'final' } },
    ],
    [
      since020,
      'a conditional reference',
      () => ask('POST Condition', condition('Sprain', subject, { encounter: { reference: `Encounter?identifier=${ehr}|V1` } })),
      { status: 201, body: { encounter: { reference: /^Encounter\/\w+$/ } } },
    ],
    [
      since020,
      'a transaction',
      () => ask('POST', bundle('transaction', medicine, { ...order, medicationReference: { reference: 'Medication/m' } })),
      entriesWith(201, 201),
    ],
    [
      since020,
      'a transaction with an entry about somebody else',
      () => ask('POST', bundle('transaction', condition('Acne', subject), condition('Acne', { reference: 'Patient/unknown' }))),
      refused(422),
    ],
    [
      since020,
      'a batch that writes, reads and deletes',
      () =>
        ask(
          'POST',
          bundle(
            'batch',
            condition('Cough', subject),
            { request: { method: 'GET', url: subject.reference } },
            { request: { method: 'DELETE', url: stored() } },
          ),
        ),
      entriesWith(201, 200, 405),
    ],
    [since020, 'a file', () => keep('file', ask('POST Binary', letter, pdf)), { status: 201, headers: { location: /\/Binary\// } }],
    [
      since020,
      'a file for nobody',
      () => ask('POST Binary', letter, { 'content-type': 'application/pdf' }),
      refused(422, 'patient_unclear'),
    ],
    [since020, 'PUT', () => ask(`PUT ${stored()}`, kept.potassium), refused(405)],
    [since020, 'DELETE', () => ask(`DELETE ${stored()}`), refused(405)],
    [since030, 'If-Match', () => ask('POST Observation', potassium, { 'if-match': 'W/"1"' }), refused(412)],

    [since020, 'a read', () => ask(`GET ${stored()}`), { status: 200, body: { subject, valueQuantity: { value: 5.9 } } }],
    [since020, 'an unknown id', () => ask('GET Observation/none'), refused(404)],
    [
      since020,
      'a version',
      () => ask(`GET ${stored()}`).then(({ body }) => ask(`GET ${stored()}/_history/${body.meta.versionId}`)),
      { status: 200 },
    ],
    [since020, 'by code and date', () => search('code=2823-3&date=ge2024'), just('Potassium')],
    [since020, 'by a local day', () => search('date=2026-03-04'), just('Potassium')],
    [since020, 'by system and code', () => search('code=http://loinc.org|2951-2'), just('Sodium')],
    [since020, ':not', () => search('code:not=2951-2'), just('Potassium')],
    [since020, ':text', () => search('code:text=sod'), just('Sodium')],
    [since020, ':missing', () => search('identifier:missing=true'), just('Potassium')],
    [since020, 'by quantity', () => search('value-quantity=gt100||mmol/L'), just('Sodium')],
    [since020, '_sort and _count', () => search('_sort=-date&_count=1'), just('Potassium')],
    [since020, '_lastUpdated', () => search('_lastUpdated=ge2020'), just('Potassium', 'Sodium')],
    [since020, '_id', () => found(ask, `Observation?_id=${kept.potassium.id}`), just('Potassium')],
    [since020, '_summary=count', () => ask(`GET Observation?patient=${nora.id}&_summary=count`), { body: { total: 2 } }],
    [
      since020,
      '_include',
      () => found(ask, `MedicationRequest?patient=${nora.id}&_include=MedicationRequest:medication`),
      just('MedicationRequest', 'Metformin'),
    ],
    [
      since020,
      '_revinclude',
      () => found(ask, `Encounter?patient=${nora.id}&_revinclude=Condition:encounter`),
      just('Encounter', 'Sprain'),
    ],
    [since020, 'a compartment', () => found(ask, `${subject.reference}/Observation`), just('Potassium', 'Sodium')],
    [since020, 'a search by POST', () => found(ask, 'POST Observation/_search', `patient=${nora.id}&code=2823-3`, form), just('Potassium')],
    [since020, 'an unknown parameter', () => ask('GET Patient?shoe=42', undefined, { prefer: 'handling=lenient' }), refused(400)],
    [since020, 'a search without a patient', () => ask('GET Observation'), refused(400)],
    [
      since020,
      '$everything',
      () => found(ask, `${subject.reference}/$everything`),
      ['Patient', 'Gout', 'Cough', 'Potassium', 'DocumentReference'],
    ],
    [
      since020,
      '$everything in pages, compressed',
      () => ask(`GET ${subject.reference}/$everything?_count=5`, undefined, { 'accept-encoding': 'gzip' }),
      { headers: { 'content-encoding': 'gzip' }, body: { link: [{ relation: 'next', url: String }] } },
    ],
    [
      since020,
      '$summary',
      () => ask(`GET ${subject.reference}/$summary`),
      { text: /Metformin/, body: { type: 'document', entry: [{ resource: { resourceType: 'Composition', section: Array } }] } },
    ],
    [
      since020,
      'the list of records',
      () => ask(`GET DocumentReference?patient=${nora.id}`),
      {
        body: {
          entry: [
            {
              resource: {
                id: note.htxm,
                status: 'current',
                extension: [{ url: 'caduceus:status', valueCode: 'current' }],
                content: [{ attachment: { url: `${agent.base}/Binary/${note.htxm}` } }],
              },
            },
          ],
        },
      },
    ],
    [
      since020,
      'a file as bytes',
      () => ask(`GET Binary/${kept.file.id}`, undefined, bytes),
      { text: letter, headers: { 'x-record-status': 'current' } },
    ],
    [
      since020,
      'a range of it',
      () => ask(`GET Binary/${kept.file.id}`, undefined, { ...bytes, range: 'bytes=1-3' }),
      { status: 206, text: 'PDF' },
    ],
    [
      since020,
      'a file as JSON',
      () => ask(`GET Binary/${kept.file.id}`),
      { body: { data: btoa(letter), meta: { tag: [{ system: 'caduceus:status' }] } } },
    ],
    [
      since020,
      'a record as a Bundle',
      () => ask(`GET ${kept.potassium.meta.source}`),
      { body: { resourceType: 'Bundle' }, text: /Potassium/ },
    ],
    [since020, 'Provenance', () => ask(`GET Provenance/${note.htxm}`), { body: { agent: [{ who: { display: 'dr-lee.h1' } }] } }, waits],
    [
      since020,
      'an update',
      () => ask('POST Observation', { ...kept.potassium, valueQuantity: { value: 4.1, unit: 'mmol/L' } }),
      { status: 201 },
    ],
    [since020, 'a search has only the update', () => search('code=2823-3&value-quantity=lt5'), just('Potassium')],
    [since020, '_history has both versions', () => found(ask, `${stored()}/_history`), just('Potassium', 'Potassium')],
    [
      since030,
      'the older version has a caution',
      () => ask(`GET ${stored()}`),
      { body: { meta: { tag: [{ system: 'caduceus:caution', code: 'may-not-be-current' }] } } },
    ],

    [
      since040,
      'the own identifier where the hospital has declared another system',
      () => declareAtDoctorsHospital('--system', 'urn:example:h1').then(() => ask('POST Condition', condition('Acne', byOwn))),
      { ...refused(422, 'patient_unclear'), text: /identifiers of urn:oid:2\.999\.4\.2 do not count/ },
    ],
    [
      since040,
      'the own identifier where the hospital allows others',
      () => declareAtDoctorsHospital('--system', 'urn:example:h1|(others)').then(() => ask('POST Condition', condition('Rosacea', byOwn))),
      { status: 201, body: { subject } },
    ],
    [
      since020,
      'the same identifier for a second patient',
      () => ask('POST', about({ ...patient([ours(ola.id), own]), name: [{ text: ola.name }], birthDate: ola.born }, 'Mumps')),
      entriesWith(201, 201),
    ],
    [
      since040,
      'an identifier that fits two patients',
      () => ask('POST Condition', condition('Acne', byOwn)),
      { ...refused(422, 'patient_unclear'), text: /55120 was sent for several patients/ },
    ],
    [since020, 'the same with a name and birth date', () => ask('POST', about(patient([own]), 'Tinnitus')), entriesWith(201, 201)],
    [since020, 'nothing that was refused is stored', () => found(ask, `Condition?patient=${nora.id},${ola.id}&code:text=acne`), just()],
  ];
}

/**
 * Returns the requests by which the doctor gets consent for the records that another hospital's systems have sent, and reads them.
 * @param {import('../requests_test.mjs').World} world
 * @returns {import('./table.mjs').Row[]}
 */
export function consentRows({ agent, nora, apps }) {
  const ask = fhirClientOf(agent.base, agent.token);
  const proposal = {
    resourceType: 'Consent',
    status: 'proposed',
    scope: { text: 'privacy' },
    category: [{ text: 'consent' }],
    patient: { reference: `Patient/${nora.id}` },
    organization: [{ display: 'h2' }],
    provision: { purpose: [{ code: 'TREAT' }] },
    text: { status: 'additional', div: '<div xmlns="http://www.w3.org/1999/xhtml">the blood count</div>' },
  };
  let question = '';
  const propose = async () => {
    const answer = await ask('POST Consent', proposal);
    question = answer.body.id;
    return answer;
  };
  const haemoglobin = `Observation?patient=${nora.id}&code=718-7`;
  return [
    [
      since020,
      'a proposed Consent',
      propose,
      { status: 202, headers: { 'content-location': /\/Consent\/\w+$/ }, body: { status: 'proposed' } },
    ],
    [since020, 'it is pending', () => ask(`GET Consent/${question}`), { status: 202 }],
    [
      since020,
      'the patient sees the request',
      () => apps.patient('POST api/v1/patient/requests', {}),
      { body: { report: { requests: [{ question: (one) => one === question, words: 'the blood count' }] } } },
      waits,
    ],
    [
      since020,
      'the patient grants it',
      () => apps.patient('POST api/v1/patient/grant', { question, records: '1.1', hours: 24, uses: 5 }),
      { status: 200, body: { report: { grant: String } } },
    ],
    [
      since020,
      'it is active',
      () => ask(`GET Consent/${question}`),
      { status: 200, body: { status: 'active', provision: { data: [Object] } } },
      waits,
    ],
    [
      since020,
      "the other hospital's result",
      () => ask(`GET ${haemoglobin}`),
      { body: { entry: [{ resource: { valueQuantity: { value: 13.2 } } }] } },
    ],
    [
      since030,
      'it has a caution, and the search says what it covers',
      () => ask(`GET ${haemoglobin}`),
      {
        body: {
          entry: [
            { resource: { meta: { tag: [{ system: 'caduceus:caution', code: 'from-system' }] } } },
            { search: { mode: 'outcome' }, resource: { resourceType: 'OperationOutcome' } },
          ],
        },
      },
    ],
    [since020, 'the grants', () => found(ask, `Consent?patient=${nora.id}`), just('Consent')],
    [since020, 'the reads', () => found(ask, `AuditEvent?patient=${nora.id}`), ['AuditEvent']],
  ];
}
