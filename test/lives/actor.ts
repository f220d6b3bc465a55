// The people of a life as users of the program. Each runs documented commands or calls the staff portal, and keeps all that comes back.
import { scaled } from '../../tools/devnet/patience.mjs';
import { bug, run } from '../../tools/devnet/process.mjs';
import type { DoctorOperations, HospitalOperations, PatientOperations } from '../../web/src/api_types.ts';

type Prefixed<Party extends string, Table> = { [Name in keyof Table & string as `${Party} ${Name}`]: Table[Name] };
type Place = { invitation: string } | { from: string } | { old?: string; 'code-file'?: string; at?: string };

/** The operations of the HTTP API, and the few commands that exist only on the command line. */
type Operations = Prefixed<'patient', PatientOperations> &
  Prefixed<'doctor', DoctorOperations> &
  Prefixed<'hospital', HospitalOperations> &
  Record<`patient ${'start' | 'recover' | 'restore' | 'replace-keys'}` | 'doctor start', { input: Place; report: { identity: string } }> & {
    'hospital import': { input: { input: string; source: string }; report: { written: number } };
  };
export type Operation = keyof Operations;
type Input<Name extends Operation> = Operations[Name]['input'];
export type Report<Name extends Operation> = Operations[Name]['report'];

export interface Answer<Name extends Operation> {
  isDone: boolean;
  /** A command that fails in part still has a report. */
  report?: Report<Name>;
  /** The request as a person would type it. */
  command: string;
  text: string;
}

/** The program has refused something, or has failed at it, that the user may do. */
export class Refused extends Error {
  constructor(readonly answer: { command: string; text: string }) {
    const { text } = answer;
    super(
      text
        .slice(Math.max(0, text.indexOf('caduceus: ')))
        .replace(/\s+/g, ' ')
        .trim()
        .slice(0, 800),
    );
  }
}

export type Listener = (command: string, text: string) => void;

export const quoted = (word: string) => (/^[\w./:,=@-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`);

export abstract class Actor {
  constructor(readonly hear: Listener) {}

  protected abstract send(operation: string, input: object): Promise<Omit<Answer<Operation>, 'report'> & { report?: unknown }>;

  async try<Name extends Operation>(operation: Name, input: Input<Name>): Promise<Answer<Name>> {
    const answer = await this.send(operation, input);
    this.hear(answer.command, answer.text);
    return answer as Answer<Name>;
  }

  /** Throws Refused unless the operation is done. */
  async do<Name extends Operation>(operation: Name, input: Input<Name>): Promise<Report<Name>> {
    const answer = await this.try(operation, input);
    if (!answer.isDone || answer.report === undefined) throw new Refused(answer);
    return answer.report;
  }
}

// The API joins the two words of these commands by a hyphen.
const commandGroups = /^(\w+ (?:health-link|error|document|biometrics|emergency|draft|token))-/;

function optionsOf(input: object) {
  return Object.entries(input).flatMap(([key, value]) => {
    const values: unknown[] = [value].flat().filter((one) => one !== undefined && one !== false);
    if (key === 'files' || key === 'input') return values.map(String);
    return values.flatMap((one) => (one === true ? [`--${key}`] : [key === 'pin' ? '--pin-file' : `--${key}`, String(one)]));
  });
}

/** Runs commands in a data directory. The input `pin` names a file. */
export class Shell extends Actor {
  constructor(
    private readonly net: { program: string; words: string[] },
    readonly folder: string,
    hear: Listener,
  ) {
    super(hear);
  }

  protected async send(operation: string, input: object) {
    const args = [...operation.replace(commandGroups, '$1 ').split(' '), ...optionsOf(input), '--dir', this.folder];
    const { status, signal, out, err, json } = await run(this.net.program, [...args, ...this.net.words, '--lang', 'en', '--json']);
    const command = ['caduceus', ...args].map(quoted).join(' ');
    if (signal || status > 1 || bug.test(err)) throw new Error(`${command} ended with ${signal ?? `status ${status}`}: ${err}`);
    return { isDone: status === 0, report: json, command, text: `${out}\n${err}` };
  }
}

/** A member of staff who is signed in at a hospital's portal. */
export class Browser extends Actor {
  constructor(
    private readonly session: () => { origin: string; cookie: string; login: string },
    hear: Listener,
  ) {
    super(hear);
  }

  protected async send(operation: string, input: object) {
    const { origin, cookie, login } = this.session();
    const [url, body] = [`${origin}/api/v1/${operation.replace(' ', '/')}`, JSON.stringify(input)];
    const headers = { cookie, 'content-type': 'application/json', 'accept-language': 'en', connection: 'close' };
    const response = await fetch(url, { method: 'POST', headers, body, signal: AbortSignal.timeout(scaled()) });
    const text = await response.text();
    const command = `curl -b ${login}.cookies --json ${quoted(body)} ${url}`;
    if (!response.ok && response.status !== 409) throw new Error(`${command} got status ${response.status}: ${text}`);
    return { isDone: response.ok, report: JSON.parse(text).report, command, text };
  }
}
