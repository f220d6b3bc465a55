// A doctor's agent that serves FHIR, and what asks it: without any library, and by the clients of others.
import { expect } from '../../../tools/demo/story.mjs';
import { until } from '../../../tools/devnet/patience.mjs';

export class Agent {
  // Starts `doctor serve --fhir`. `more`: other options.
  static async start(net, doctor, port, ...more) {
    const daemon = net.daemon(`${doctor}.agent`);
    const said = await daemon.start(net.program, ['doctor', 'serve', '--dir', net.path(doctor), '--json', '--every', '1', '--fhir', String(port),
      ...more, ...net.words]);
    return Object.assign(new Agent(), { net, doctor, daemon, base: said.fhir });
  }
  async token(name, may, ...more) {
    return (await this.net.of(this.doctor, 'doctor', 'token', 'make', '--name', name, '--may', may, ...more)).token;
  }
  // Returns { status, headers, body }: the body as JSON, if it is some.
  async ask(path, { token, method = 'GET', body, type = 'application/fhir+json', ...headers } = {}) {
    const authorization = token ? { authorization: `Bearer ${token}` } : {};
    const content = body === undefined ? {} : { 'content-type': type };
    const response = await fetch(path.startsWith('http') ? path : `${this.base}/${path}`, {
      method, headers: { accept: 'application/fhir+json', ...authorization, ...content, ...headers },
      body: body === undefined || typeof body === 'string' || body instanceof Uint8Array ? body : JSON.stringify(body),
    });
    const text = await response.text();
    let json;
    try { json = JSON.parse(text); } catch { /* a file */ }
    return { status: response.status, headers: response.headers, text, body: json };
  }
  // What must be answered with this status. Returns the body.
  async must(status, path, how) {
    const answer = await this.ask(path, how);
    expect(answer.status === status, `${how?.method ?? 'GET'} ${path}: ${answer.status}, not ${status}: ${answer.text.slice(0, 1500)}`);
    expect(status === 304 || !answer.body || answer.headers.get('content-type').startsWith('application/fhir+json'), answer.headers.get('content-type'));
    return answer;
  }
  // What must be refused so, with a sentence that has these words.
  async refused(status, words, path, how) {
    const { body } = await this.must(status, path, how);
    expect(body.resourceType === 'OperationOutcome', JSON.stringify(body));
    const { details, diagnostics, severity } = body.issue[0];
    expect(severity === 'error' && details.text === diagnostics && details.text.includes(words), JSON.stringify(body));
  }
  async stop() {
    await this.daemon.stop();
    const { bug } = this.daemon;
    if (bug) throw new Error(`${this.doctor} has a bug: ${bug}`);
  }
}

export const resourcesOf = (bundle, type) =>
  (bundle.entry ?? []).filter(({ search }) => search?.mode !== 'outcome').map(({ resource }) => resource).filter((one) => !type || one.resourceType === type);

const letter = (patient, text) => ({ resourceType: 'Bundle', type: 'batch', entry: [{
  fullUrl: `urn:uuid:00000000-0000-4000-8000-0000000000${text.length}`, request: { method: 'POST', url: 'Observation' },
  resource: { resourceType: 'Observation', status: 'final', code: { text }, subject: { reference: `Patient/${patient}` }, effectiveDateTime: '2026-12-01', valueString: text },
}] });
// What its user sees.
async function refusal(work) {
  try {
    await work();
  } catch (error) {
    return error;
  }
  throw new Error('it was not refused');
}

async function kit({ kitClient }, agent, token, patient) {
  const client = kitClient(agent.base, token);
  expect(Object.keys(await client.smartAuthMetadata()).length === 0, 'has no login');
  expect((await client.capabilityStatement()).rest[0].security.description.includes('Bearer'), 'it does not say how to get in');
  const all = await client.operation({ name: 'everything', resourceType: 'Patient', id: patient, method: 'GET' });
  expect(resourcesOf(all, 'Observation').length > 50, 'fhir-kit-client reads too little');
  const posted = await client.operation({ name: 'everything', resourceType: 'Patient', id: patient });
  expect(posted.entry.length === all.entry.length, 'by POST it is something else');
  const first = await client.search({ resourceType: 'Observation', searchParams: { patient, _count: 10 } });
  const second = await client.nextPage({ bundle: first });
  expect(resourcesOf(second).length === 10 && second.entry[0].fullUrl !== first.entry[0].fullUrl, 'no second page');
  const written = await client.batch({ body: letter(patient, `from the kit ${process.pid}`) });
  expect(written.entry[0].response.status.startsWith('201'), JSON.stringify(written));
  const { response } = await refusal(() => client.read({ resourceType: 'Observation', id: 'none' }));
  expect(response.status === 404 && response.data.issue[0].diagnostics.includes('Observation/none'), JSON.stringify(response.data));
}

