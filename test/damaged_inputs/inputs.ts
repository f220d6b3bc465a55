// Valid inputs about one patient. Each clinical entry has a marker word of its own, both as its name and in one other field, so that
// the entry can still be recognised after damage to either.
import { createHash } from 'node:crypto';
import { loinc, related, standardSystems, template } from '../care/senders/cda.ts';
import { mrn, person, to } from '../e2e/feeds/fhir.mjs';
import { marker } from '../lives/markers.ts';

export const patient = { wallet: 'pat-a', name: 'Nora Vik', born: '1961-05-14', number: '7007' };
const oid = '2.999.1';
/** The hospital's system of record numbers, as FHIR, CDA and HL7 v2 spell it. */
export const numberSystem = `${mrn}|urn:oid:${oid}|MRN`;

/** The sections of the chart in which the entries belong. */
const sections = ['allergies', 'medicines', 'problems', 'results'] as const;
export type Section = (typeof sections)[number];
export type Format = 'FHIR' | 'HL7 v2' | 'CDA';

export interface Entry {
  section: Section;
  word: string;
}

export interface Input {
  shape: Shape;
  format: Format;
  /** A marker word that is the input's file name and title, and is in none of its entries. */
  name: string;
  entries: Entry[];
  text: string;
}

/** The sender's id for whatever has this marker word. It is no marker word itself. */
export const idOf = (word: string) => word.slice(2);

// FHIR

function resourceOf({ section, word }: Entry, subject: object) {
  const [id, code, note, time] = [idOf(word), { text: word }, [{ text: `About ${word}` }], '2025-06-11T08:00:00Z'];
  const active = (system: string) => ({ coding: [{ system: `http://terminology.hl7.org/CodeSystem/${system}-clinical`, code: 'active' }] });
  switch (section) {
    case 'allergies':
      return { resourceType: 'AllergyIntolerance', id, clinicalStatus: active('allergyintolerance'), code, patient: subject, note };
    case 'medicines': {
      const order = { status: 'active', intent: 'order', medicationCodeableConcept: code, subject, authoredOn: time };
      return { resourceType: 'MedicationRequest', id, ...order, dosageInstruction: [{ text: `One ${word} daily` }] };
    }
    case 'problems':
      return { resourceType: 'Condition', id, clinicalStatus: active('condition'), code, subject, recordedDate: time, note };
    case 'results': {
      const value = { effectiveDateTime: time, valueQuantity: { value: 5.9, unit: 'mmol/L' } };
      return { resourceType: 'Observation', id, status: 'final', code, subject, ...value, note };
    }
  }
}

function urnOf(id: string) {
  const digits = createHash('sha256').update(id).digest('hex');
  return `urn:uuid:${digits.slice(0, 8)}-0000-4000-8000-${digits.slice(8, 20)}`;
}

function withPatient(name: string, entries: Entry[], reference: string): { resourceType: string; id: string }[] {
  return [person(patient, idOf(name)), ...entries.map((entry) => resourceOf(entry, { reference }))];
}

const bundle = (type: string, entry: object[]) => JSON.stringify({ resourceType: 'Bundle', type, entry });

function transaction(name: string, entries: Entry[]) {
  const entry = withPatient(name, entries, urnOf(idOf(name))).map((resource) => {
    return { fullUrl: urnOf(resource.id), resource, request: { method: 'POST', url: resource.resourceType } };
  });
  return bundle('transaction', entry);
}

function batch(_name: string, entries: Entry[]) {
  const resources = entries.map((entry) => resourceOf(entry, to(patient)));
  const entry = resources.map((resource) => ({ resource, request: { method: 'PUT', url: `${resource.resourceType}/${resource.id}` } }));
  return bundle('batch', entry);
}

function collection(name: string, entries: Entry[]) {
  const entry = withPatient(name, entries, urnOf(idOf(name))).map((resource) => ({ fullUrl: urnOf(resource.id), resource }));
  return bundle('collection', entry);
}

const lines = (resources: object[]) => resources.map((resource) => `${JSON.stringify(resource)}\n`).join('');
const ndjson = (name: string, entries: Entry[]) => lines(withPatient(name, entries, `Patient/${idOf(name)}`));
const single = (_name: string, entries: Entry[]) => lines(entries.map((entry) => resourceOf(entry, to(patient))));

// HL7 v2

function segmentsOf({ section, word }: Entry, index: number) {
  switch (section) {
    case 'allergies':
      return [`AL1|${index + 1}|DA|^${word}|SV|Rash from ${word}`];
    case 'medicines':
      return [`ORC|NW|${idOf(word)}^WARD|||||||202506110800`, `RXE||^${word}|20||mg||^One ${word} daily`, 'TQ1|1||QD'];
    case 'problems':
      return [`DG1|${index + 1}||^${word}|${word}|202506110800|F`];
    case 'results':
      return [
        `OBR|${index + 1}||${idOf(word)}|^Panel ${idOf(word)}|||202506110800`,
        `OBX|1|NM|^${word}||5.9|mmol/L|||||F`,
        `NTE|1||About ${word}`,
      ];
  }
}

function message(type: string, name: string, segments: string[]) {
  const header = `MSH|^~\\&|WARD|H1|CADUCEUS|H1|20250611090000+0000||${type}|${idOf(name)}|P|2.5.1`;
  return [header, `PID|1||${patient.number}^^^MRN^MR||Vik^Nora||19610514`, ...segments, ''].join('\r');
}

