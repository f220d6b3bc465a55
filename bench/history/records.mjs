// Invents a chronic patient's records, in the form in which a hospital stores what its FHIR feed sends.
const tests = [
  ['2160-0', 'Creatinine', 'mg/dL', 1],
  ['2823-3', 'Potassium', 'mmol/L', 4],
  ['718-7', 'Haemoglobin', 'g/dL', 13],
  ['2345-7', 'Glucose', 'mg/dL', 90],
];
const subject = { reference: 'Patient/p' };
const coded = (system, code, display) => ({ coding: [{ system, code, display }] });
const patient = {
  resourceType: 'Patient',
  id: 'p',
  identifier: [{ system: 'urn:example:mrn', value: '7007' }],
  name: [{ family: 'Tveit', given: ['Maren'] }],
  birthDate: '1951-03-09',
};

function allergy(time) {
  const code = coded('http://snomed.info/sct', '764146007', 'Penicillin');
  return { resourceType: 'AllergyIntolerance', id: 'a', patient: subject, code, criticality: 'high', recordedDate: time };
}

function prescription(name, status, time) {
  const order = { resourceType: 'MedicationRequest', id: name, meta: { lastUpdated: time }, status, intent: 'order' };
  return { ...order, subject, medicationCodeableConcept: { text: name }, authoredOn: time, dosageInstruction: [{ text: 'once a day' }] };
}

function result(n, time) {
  const [code, name, unit, usual] = tests[n % tests.length];
  const quantity = (percent) => ({ value: (usual * percent) / 100, unit });
  return {
    resourceType: 'Observation',
    id: `r${n}`,
    status: 'final',
    category: [coded('http://terminology.hl7.org/CodeSystem/observation-category', 'laboratory')],
    code: coded('http://loinc.org', code, name),
    subject,
    effectiveDateTime: time,
    valueQuantity: quantity(90 + (n % 37)),
    referenceRange: [{ low: quantity(80), high: quantity(120) }],
  };
}

function nthResource(n, count, time) {
  if (n === 0) return allergy(time);
  if (n <= 2) return prescription(n === 1 ? 'Ramipril' : 'Warfarin', 'active', time);
  return n === Math.floor(count / 2) ? prescription('Warfarin', 'stopped', time) : result(n, time);
}

/**
 * Returns a patient's record number `n`. An allergy and two medicines come first, and one is stopped halfway. The rest are results.
 * @param {number} n
 * @param {number} count
 * @param {Date} date
 */
export function nthRecord(n, count, date) {
  const time = date.toISOString();
  const own = nthResource(n, count, time);
  const entry = [patient, own].map((resource) => ({ fullUrl: `https://ehr.example/${resource.resourceType}/${resource.id}`, resource }));
  return {
    title: `${time.slice(0, 10)} ${own.code?.coding[0].display ?? own.id}`,
    json: JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry }),
  };
}
