// Writes an EHR's FHIR resources. `who` is a person, { name, born, number }, or a reference.
export const mrn = 'urn:example:mrn';
export const to = (who) => ({ reference: who.number ? `Patient?identifier=${mrn}|${who.number}` : who });
export const person = ({ name, born, number }, id) => ({
  resourceType: 'Patient',
  id,
  identifier: [{ system: mrn, value: number }],
  name: [{ text: name }],
  birthDate: born,
});
export const allergy = (who, text, id) => ({ resourceType: 'AllergyIntolerance', id, patient: to(who), code: { text } });
export const result = (who, text, value, more) => ({
  resourceType: 'Observation',
  status: 'final',
  subject: to(who),
  code: { text },
  effectiveDateTime: '2026-03-02T08:00:00Z',
  valueQuantity: { value },
  ...more,
});
