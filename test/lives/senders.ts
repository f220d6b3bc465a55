// A hospital's own systems. They report a record over FHIR, over MLLP or in an export, and say what the node has answered.
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { scaled } from '../../tools/devnet/patience.mjs';
import { exchangeOn, framed } from '../e2e/feeds/hl7v2.mjs';
import { type Actor, quoted } from './actor.ts';
import { type Network, numberSystem } from './network.ts';
import { type Hospital, type MedicalRecord, newestVersionOf } from './truth.ts';

/** The patient as the sender knows them. */
export interface Subject {
  name: string;
  born: string;
  number: string;
}

/** All that a sender needs to write the same message again. */
export interface Message {
  record: MedicalRecord;
  subject: Subject;
  /** The sender's own number for the entry, which its later versions keep. */
  key: string;
  /** When the entry was made, and when this version of it was. */
  began: Date;
  time: Date;
}

export interface Acknowledgement {
  outcome: 'stored' | 'repeat' | 'dropped' | 'refused';
  command: string;
  text: string;
}

const terminology = 'http://terminology.hl7.org/CodeSystem';
const coded = (system: string, code: string) => ({ coding: [{ system: `${terminology}/${system}`, code }] });

function contentOf({ record, began, time }: Message, patient: object) {
  const { fact, role, word } = record;
  const [code, note, since] = [{ text: fact.name }, [{ text: word }], began.toISOString()];
  const isWrong = role === 'withdrawal';
  // A system that numbers its resources briefly sends little else that tells them apart.
  const recordedDate = record.author === 'post' ? undefined : since;
  if (record.isLetter) {
    const attachment = { contentType: 'text/plain', data: btoa(`We also talked about ${fact.name}. The plan is ${word}.`) };
    return { resourceType: 'DocumentReference', subject: patient, status: 'current', date: since, content: [{ attachment }] };
  }
  switch (fact.kind) {
    case 'allergy': {
      const verificationStatus = coded('allergyintolerance-verification', isWrong ? 'entered-in-error' : 'confirmed');
      const clinicalStatus = isWrong ? undefined : coded('allergyintolerance-clinical', 'active');
      return { resourceType: 'AllergyIntolerance', patient, code, note, recordedDate, clinicalStatus, verificationStatus };
    }
    case 'problem': {
      const verificationStatus = coded('condition-ver-status', isWrong ? 'entered-in-error' : 'confirmed');
      const clinicalStatus = isWrong ? undefined : coded('condition-clinical', role === 'stop' ? 'resolved' : 'active');
      return { resourceType: 'Condition', subject: patient, code, note, recordedDate, clinicalStatus, verificationStatus };
    }
    case 'medicine': {
      const state = role === 'stop' ? { status: 'stopped', statusReason: { text: word } } : { status: 'active' };
      const dosageInstruction = [{ text: role === 'stop' ? newestVersionOf(fact).word : word }];
      return {
        resourceType: 'MedicationRequest',
        subject: patient,
        intent: 'order',
        authoredOn: since,
        medicationCodeableConcept: code,
        dosageInstruction,
        ...state,
      };
    }
    case 'directive':
    case 'order': {
      const text = fact.kind === 'order' ? fact.name : `Do not attempt resuscitation ${fact.name}`;
      return {
        resourceType: 'ServiceRequest',
        subject: patient,
        status: 'active',
        intent: 'order',
        authoredOn: since,
        code: { text },
        note,
      };
    }
    default: {
      const status = role === 'correction' ? 'corrected' : 'final';
      return {
        resourceType: 'Observation',
        subject: patient,
        status,
        code,
        effectiveDateTime: since,
        issued: time.toISOString(),
        valueString: word,
      };
    }
  }
}

/** A later mention of a fact is never labelled, because its writer does not know the first record. */
function labelsOf({ fact, role }: MedicalRecord) {
  if (role === 'repeat') return [];
  const held = fact.heldUntil !== undefined ? [{ system: `${terminology}/v3-ActCode`, code: 'NOPAT' }] : [];
  return fact.isSensitive ? [{ system: `${terminology}/v3-Confidentiality`, code: 'R' }] : held;
}

function resourceOf(message: Message, patient: object) {
  const security = labelsOf(message.record);
  return { id: message.key, meta: security.length > 0 ? { security } : undefined, ...contentOf(message, patient) };
}

const patientOf = ({ name, born, number }: Subject) => ({
  resourceType: 'Patient',
  id: `p${number}`,
  identifier: [{ system: numberSystem, value: number }],
  name: [{ given: name.split(' ').slice(0, -1), family: name.split(' ').at(-1) }],
  birthDate: born,
});

