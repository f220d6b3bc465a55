// Invents what a hospital's systems export. A person is { id, number, name, born }.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const systems = ['https://h1.example/mrn', 'urn:oid:2.999.1', 'H1'];

export const ndjson = (resources) => resources.map((one) => `${JSON.stringify(one)}\n`).join('');

export function writeFiles(folder, files) {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

export const patientOf = ({ id, number, name, born }) => ({
  resourceType: 'Patient',
  id,
  identifier: [{ system: systems[0], value: number }],
  name: [{ text: name }],
  birthDate: born,
});

export function cdaOf({ number, name, born }, title, replaces) {
  const id = (text) => `<id root="2.999.2" extension="${number} ${text}"/>`;
  return `<ClinicalDocument xmlns="urn:hl7-org:v3">${id(title)}<title>${title}</title><effectiveTime value="20240517"/>
    <recordTarget><patientRole><id root="2.999.1" extension="${number}"/>
      <patient><name>${name}</name><birthTime value="${born.replaceAll('-', '')}"/></patient></patientRole></recordTarget>
    ${replaces ? `<relatedDocument typeCode="RPLC"><parentDocument>${id(replaces)}</parentDocument></relatedDocument>` : ''}
    <component><structuredBody><component><section><title>Course</title><text>Uneventful.</text></section></component></structuredBody></component>
    </ClinicalDocument>`;
}

export function dicomOf({ number, name, born }, image) {
  const element = ([group, tag, kind, text]) => {
    const value = text.padEnd(text.length + (text.length % 2), kind === 'UI' ? '\0' : ' ');
    const head = new Uint16Array([group, tag, Buffer.from(kind).readUInt16LE(), value.length]);
    return Buffer.concat([Buffer.from(head.buffer), Buffer.from(value)]);
  };
  const elements = [
    [0x02, 0x10, 'UI', '1.2.840.10008.1.2.1'],
    [0x08, 0x18, 'UI', `2.999.3.${number}.${image}`],
    [0x08, 0x20, 'DA', '20220301'],
    [0x08, 0x1030, 'LO', 'CT HEAD'],
    [0x10, 0x10, 'PN', name.split(' ').reverse().join('^')],
    [0x10, 0x20, 'LO', number],
    [0x10, 0x21, 'LO', systems[2]],
    [0x10, 0x30, 'DA', born.replaceAll('-', '')],
    [0x20, 0x0d, 'UI', `2.999.3.${number}`],
  ];
  return Buffer.concat([Buffer.alloc(128), Buffer.from('DICM'), ...elements.map(element)]);
}
