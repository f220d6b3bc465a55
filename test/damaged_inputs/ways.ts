// The six ways in. Each sends one input, and reads the answer as the guides tell a sender to.
import { connect } from 'node:net';
import { dirname } from 'node:path';
import { scaled } from '../../tools/devnet/patience.mjs';
import { bug } from '../../tools/devnet/process.mjs';
import type { Devnet } from '../../tools/devnet/world.mjs';
import { exchangeOn, framed } from '../e2e/feeds/hl7v2.mjs';
import { valuesOf } from './damages.ts';
import { type Input, inMdm, patient, type Shape } from './inputs.ts';
import type { Answer } from './verdict.ts';

export const [hospital, doctor] = ['h1', 'dr-lee'];

export interface Way {
  name: string;
  /** A shape that is listed twice is drawn twice as often. */
  shapes: Shape[];
  /** A server takes an input at a fraction of the cost of a command. */
  isServer?: boolean;
  /** `file` has the input's text, and is alone in its directory. */
  send(input: Input, file: string): Promise<Answer>;
}

const messages = ['ADT', 'ORU', 'RDE'] as const;
const posted: Shape[] = ['transaction', 'transaction', 'batch', 'batch', 'AllergyIntolerance', ...messages, 'CDA', 'CDA'];
const files: Shape[] = ['collection', 'collection', 'NDJSON', ...messages, 'CDA', 'CDA'];

/** Returns the text of each entry of a bundle, or of each line of NDJSON. */
function entriesIn({ shape, text }: Input) {
  if (shape === 'NDJSON') return text.split('\n');
  return valuesOf(text).flatMap(({ depth, start, end }) => (depth === 2 ? [text.slice(start, end)] : []));
}

export const mllp = (port: number): Way => ({
  name: 'MLLP',
  isServer: true,
  shapes: [...messages, ...messages, 'CDA'],
  async send(input) {
    let text = '';
    const socket = connect(port, '127.0.0.1').on('data', (data) => {
      text += data;
    });
    await exchangeOn(socket, framed(input.format === 'CDA' ? inMdm(input) : input.text));
    const [, code, complaints = ''] = /\rMSA\|(..)\|[^|\r]*\|?(.*)\r.\r$/s.exec(text) ?? [];
    const isRefused = code !== 'AA' || complaints.startsWith('unresolved');
    return { outcome: !code ? 'failed' : isRefused ? 'refused' : 'accepted', complaints, text };
  },
});

interface Outcome {
  issue?: { severity?: string; diagnostics?: string; details?: { text?: string } }[];
}
interface FhirResponse extends Outcome {
  entry?: { response?: { status?: string; outcome?: Outcome } }[];
}

/** The patient has joined, so `not_member` is never a true reason for dropping anything. */
function reasonsIn(outcome: Outcome | undefined, isStored: boolean) {
  const issues = (outcome?.issue ?? []).filter((one) => !JSON.stringify(one).includes('not_member'));
  return issues
    .flatMap((one) => (isStored && one.severity === 'information' ? [] : (one.details?.text ?? one.diagnostics ?? [])))
    .join('\n');
}

