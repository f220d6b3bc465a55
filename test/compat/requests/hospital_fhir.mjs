// The requests of docs/connect/hospital-fhir.md and docs/connect/first-result.md, to the FHIR interface of a hospital.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { allergy, mrn, person, result, to } from '../../e2e/feeds/fhir.mjs';
import { bundle, entriesWith, fhirClientOf, just, refused, since020, since030, waits } from './table.mjs';

const fixture = (name) => readFileSync(new URL(`../../${name}`, import.meta.url));
const zipProgram = 'import sys, zipfile\nwith zipfile.ZipFile(sys.stdout.buffer, "w") as archive: archive.writestr(*sys.argv[1:])';
const zipOf = (name, text) => execFileSync('python3', ['-c', zipProgram, name, text]);
const outcome = (status, code, warning) => ({ status, headers: { 'x-outcome': code, ...(warning && { 'x-warning': warning }) } });

/**
 * @param {import('../requests_test.mjs').World} world
 * @returns {import('./table.mjs').Row[]}
 */
export function hospitalFhirRows({ feed, nora, ola, stranger, chartOf }) {
  const [ask, anonymous, laboratory] = [feed.token, '', feed.writeToken].map((token) => fhirClientOf(feed.base, token));
  const put = (resource, headers) => ask(`PUT ${resource.resourceType}/${resource.id}`, resource, headers);
  const haemoglobin = result(nora, 'Haemoglobin', 13.2, {
    code: { coding: [{ system: 'http://loinc.org', code: '718-7' }], text: 'Haemoglobin' },
  });
  const albumin = (value, versionId) => result(ola, 'Albumin', value, { id: 'a', meta: { versionId } });
  const numbered = (text, value) => result(ola, text, value, { identifier: [{ system: 'urn:example:lab', value: text }] });
  const byNumber = (text) => `Observation?identifier=urn:example:lab|${text}`;
  const order = (id, reference) => ({
    resourceType: 'MedicationRequest',
    id,
    status: 'active',
    intent: 'order',
    subject: to(ola),
    medicationReference: { reference },
  });
  const composition = {
    resourceType: 'Composition',
    status: 'final',
    type: { text: 'Letter' },
    title: 'Letter',
    date: '2026-01-01',
    author: [{ display: 'Dr Aas' }],
    subject: to('Patient/d'),
  };
  const letter = [composition, person(ola, 'd'), allergy('Patient/d', 'Nickel')].map((resource) => ({ resource }));
  const linkOnly = {
    resourceType: 'DocumentReference',
    id: 'l',
    status: 'current',
    content: [{ attachment: { url: 'https://ehr.example/1' } }],
  };
  const file = (type, who) => ({ 'content-type': type, ...(who && { 'x-security-context': to(who).reference }) });
  const hl7 = 'MSH|^~\\&|EHR|H2|||20250611090000||ADT^A08|1|P|2.5.1\rPID|1||8008^^^H2^MR||Berg^Ola||19700101\rAL1|1|DA|^Iodine\r';
  const renumbered = { ...ola, number: '8100' };
  const merged = {
    ...person(renumbered, '123'),
    identifier: [...person(renumbered).identifier, { use: 'old', system: mrn, value: ola.number }],
  };
  const written = outcome(201, 'written');
  return [
    [
      since020,
      'metadata',
      () => anonymous('GET metadata'),
      { status: 200, body: { resourceType: 'CapabilityStatement', fhirVersion: '4.0.1' } },
    ],
    [since020, 'no token', () => anonymous('POST Observation', haemoglobin), refused(401)],
    [since020, 'a read', () => ask('GET Patient'), refused(405)],
    [since020, 'PATCH', () => ask('PATCH Observation/a', {}), refused(405)],

    [
      since020,
      'POST',
      () => ask('POST Observation', haemoglobin),
      { status: 201, headers: { 'x-outcome': 'written', location: /Observation\// } },
    ],
    [since020, 'the same again', () => ask('POST Observation', haemoglobin), outcome(200, 'repeat')],
    [since020, 'return=minimal', () => ask('POST Observation', haemoglobin, { prefer: 'return=minimal' }), { status: 200, text: '' }],
    [
      since020,
      'return=OperationOutcome',
      () => ask('POST Observation', haemoglobin, { prefer: 'return=OperationOutcome' }),
      { status: 200, body: { resourceType: 'OperationOutcome' } },
    ],
    [since020, 'PUT', () => put(albumin(30, '1')), { ...written, body: { id: 'a', valueQuantity: { value: 30 } } }],
    [since020, 'a correction', () => put(albumin(40, '3')), outcome(200, 'written')],
    [since020, 'an older version', () => put(albumin(35, '2')), outcome(200, 'outdated')],
    [since020, "another source's id", () => laboratory('DELETE Observation/a'), outcome(200, 'repeat')],
    [since020, 'a conditional PUT', () => ask(`PUT ${byNumber('Urea')}`, numbered('Urea', 5)), written],
    [since020, 'its correction', () => ask(`PUT ${byNumber('Urea')}`, numbered('Urea', 6)), outcome(200, 'written')],
    [
      since020,
      'If-None-Exist',
      () => ask('POST Observation', numbered('Urea', 7), { 'if-none-exist': 'identifier=urn:example:lab|Urea' }),
      { status: 200 },
    ],
    [
      since020,
      'gzip',
      () => ask('POST Observation', gzipSync(JSON.stringify(numbered('Lipase', 3))), { 'content-encoding': 'gzip' }),
      written,
    ],
    [since020, 'a conditional DELETE', () => ask(`DELETE ${byNumber('Lipase')}`), outcome(200, 'written')],
    [since020, 'another condition', () => ask('DELETE Observation?code=1'), refused(400)],
    [since030, 'If-Match', () => put(albumin(50, '4'), { 'if-match': 'W/"3"' }), refused(412, 'precondition_unsupported')],

    [
      since020,
      'a batch',
      () => ask('POST', bundle('batch', allergy(ola, 'Kiwi', 'k'), allergy(stranger, 'Soy'), allergy('Group/1', 'Soy'))),
      entriesWith(201, 202, 422),
    ],
    [since020, 'DELETE', () => ask('DELETE AllergyIntolerance/k'), outcome(200, 'written')],
    [
      since020,
      'a transaction',
      () => ask('POST', bundle('transaction', allergy(ola, 'Peanut'), allergy(stranger, 'Soy'))),
      entriesWith(201, 202),
    ],
    [
      since020,
      'a transaction with another birth date',
      () => ask('POST', bundle('transaction', allergy(ola, 'Soy'), person({ ...nora, born: '2001-01-01' }, 'x'))),
      refused(422, 'patient_other'),
    ],
    [since020, 'a document', () => ask('POST', { resourceType: 'Bundle', type: 'document', entry: letter }), { status: 201 }],

    [since020, 'somebody who has not joined', () => put(allergy(stranger, 'Soy', 's')), outcome(202, 'not_member')],
    [
      since020,
      'an undeclared system',
      () => put(allergy('Patient?identifier=urn:example:other|1', 'Soy', 's')),
      refused(422, 'patient_unclear'),
    ],
    [since020, 'an id before its Patient', () => put(allergy('Patient/123', 'Sesame', 's')), { status: 202 }],
    [since030, 'its outcome', () => put(allergy('Patient/123', 'Sesame', 's')), { status: 202, headers: { 'x-outcome': 'unresolved' } }],
    [
      since030,
      'unresolved=retry',
      () => put(allergy('Patient/123', 'Sesame', 's'), { prefer: 'unresolved=retry' }),
      { status: 503, text: /unresolved_id/ },
    ],
    [since020, 'the Patient', () => put(person(ola, '123')), written],
    [since020, 'the id after its Patient', () => put(allergy('Patient/123', 'Sesame', 's')), written],
    [since020, 'a middle name', () => put(person({ ...ola, name: 'Ola Magnus Berg' }, '123')), outcome(200, 'written', 'patient_spelling')],
    [
      since020,
      'a logical reference',
      () => put({ ...allergy(ola, 'Celery', 'c'), patient: { identifier: person(ola).identifier[0] } }),
      written,
    ],
    [since020, 'a contained Patient', () => put({ ...allergy('#p', 'Mustard', 'm'), contained: [person(ola, 'p')] }), written],
    [since020, 'the id that $joined gives', () => put(allergy(`Patient/${ola.id}`, 'Lupin', 'u')), written],
    [since030, 'a merge', () => put(merged), { status: 200 }],
    [since030, 'the new number', () => put(allergy(renumbered, 'Lupin', 'u')), { status: 200 }],

    [since020, 'an order before its medicine', () => put(order('o', 'Medication/late')), outcome(201, 'written', 'reference_unknown')],
    [since020, 'the medicine', () => put({ resourceType: 'Medication', id: 'late', code: { text: 'Digoxin' } }), { status: 201 }],

    [since020, 'a PDF', () => ask('POST Binary?name=Letter.pdf', '%PDF-1.4 one', file('application/pdf', ola)), written],
    [since020, 'a PDF by PUT', () => ask('PUT Binary/b', '%PDF-1.4 two', file('application/pdf', ola)), written],
    [since020, 'a PDF for nobody', () => ask('POST Binary', '%PDF-1.4 three', file('application/pdf')), refused(422)],
    [since020, 'CDA', () => ask('POST Binary', fixture('clinical/cda.xml'), file('application/xml')), written],
    [since020, 'HL7 v2', () => ask('POST Binary', hl7, file('x-application/hl7-v2+er7')), written],
    [since020, 'DICOM', () => ask('POST Binary', fixture('clinical/image.dcm'), file('application/dicom', nora)), written],
    [since030, 'ZIP', () => ask('POST Binary', zipOf('note.txt', 'Feels well.'), file('application/zip', nora)), written],
    [since030, 'an attachment that is only a link', () => put({ ...linkOnly, subject: to(ola) }), outcome(201, 'written', 'link_only')],

    [
      since020,
      '$joined',
      () => ask('GET Patient/$joined?cursor=0'),
      {
        body: {
          resourceType: 'Parameters',
          parameter: [
            { name: 'cursor', valueString: String },
            { name: 'more', valueBoolean: false },
            { name: 'patient', resource: { id: nora.id, identifier: [{ system: mrn, value: nora.number }] } },
          ],
        },
      },
    ],
    [since020, '$joined without its scope', () => laboratory('GET Patient/$joined?cursor=0'), refused(403)],
    [
      since020,
      '$invite',
      () => ask('POST Patient/$invite', person({ name: 'Tor Lie', born: '1980-03-03', number: '3003' })),
      { status: 200, body: { parameter: [{ name: 'invitation', valueString: String }, { name: 'link' }, { name: 'expires' }] } },
    ],
    [since020, '$invite of a member', () => ask('POST Patient/$invite', person(nora)), refused(409)],

    [
      since020,
      "the patient's chart has all of it",
      () => chartOf(ola),
      {
        allergies: just('Peanut', 'Nickel', 'Sesame', 'Celery', 'Mustard', 'Lupin', 'Iodine'),
        medicines: just('Digoxin'),
        results: just('Albumin: 40', 'Urea: 6'),
      },
      waits,
    ],
  ];
}
