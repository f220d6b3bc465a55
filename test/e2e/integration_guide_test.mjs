// Runs the commands of docs/connect/first-result.md, compares what they print with the guide, and looks at the patient's phone. Only ports
// and paths are replaced.
//   node integration_guide_test.mjs BUILD
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { ndjson, patientOf, writeFiles } from './import/exports.mjs';
import { assertQuoted } from './machines/guide.mjs';
import { openPhone, Tab } from './wallet/town.mjs';

const net = new Devnet(forTest('integration'));
net.origin = `http://127.0.0.1:${net.port + 48}`;
const guide = readFileSync(new URL('../../docs/connect/first-result.md', import.meta.url), 'utf8')
  .replace(/\b(7090|2575)\b/g, (port) => net.port + { 7090: 46, 2575: 47 }[port])
  .replace('/srv/export', 'export');
const blocks = [...guide.matchAll(/^```sh\n(.*?)^```\n```text\n(.*?)^```/gms)].map(([, script, output]) => ({ script, output }));

async function runNextBlock() {
  const setUp = 'cd "$1"; caduceus() { "$0" "$@" --dir h1 --passphrase-fd 3 3<passphrase; }; export no_proxy=127.0.0.1';
  const block = blocks.shift();
  const { status, out, err } = await run('bash', ['-eo', 'pipefail', '-c', `${setUp}\n${block.script}`, net.program, net.dir]);
  assert.equal(status, 0, out + err);
  assertQuoted(block, out);
  return out;
}

async function seeOnThePhone(tab, title, value) {
  await tab.to('Home');
  await tab.follow(title);
  await tab.heading(title).waitFor();
  await tab.sees(value);
  await tab.sees("Sent by the hospital's system");
}

async function seeTheSourcesUnderResults(tab, test) {
  await tab.to('Health');
  for (const page of ['Test results', test]) {
    await tab.follow(page);
    await tab.heading(page).waitFor();
    await tab.sees('Sources: ');
  }
  await tab.to('Health');
  await tab.page.getByLabel('Search your records').fill(test);
  await tab.link(test).first().waitFor();
}

await runAndReset(net, async () => {
  const gateway = `gateway = 127.0.0.1:${net.port + 48}\ngateway-url = ${net.origin}\n`; // as `found` sets it
  writeFileSync(net.path('h1.conf'), gateway + /^```ini\n([^`]*)/m.exec(guide)[1]);
  net.serveOptions.h1 = ['--config', net.path('h1.conf')];
  await net.up();
  await runNextBlock();
  const [link] = /http:\S+\/wallet\S+/.exec(await runNextBlock());
  const phone = await openPhone(net);
  const wrong = [];
  const tab = await Tab.open(net, phone, wrong, link);
  try {
    await tab.choosePassword();
    await tab.writeCodeDown();
    assert.match(await runNextBlock(), /^HTTP\/1.1 201 Created/);
    await seeOnThePhone(tab, 'Haemoglobin', '13.2 g/dL');
    assert.match(await runNextBlock(), /MSA\|AA\|1001/);
    await seeOnThePhone(tab, 'Creatinine', '0.92 mg/dL');
    await seeTheSourcesUnderResults(tab, 'Creatinine');

    const nora = patientOf({ id: 'a', number: '7007', name: 'Nora Vik', born: '1961-05-14' });
    const subject = { reference: 'Patient/a' };
    const migraine = { resourceType: 'Condition', id: '1', subject, code: { text: 'Migraine' }, recordedDate: '2019-05-04' };
    writeFiles(net.path('export'), { 'Patient.ndjson': ndjson([nora]), 'Condition.ndjson': ndjson([migraine]) });
    assert.match(await runNextBlock(), /patients who have joined: 1/);
    await seeOnThePhone(tab, 'Migraine', '2019');
    assert.match(await runNextBlock(), /ehr/);
    assert.deepEqual([blocks, wrong], [[], []]);
  } catch (error) {
    console.error(await tab.page.innerText('body'));
    throw error;
  } finally {
    await phone.close();
  }
});