export const fhirService = (name: string, base: string, token: string, fileHeaders = {}): Way => ({
  name,
  isServer: true,
  shapes: posted,
  async send(input) {
    const { format, shape } = input;
    const path = format !== 'FHIR' ? `/Binary?name=${input.name}` : shape === 'AllergyIntolerance' ? `/${shape}` : '';
    const type = { FHIR: 'application/fhir+json', 'HL7 v2': 'x-application/hl7-v2+er7', CDA: 'application/xml' }[format];
    const headers = { authorization: `Bearer ${token}`, 'content-type': type, prefer: 'return=OperationOutcome', connection: 'close' };
    const request = { method: 'POST', headers: { ...headers, ...(format === 'FHIR' ? {} : fileHeaders) }, body: input.text };
    const response = await fetch(base + path, { ...request, signal: AbortSignal.timeout(scaled()) });
    const [{ status }, body] = [response, await response.text()];
    const answer: FhirResponse = JSON.parse(body);
    const parts = entriesIn(input);
    const aboutEntries = (answer.entry ?? []).map(({ response }, index) => {
      const reasons = reasonsIn(response?.outcome, /^20[01]/.test(response?.status ?? ''));
      return reasons && `${reasons} ${parts[index]}`;
    });
    const isStored = status === 200 || status === 201;
    const reasons = reasonsIn(answer, isStored);
    const complaints = [reasons, reasons && shape === 'AllergyIntolerance' ? input.text : '', ...aboutEntries].join('\n');
    return { outcome: status >= 500 ? 'failed' : isStored ? 'accepted' : 'refused', complaints, text: `${status} ${body}` };
  },
});

async function runCommand<Report>(net: Devnet, member: string, ...args: string[]) {
  const { status, out, err, json } = await net.attemptOf(member, ...args, '--lang', 'en');
  const outcome = status > 1 || bug.test(err) ? 'failed' : status === 1 ? 'refused' : 'accepted';
  const answer: Answer = { outcome, complaints: /caduceus: (.*)/s.exec(err)?.[1] ?? '', text: `status ${status} ${out} ${err}` };
  return { answer, err, report: json as Report | undefined };
}

/** A command that has stored something is judged by its warnings, whatever its exit status is. */
async function runWithWarnings(net: Devnet, member: string, ...args: string[]): Promise<Answer> {
  const { answer, err, report } = await runCommand<{ warnings?: string[] }>(net, member, ...args);
  if (answer.outcome === 'failed' || !report?.warnings) return answer;
  return { ...answer, outcome: 'accepted', complaints: [err, ...report.warnings].join('\n') };
}

interface Remarks {
  examples: { where: string; why: string }[];
}

export const hospitalImport = (net: Devnet): Way => ({
  name: 'hospital import',
  shapes: files,
  async send(input, file) {
    type Report = { skipped?: Record<string, Remarks>; warnings?: Remarks };
    const { answer, report } = await runCommand<Report>(net, hospital, 'hospital', 'import', dirname(file), '--source', 'archive');
    if (answer.outcome === 'failed' || !report?.skipped) return answer;
    const partAt = (where: string) => {
      const [, sign, number] = /([:#])(\d+)$/.exec(where) ?? [];
      if (!sign || input.format !== 'FHIR') return undefined;
      return (sign === ':' ? input.text.split('\n') : entriesIn(input))[Number(number) - 1] ?? '';
    };
    const skipped = Object.values(report.skipped).flatMap(({ examples }) => examples);
    const complaints = [...skipped, ...(report.warnings?.examples ?? [])].map(({ where, why }) => why && `${why} ${partAt(where) ?? ''}`);
    const isRefused = skipped.some(({ where }) => where.includes(input.name) && partAt(where) === undefined);
    return { ...answer, outcome: isRefused ? 'refused' : 'accepted', complaints: complaints.join('\n') };
  },
});

export const doctorsFile = (net: Devnet): Way => ({
  name: 'doctor write',
  shapes: files,
  async send(input, file) {
    const answer = await runWithWarnings(net, doctor, 'doctor', 'write', '--patient', net.path(patient.wallet, 'card'), file);
    const refused = [...answer.complaints.matchAll(/refused entry (\d+)/g)].map(([, index]) => entriesIn(input)[Number(index)]);
    return { ...answer, complaints: [answer.complaints, ...refused].join('\n') };
  },
});

export const upload = (net: Devnet): Way => ({
  name: "the patient's upload",
  shapes: ['collection', 'collection', 'NDJSON', 'CDA', 'CDA'],
  send: ({ name }, file) =>
    runWithWarnings(net, patient.wallet, 'patient', 'document', 'add', file, '--hospital', hospital, '--title', name),
});