async function smart({ smartClient }, agent, token, patient) {
  const client = smartClient(agent.base, token);
  const found = (await client.request(`Observation?patient=${patient}&_count=40`, { pageLimit: 0 })).flatMap((page) => resourcesOf(page));
  expect(found.length > 50 && found.every(({ resourceType }) => resourceType === 'Observation'), `fhirclient reads ${found.length}`);
  const made = await client.create(letter(patient, 'from fhirclient').entry[0].resource);
  expect(made.valueString === 'from fhirclient' && made.id, JSON.stringify(made));
  const again = await client.create(letter(patient, 'from fhirclient').entry[0].resource, { headers: { prefer: 'return=minimal' } });
  expect(JSON.stringify(again).includes('from fhirclient') || !again, JSON.stringify(again));
  const error = await refusal(() => client.update({ ...made, status: 'amended' }));
  expect(error.message.includes('signed record cannot be changed'), error.message);
}

async function medplum({ medplumClient }, agent, token, patient) {
  const client = medplumClient(agent.base, token);
  const all = await client.readPatientEverything(patient);
  expect(resourcesOf(all, 'Immunization').length > 20, 'Medplum reads too little');
  expect((await client.readPatientSummary(patient)).type === 'document', 'no summary');
  const written = await client.executeBatch(letter(patient, `from Medplum ${process.pid}`));
  expect(written.entry[0].response.status.startsWith('201'), JSON.stringify(written));
  const error = await refusal(() => client.readResource('Observation', 'none'));
  expect(error.message.includes('Observation/none'), error.message);
  return client;
}

// A Consent that is proposed is a question to the patient, and becomes her answer.
async function asking(net, { kitClient }, agent, token, patient) {
  const client = kitClient(agent.base, token);
  const proposal = { resourceType: 'Consent', status: 'proposed', patient: { reference: `Patient/${patient}` }, organization: [{ display: 'h1' }],
    scope: { text: 'privacy' }, category: [{ text: 'consent' }], provision: { purpose: [{ code: 'TREAT' }] },
    text: { status: 'additional', div: '<div xmlns="http://www.w3.org/1999/xhtml">the last blood count &amp; why</div>' } };
  const { status, headers, body } = await agent.must(202, 'Consent', { method: 'POST', token, body: proposal });
  expect(status === 202 && body.status === 'proposed' && headers.get('content-location') === `${agent.base}/Consent/${body.id}`, JSON.stringify(body));
  expect((await client.create({ resourceType: 'Consent', body: proposal })).id === body.id, 'she is asked twice');
  const asked = await until('the patient sees the request', async () => {
    await net.of('pat-a', 'patient', 'sync');
    const { requests } = await net.of('pat-a', 'patient', 'requests');
    return requests.find(({ question }) => question === body.id);
  });
  expect(asked.words === 'the last blood count & why', asked.words);
  await net.of('pat-a', 'patient', 'grant', '--question', body.id, '--records', '1.1');
  const answer = await until('the Consent is answered', () => agent.ask(`Consent/${body.id}`, { token }), { holds: (one) => one.status !== 202 });
  expect(answer.status === 200, `${answer.status}: ${answer.text}`);
  expect(answer.body.status === 'active' && answer.body.provision.data.length === 1, answer.text);
}

// Clients of others, unchanged: how they find their way, read, write a bundle, ask a patient, and show what is refused.
export async function clients(net, agent, token, patient) {
  const made = await import('../../../tools/fhir_clients.mjs');
  await kit(made, agent, token, patient);
  await smart(made, agent, token, patient);
  await medplum(made, agent, token, patient);
  await asking(net, made, agent, token, patient);
}
