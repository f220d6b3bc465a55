// A report bars its doctor at every member, on each of the patient's devices and under new keys, until the patient lifts that. The history
// gives each later unlock a notice of its own, and shows the excerpts that a doctor has read.
//   node bars_test.mjs BUILD [FOLDER]    screenshots go to the folder; LOCALE=zh-CN runs the app in Chinese
import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { untilExcerptsAreHeld } from './excerpts.mjs';
import { Person } from './pages/person.mjs';
import { allergy, UrgentCare } from './urgent_care.mjs';

const net = new UrgentCare(forTest('bars'));
const [locale, pictures] = [process.env.LOCALE ?? 'en-GB', process.argv[3]];
const [chen, chensAccount] = ['dr-chen', 'dr-chen.h2'];
const thirtyDays = 30 * 86_400_000;
const app = (wallet, ...args) => net.of(wallet, 'patient', ...args, '--lang', 'en');
const report = (who, access) => app(who.wallet, 'dispute', access.id, '--words', 'I was awake.');
const expectBarred = (who) => assert.rejects(net.unlock(chen, who), /emergency_barred/);
const briefly = (bars) => bars.map(({ doctor, lifted, unconfirmed }) => ({ doctor, lifted, unconfirmed }));
const confirmedBar = { doctor: chensAccount, lifted: false, unconfirmed: [] };

async function admitWithCard(given) {
  const who = await net.admit(given, 'h1');
  await net.send('h1', allergy(who, 'Penicillin'));
  await net.giveCard(who);
  return who;
}

async function makeCard({ wallet }) {
  await app(wallet, 'emergency', 'card', '--out', net.path(`${wallet}.card`));
  await eventually('the card is active', async () => !(await app(wallet, 'sync')).locks_pending, { patience: 60_000 });
}

async function unlockAndSee(doctor, who) {
  const access = await net.unlock(doctor, who);
  const isListed = async () => (await app(who.wallet, 'accesses')).emergencies.some(({ htxu }) => htxu === access.id);
  await eventually('the unlock has a notice of its own', isListed, { patience: 30_000 });
  return access;
}

async function aBarIsUnconfirmedUntilEveryMemberHasIt(eva) {
  const access = await unlockAndSee(chen, eva);
  await assert.rejects(app(eva.wallet, 'lift-bar', chensAccount), /dr-chen\.h2 is not barred/);
  await net.whileOff('h4', async () => {
    const began = Date.now();
    const { bar, continues } = await report(eva, access);
    assert.deepEqual(briefly([bar]), [{ ...confirmedBar, unconfirmed: ['h4'] }]);
    assert.ok(Math.abs(bar.until - began - thirtyDays) < 60_000);
    assert.ok(continues, 'a new card is offered meanwhile');
    assert.deepEqual((await app(eva.wallet, 'sync')).bars, [bar]);
    await expectBarred(eva);
  });
  assert.deepEqual(briefly((await app(eva.wallet, 'sync')).bars), [confirmedBar]);
  const [{ bar, continues }] = (await app(eva.wallet, 'accesses')).emergencies;
  assert.deepEqual([briefly([bar]), continues], [[confirmedBar], undefined]);
}

async function anotherDeviceLiftsItAndTheNextUnlockCanBeReported(eva) {
  const code = net.path('eva.code');
  writeFileSync(code, (await app(eva.wallet, 'recovery')).code, { mode: 0o600 });
  await app('tablet', 'recover', '--code-file', code, '--at', net.network.hospitals.h1.records);
  await eventually('the tablet has the bar', async () => (await app('tablet', 'sync')).bars.length > 0);
  assert.deepEqual(briefly([await app('tablet', 'lift-bar', chensAccount)]), [{ ...confirmedBar, lifted: true }]);
  assert.deepEqual((await app(eva.wallet, 'sync')).bars, []);
  const [{ htxu: id }] = (await app(eva.wallet, 'accesses')).emergencies;
  assert.equal((await report(eva, { id })).bar.lifted, true, 'repeating the report does not undo the lifting');

  const again = await unlockAndSee(chen, eva);
  const { emergencies } = await app(eva.wallet, 'accesses');
  assert.deepEqual(
    emergencies.map((one) => [one.htxu, one.is_seen]),
    [
      [again.id, false],
      [id, true],
    ],
  );
  assert.deepEqual(briefly([(await report(eva, again)).bar]), [confirmedBar]);
  await expectBarred(eva);
}

