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

/**
 * Returns a patient's record number `n`. The first is an allergy, and each of the others one result.
 * @param {number} n
 * @param {Date} date
 */
export function nthRecord(n, date) {
  const time = date.toISOString();
  const own = n === 0 ? allergy(time) : result(n, time);
  const entry = [patient, own].map((resource) => ({ fullUrl: `https://ehr.example/${resource.resourceType}/${resource.id}`, resource }));
  return {
    title: `${time.slice(0, 10)} ${own.code.coding[0].display}`,
    json: JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry }),
  };
}