async function sendFhir(net: Network, message: Message): Promise<Acknowledgement> {
  const { record, subject, key } = message;
  const resource = resourceOf(message, { reference: `Patient?identifier=${numberSystem}|${subject.number}` });
  const method = record.author === 'post' ? 'POST' : record.role === 'withdrawal' ? 'DELETE' : 'PUT';
  const url = `http://127.0.0.1:${net.portOf(record.hospital, 'fhir')}/fhir/R4/${resource.resourceType}${method === 'POST' ? '' : `/${key}`}`;
  const body = method === 'DELETE' ? undefined : JSON.stringify(resource);
  const headers = {
    authorization: `Bearer ${net.tokens.get(record.hospital)}`,
    'content-type': 'application/fhir+json',
    connection: 'close',
  };
  const response = await fetch(url, { method, headers, body, signal: AbortSignal.timeout(scaled()) });
  const said = response.headers.get('x-outcome');
  const outcome = response.status === 202 ? 'dropped' : said === 'written' ? 'stored' : response.ok ? 'repeat' : 'refused';
  const content = body ? ` -H 'Content-Type: application/fhir+json' -d ${quoted(body)}` : '';
  const command = `curl -X ${method} -H "Authorization: Bearer $TOKEN"${content} ${url}`;
  return { outcome, command, text: `${response.status} ${said} ${(await response.text()).replaceAll('\n', ' ')}` };
}

const hl7Time = (time: Date) => `${time.toISOString().replace(/\D/g, '').slice(0, 14)}+0000`;

async function sendHl7(net: Network, hospital: Hospital, type: string, id: string, time: Date, subject: Subject, segments: string[]) {
  const { name, born, number } = subject;
  const header = `MSH|^~\\&|WARD|H|CADUCEUS|H|${hl7Time(time)}||${type}|${id}|P|2.5.1`;
  const lines = [header, `PID|1||${number}^^^MRN^MR||${name.split(' ').reverse().join('^')}||${born.replaceAll('-', '')}`, ...segments];
  const port = net.portOf(hospital, 'mllp');
  const [text = 'no answer']: string[] = await exchangeOn(connect(port, '127.0.0.1'), framed(`${lines.join('\r')}\r`));
  const isDropped = /not_member|unresolved/.test(text);
  const outcome = !text.startsWith('AA') ? 'refused' : isDropped ? 'dropped' : text.includes('already_stored') ? 'repeat' : 'stored';
  return { outcome, text, command: `printf '%s\\n' ${lines.map(quoted).join(' ')} | mllp_send --loose -p ${port} 127.0.0.1` } as const;
}

function sendSegments(net: Network, { record, subject, key, began, time }: Message) {
  const { fact, role, word, hospital } = record;
  const id = `${key}-${record.id}`;
  if (fact.kind === 'medicine') {
    const control = { entry: 'NW', repeat: 'NW', correction: 'XO', stop: 'DC', withdrawal: 'CA' }[role];
    const dose = role === 'stop' ? newestVersionOf(fact).word : word;
    const order = `ORC|${control}|${key}^WARD|||||||${hl7Time(role === 'stop' ? time : began)}${role === 'stop' ? `|||||||^${word}` : ''}`;
    return sendHl7(net, hospital, 'RDE^O11', id, time, subject, [order, `RXE||^${fact.name}|20||mg||^${dose}`, 'TQ1|1||QHS']);
  }
  const status = role === 'withdrawal' ? 'W' : role === 'correction' ? 'C' : 'F';
  const order = `OBR|1||${key}|^${fact.name}|||${hl7Time(began)}`;
  return sendHl7(net, hospital, 'ORU^R01', id, time, subject, [order, `OBX|1|ST|^${fact.name}||${word}||||||${status}`]);
}

/** Sends a record in the way in which its fact was first sent. */
export function send(net: Network, message: Message): Promise<Acknowledgement> {
  return message.record.author === 'hl7' ? sendSegments(net, message) : sendFhir(net, message);
}

export function sendMerge(net: Network, hospital: Hospital, id: number, subject: Subject, priorNumber: string) {
  return sendHl7(net, hospital, 'ADT^A40', `${subject.number}-${id}`, net.now, subject, [`MRG|${priorNumber}^^^MRN^MR`]);
}

/** Exports a record as a bundle with its patient and its product, which the bundle numbers by itself, and imports that. */
export async function exportAndImport(operator: Actor, folder: string, source: string, message: Message): Promise<Acknowledgement> {
  const patient = patientOf(message.subject);
  const resource: Record<string, unknown> = resourceOf(message, { reference: `Patient/${patient.id}` });
  const entry: object[] = [{ resource: patient }, { resource }];
  if (message.record.fact.kind === 'medicine') {
    const fullUrl = `http://${source}.example/fhir/Medication/1`;
    entry.push({ fullUrl, resource: { resourceType: 'Medication', id: '1', code: resource.medicationCodeableConcept } });
    Object.assign(resource, { medicationCodeableConcept: undefined, medicationReference: { reference: fullUrl } });
  }
  mkdirSync(folder);
  writeFileSync(join(folder, 'bundle.json'), JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry }));
  const { isDone, report, command, text } = await operator.try('hospital import', { input: folder, source });
  return { outcome: !isDone ? 'refused' : report?.written ? 'stored' : 'dropped', command, text };
}