async function newKeysKeepABar(eva) {
  cpSync(net.path(eva.wallet), net.path('eva-old'), { recursive: true });
  const { identity } = await app('eva-2', 'replace-keys', '--old', net.path('eva-old'));
  const second = { wallet: 'eva-2' };
  await makeCard(second);
  assert.deepEqual(briefly((await app(second.wallet, 'sync')).bars), [confirmedBar]);
  await expectBarred(second);

  // Without the old wallet, only the hospital that moves the name can say who is barred.
  const { invitation } = await net.of('h1', 'hospital', 'invite', '--role', 'patient', '--patient', identity, '--reason', 'passport shown');
  const third = { wallet: 'eva-3' };
  await app(third.wallet, 'start', invitation);
  await makeCard(third);
  assert.deepEqual(briefly((await app(third.wallet, 'sync')).bars), [confirmedBar]);
  await expectBarred(third);
  await app(third.wallet, 'lift-bar', '--doctor', chensAccount);
  await unlockAndSee(chen, third);
}

async function readAnExcerpt(ida) {
  await untilExcerptsAreHeld(net, 'h1');
  const access = await net.whileOff('h1', async () => {
    const opened = await net.unlock(chen, ida);
    assert.match(JSON.stringify((await opened.chart()).allergies), /Penicillin/);
    return opened;
  });
  // The app's own rounds find the read, before the patient opens the history.
  const readsOf = async () => {
    await app(ida.wallet, 'sync');
    const { emergencies } = await app(ida.wallet, 'accesses', '--offline');
    const reads = emergencies.flatMap(({ accesses }) => accesses.filter(({ kind }) => kind === 'read_excerpt'));
    return reads.length > 0 && reads;
  };
  const [read, ...more] = await eventually('the app shows the read', readsOf, { patience: 30_000 });
  assert.deepEqual(more, []);
  assert.deepEqual([read.doctor, read.doctor_of, read.excerpt_of, read.htxu, read.concern], [chensAccount, 'h2', 'h1', access.id, '']);
  assert.match(read.sentence, /read in an emergency \(unconscious.*\) your urgent records of h1, from the encrypted copy at h[23]$/);
}

async function inTheApp(ida) {
  const serve = ['patient', 'serve', '--dir', net.path(ida.wallet), '--every', '1', '--port', String(net.port + 44), '--json'];
  await net.daemon(ida.wallet).start(net.program, [...serve, ...net.words]);
  const [browser, wrong] = [await openBrowser(), []];
  try {
    const owner = await Person.open(browser, readFileSync(net.path(ida.wallet, 'page-link'), 'utf8').trim(), wrong, { locale });
    const sees = (english, chinese) => owner.sees(locale === 'zh-CN' ? chinese : english);
    const look = async (name) => {
      await owner.look();
      if (pictures) await owner.page.screenshot({ path: join(pictures, `${name}.${locale}.png`), fullPage: true });
    };
    await sees(/read your allergies, medicines and other urgent records from the encrypted copy/, /加密副本/);
    await look('excerpt');
    await net.whileOff('h4', async () => {
      await owner.press('Report it');
      await owner.fill('What was wrong?', 'I was awake.');
      await look('report');
      await owner.press('Send to the hospital');
      await sees(/Not confirmed yet by/, /尚未确认/);
      await look('unconfirmed');
    });
    // An open app tries again after a minute.
    await owner.page.locator('main .notice.warning').last().waitFor({ state: 'detached', timeout: 120_000 });
    await sees(/is barred from emergency access until/, /被禁止紧急访问/);
    await look('barred');
    await owner.press('Lift the bar');
    await look('lift');
    assert.equal((await owner.reportOf('lift-bar', () => owner.confirm('Lift the bar'))).lifted, true);
    await owner.seesNoMore('Lift the bar');
    await net.unlock(chen, ida);
    await owner.button('Report it').waitFor();
    await look('next-unlock');
  } finally {
    await browser.close();
    await net.daemon(ida.wallet).stop();
  }
  assert.deepEqual(wrong, []);
}

async function play(who, ...steps) {
  for (const step of steps) {
    await step(who);
    console.log(`ok      ${step.name}`);
  }
}

await runAndReset(net, async () => {
  await net.up();
  await net.connectFeeds();
  const [eva, ida] = [await admitWithCard('Eva'), await admitWithCard('Ida')];
  await play(eva, aBarIsUnconfirmedUntilEveryMemberHasIt, anotherDeviceLiftsItAndTheNextUnlockCanBeReported, newKeysKeepABar);
  await play(ida, readAnExcerpt, inTheApp);
  await net.down();
});
