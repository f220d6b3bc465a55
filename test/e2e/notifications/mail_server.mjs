// Runs mail_server.py, and collects the messages that it receives.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { until } from '../../../tools/devnet/patience.mjs';

export async function startMailServer(...files) {
  const script = fileURLToPath(new URL('mail_server.py', import.meta.url));
  const child = spawn('/usr/bin/python3', [script, ...files], { stdio: ['pipe', 'pipe', 'ignore'] });
  const lines = createInterface({ input: child.stdout });
  const [port] = await Promise.race([once(lines, 'line'), once(lines, 'close')]);
  if (!port) throw new Error('the mail server did not start: apt-get install python3-aiosmtpd');
  const messages = [];
  lines.on('line', (line) => messages.push(JSON.parse(line)));
  return {
    url: `smtp://127.0.0.1:${port}`,
    messages,
    codeFor: (address) => until('a code by e-mail', () => messages.findLast((one) => one.to[0] === address)?.body.match(/\d{6}/)?.[0]),
    stop: () => child.stdin.end(),
  };
}
