// Patients in Los Angeles and Shanghai see their own dates, search in their own words, type a code in full width, and are
// told what to do when a hospital is down.
//   node everyday_input_test.mjs BUILD; with SCREENSHOTS=FOLDER it saves the screens
import assert from 'node:assert/strict';
import { forTest } from '../../tools/devnet/world.mjs';
import { pasteDeskCode } from './pages/desk_code.mjs';
import { runWithPhones, seesRecords } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('everyday_input'));
const subject = { reference: 'Patient/1' };
const potassium = { text: 'Potassium', coding: [{ system: 'http://loinc.org', code: '2823-3' }] };
const resources = [
  {
    resourceType: 'Observation',
    status: 'final',
    subject,
    code: potassium,
    effectiveDateTime: '2024-12-15T03:30:00Z',
    valueQuantity: { value: 6.8, unit: 'mmol/L' },
  },
  { resourceType: 'Condition', subject, code: { text: 'Otitis media' }, onsetDateTime: '2023-12-20' },
  {
    resourceType: 'Immunization',
    status: 'completed',
    patient: subject,
    vaccineCode: { text: 'Influenza' },
    occurrenceDateTime: '2022-10-01',
  },
  {
    resourceType: 'MedicationStatement',
    status: 'active',
    subject,
    medicationCodeableConcept: { text: 'Penicillin V' },
    effectiveDateTime: '2021-03-04',
  },
];
const searches = {
  Otitis: ['ear infection', '中耳炎', '20 Dec 2023', 'December 20, 2023', '2023年12月20日', 'ＯＴＩＴＩＳ'],
  Influenza: ['flu jab', 'flu shot', '流感疫苗', 'Oct 2022'],
  Potassium: ['14 Dec 2024', '钾', 'potasium'],
  Penicillin: ['2021/3/4', 'penicilin'],
};

async function look(tab, name) {
  await tab.look();
  if (process.env.SCREENSHOTS) await tab.page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}.png`, fullPage: true });
}

async function shows(tab, path, ...texts) {
  await tab.page.goto(`${net.origin}/wallet/#/${path}`);
  for (const text of texts) await tab.sees(text).catch(async () => tab.note(`no ${text} in ${await tab.page.innerText('main')}`));
}

async function search(tab) {
  for (const [title, queries] of Object.entries(searches)) {
    for (const query of queries) {
      const input = JSON.stringify({ offline: true, search: query, 'utc-offset': -480 });
      const { report } = await tab.page.evaluate((one) => globalThis.askWorker('records', one), input);
      const found = report.records.map((one) => one.heading);
      if (found.length !== 1 || !found[0].includes(title)) tab.note(`${query} finds ${found}`);
    }
  }
  await tab.page.getByRole('searchbox').fill('penicilin');
  await tab.sees('similar spelling');
  await look(tab, 'search');
}

async function addSilentHospital(tab, code, ...texts) {
  await shows(tab, 'account/hospitals');
  await pasteDeskCode(tab, code);
  await shows(tab, 'account/hospitals', ...texts);
}

await runWithPhones(net, async (newPhone, wrong) => {
  const invite = ['h1', 'hospital', 'invite', '--role', 'patient', '--known-as', 'Nora Vik', '--born'];
  assert.match((await net.attemptOf(...invite, '5/6/1941')).err, /--born cannot be 5\/6\/1941/);
  const { link } = await net.of(...invite, '1941-5-14');
  const west = await Tab.enrol(net, await newPhone({ timezoneId: 'America/Los_Angeles' }), wrong, link);
  assert.match(JSON.stringify(await net.of('h1', 'hospital', 'patients')), /"1941-05-14"/);
  for (const resource of resources)
    await net.write(
      west.card,
      `${resource.resourceType}.json`,
      JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry: [{ resource }] }),
    );
  await seesRecords(west, ...Object.keys(searches));
  await shows(west, 'health/results', '14 Dec 2024');
  await shows(west, 'health/records', '14 Dec 2024', '20 Dec 2023');
  await search(west);

  const east = await Tab.open(net, await newPhone({ timezoneId: 'Asia/Shanghai', locale: 'zh-CN' }), wrong);
  await east.recover(west.code.replace(/[!-~]/g, (one) => String.fromCharCode(one.charCodeAt(0) + 0xfee0)));
  await shows(east, 'health/records', '2024年12月15日', '2023年12月20日');

  const { invitation } = await net.of('h2', 'hospital', 'invite', '--role', 'patient');
  await net.daemon('h2').stop();
  await addSilentHospital(west, invitation, 'cannot be reached', 'phone the hospital', 'Get help');
  await look(west, 'outage-en');
  await addSilentHospital(east, invitation, '暂时无法连接', '请致电医院');
  await look(east, 'outage-zh');
});