const hl7 = (type: string) => (name: string, entries: Entry[]) => message(type, name, entries.flatMap(segmentsOf));

/** Wraps a CDA document in an intact message, which is how such documents travel over MLLP. */
export function inMdm({ name, text }: Input) {
  const document = `OBX|1|ED|^${name}||^text^xml^Base64^${btoa(text)}||||||F`;
  return message('MDM^T02', name, [`TXA|1|^${name}|TEXT|202506110800||||||||${idOf(name)}|||||AU`, document]);
}

// CDA

function statementOf({ section, word }: Entry) {
  const id = `<id root="${oid}.2" extension="${idOf(word)}"/>`;
  const code = `code="${idOf(word)}" codeSystem="${oid}.3" displayName="${word}"`;
  const since = '<effectiveTime><low value="20250611"/></effectiveTime>';
  const observation = (number: string, content: string) =>
    `<observation classCode="OBS" moodCode="EVN">${template(number)}${id}${content}</observation>`;
  const concern = (number: string, content: string) =>
    `<act classCode="ACT" moodCode="EVN">${template(number)}<code code="CONC" codeSystem="2.16.840.1.113883.5.6"/><statusCode code="active"/>${related('SUBJ', content)}</act>`;
  const finding = `<code code="ASSERTION" codeSystem="2.16.840.1.113883.5.4"/><statusCode code="completed"/>${since}`;
  switch (section) {
    case 'allergies': {
      const type = `<value xsi:type="CD" code="416098002" codeSystem="${standardSystems.snomed}"/>`;
      const substance = `<participant typeCode="CSM"><participantRole><playingEntity><code ${code}/></playingEntity></participantRole></participant>`;
      return concern('4.30', observation('4.7', finding + type + substance));
    }
    case 'medicines': {
      const product = `<consumable><manufacturedProduct><manufacturedMaterial><code ${code}/></manufacturedMaterial></manufacturedProduct></consumable>`;
      return `<substanceAdministration classCode="SBADM" moodCode="INT">${template('4.16')}${id}<statusCode code="active"/>${since}${product}</substanceAdministration>`;
    }
    case 'problems':
      return concern('4.3', observation('4.4', `${finding}<value xsi:type="CD" ${code}/>`));
    case 'results': {
      const comment = `<act classCode="ACT" moodCode="EVN">${template('4.64')}${loinc('48767-8')}<text>About ${word}</text></act>`;
      const value = '<statusCode code="completed"/><effectiveTime value="20250611"/><value xsi:type="PQ" value="5.9" unit="mmol/L"/>';
      return `<organizer classCode="BATTERY" moodCode="EVN">${template('4.1')}<statusCode code="completed"/><component>${observation('4.2', `<code ${code}/>${value}${related('SUBJ', comment)}`)}</component></organizer>`;
    }
  }
}

const sectionCodes = { allergies: '48765-2', medicines: '10160-0', problems: '11450-4', results: '30954-2' };

function cda(name: string, entries: Entry[]) {
  const body = sections.map((section) => {
    const own = entries.filter((entry) => entry.section === section);
    const narrative = `<text><list>${own.map(({ word }) => `<item>${word}</item>`).join('')}</list></text>`;
    const statements = own.map((entry) => `<entry>${statementOf(entry)}</entry>\n`).join('');
    return `<component><section>${loinc(sectionCodes[section])}<title>${section}</title>${narrative}\n${statements}</section></component>\n`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>
<ClinicalDocument xmlns="urn:hl7-org:v3" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">${template('1.1')}
<id root="${oid}.4" extension="${idOf(name)}"/>${loinc('34133-9')}<title>${name}</title><effectiveTime value="20250611090000+0000"/>
<recordTarget><patientRole><id root="${oid}" extension="${patient.number}"/>
<patient><name><given>Nora</given><family>Vik</family></name><birthTime value="19610514"/></patient></patientRole></recordTarget>
<component><structuredBody>\n${body.join('')}</structuredBody></component></ClinicalDocument>\n`;
}

const shapes = {
  transaction: { format: 'FHIR', write: transaction, sections },
  batch: { format: 'FHIR', write: batch, sections },
  collection: { format: 'FHIR', write: collection, sections },
  NDJSON: { format: 'FHIR', write: ndjson, sections },
  AllergyIntolerance: { format: 'FHIR', write: single, sections: ['allergies'] },
  ADT: { format: 'HL7 v2', write: hl7('ADT^A08'), sections: ['allergies', 'allergies', 'problems'] },
  ORU: { format: 'HL7 v2', write: hl7('ORU^R01'), sections: ['results', 'results'] },
  RDE: { format: 'HL7 v2', write: hl7('RDE^O11'), sections: ['allergies', 'medicines', 'medicines'] },
  CDA: { format: 'CDA', write: cda, sections: [...sections, ...sections] },
} as const;
export type Shape = keyof typeof shapes;

/** Writes a valid input. Its words depend on `place` alone, and differ from those of every other place. */
export function validInput(shape: Shape, place: string): Input {
  const { format, write, sections } = shapes[shape];
  const name = marker(place);
  const entries = sections.map((section, index) => ({ section, word: marker(`${place} ${index}`) }));
  return { shape, format, name, entries, text: write(name, entries) };
}
