// One app holds the records of a parent and a child: one unlock, a switch that leaves nothing behind, and news of the other.
//   node family_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { forTest } from '../../tools/devnet/world.mjs';
import { invite, look, runSteps, storedFolders } from './wallet/first_run.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('family'));
const parent = { name: 'Rosa Marin' };
const child = { name: 'Teodor Marin' };
const represented = ['--born', `${new Date().getFullYear() - 6}-03-02`, '--representative', parent.name, '--relationship', 'parent'];
let tab;

const isShown = ({ name }) => tab.button(`Records of ${name}`).waitFor();

async function switchTo(person) {
  await tab.press('Records of');
  await tab.confirm(person.name);
  await isShown(person);
}

async function linkAddsChild({ wrong, keep }) {
  parent.link = await invite(net, parent.name);
  tab = await Tab.enrol(net, keep(await openPhone(net)), wrong, parent.link);
  await net.write(tab.card, 'Mammogram.txt', 'Nothing was found.');
  await tab.page.goto(await invite(net, child.name, ...represented));
  await tab.sees(`made it for ${child.name}`);
  await look(tab, 'whom');
  await tab.press('Someone who is not in this app yet');
  await tab.sees(`invites you, ${parent.name}, to look after the medical records of ${child.name}`);
  await tab.press('Get started');
  await isShown(child);
  await tab.page.locator('.paper-card').getByText(child.name).waitFor();
  child.code = await tab.writeCodeDown(/^Make .* emergency card/);
  child.emergencyCard = net.file('sos', await tab.page.getByText('sos:').innerText());
  await tab.sees(`Emergency card of ${child.name}`);
  await tab.sees('Never carry it as your own');
  const card = await tab.page.evaluate(
    (name) => calls.findLast((one) => one.name === 'status' && one.report.name === name).report.card_code,
    child.name,
  );
  child.card = net.file('child', Buffer.from(card, 'hex'));
  await net.write(child.card, 'School check.txt', 'Grows well.');
  await tab.page.waitForFunction(() => calls.some(({ report }) => report?.locks?.includes('card') && !report.locks_pending));
}

async function oneUnlockAndNothingLeft() {
  await tab.page.goto('about:blank');
  await tab.page.goto(parent.link); // a spent link only opens the app
  await tab.field('Your password').waitFor();
  const kept = await tab.page.evaluate(() => JSON.stringify([localStorage, sessionStorage, document.documentElement.outerHTML]));
  assert.doesNotMatch([kept, ...(await storedFolders(tab))].join(), /Marin|Teodor/);
  await tab.unlock();
  await isShown(parent);
  await tab.follow('Mammogram');
  assert.equal(await tab.page.locator('main').count(), 1);
  await tab.sees('Nothing was found.');
  await tab.page.evaluate((name) => {
    globalThis.drawn = '';
    const note = () => {
      if (document.querySelector('.switcher')?.textContent.includes(name)) globalThis.drawn += document.body.textContent;
    };
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
  }, child.name);
  await switchTo(child);
  await tab.follow('School check');
  await tab.sees('Grows well.');
  for (const place of ['Health', 'Sharing', 'Emergency', 'Account']) await tab.to(place).then(() => tab.heading(place).waitFor());
  const drawn = await tab.page.evaluate(() => globalThis.drawn);
  assert.match(drawn, /Grows well/);
  assert.doesNotMatch(drawn, /Mammogram|Nothing was found/);
}

async function anAddressKeepsItsPerson() {
  const { page } = tab;
  const isAt = (person, heading) => Promise.all([isShown(person), tab.heading(heading).waitFor()]);
  await tab.to('Health');
  await tab.follow('Add photos or records');
  await tab.heading('Add photos or records').waitFor();
  const address = page.url();
  await page.reload();
  await tab.unlock();
  await isAt(child, 'Add photos or records');
  await page.locator('input[type=file]').setInputFiles(net.file('letter.pdf', '%PDF-1.4\n%%EOF\n'));
  await tab.fill('What is it?', 'Letter from school');
  await look(tab, 'add');
  await tab.press(`Add to ${child.name}'s records`);
  await page.locator('.notice.good', { hasText: `For ${child.name}` }).waitFor();
  await tab.to('Sharing');
  await tab.follow(`Who read ${child.name}'s records`);
  await tab.heading(`Who read ${child.name}'s records`).waitFor();
  assert.doesNotMatch(`${page.url()} ${await page.title()}`, /Teodor|Marin/);

  await switchTo(parent);
  const home = page.url();
  for (const open of [() => page.goBack(), () => page.goto(address), () => page.goto(`${net.origin}/wallet/#/sharing/card`)]) {
    await open();
    await page.waitForURL(home);
    await isAt(parent, 'Home');
  }
  await page.goto('about:blank');
  await page.goto(address);
  await tab.unlock();
  await isAt(child, 'Add photos or records');
}

async function newsOfTheOther() {
  await switchTo(parent);
  await net.ask(child.card, 'an earache');
  await tab.sees(`For ${child.name}: 1 request is waiting`);
  await net.of('dr-lee', 'doctor', 'emergency', 'open', '--card', child.emergencyCard, '--reason', '1', ...net.withPin);
  await tab.sees(`For ${child.name}: A doctor used emergency access`);
  await look(tab, 'news');
  await tab.press('Records of');
  await look(tab, 'switch');
  await tab.confirm('Close');
  await tab.press(`Switch to ${child.name}`);
  await tab.sees('an earache');
  await tab.press('That was right');
  await switchTo(parent);
  await tab.sees(`For ${child.name}: 1 request is waiting`);
}

async function codeForTheOther() {
  const { invitation } = await net.of('h2', 'hospital', 'invite', '--role', 'patient', '--known-as', child.name, ...represented);
  await tab.page.goto(`${net.origin}/wallet/#${invitation.replace(/^.*:/, '')}`);
  await tab.press(new RegExp(`^${child.name}`));
  await isShown(child);
  await tab.press('Use the code');
  await tab.sees(`is now one of ${child.name}'s hospitals`);
  await tab.press('Done');
}

async function removeAndAddAgain() {
  await tab.account('devices');
  await tab.press(`Remove ${child.name} from this device`);
  await tab.confirm('Yes, remove');
  await tab.unlock();
  await tab.sees(`your own code no longer brings back the records of ${child.name}`);
  assert.equal((await storedFolders(tab)).length, 2);
  assert.equal(await tab.confirmCode(), child.code);
  await isShown(parent);
  assert.equal((await storedFolders(tab)).length, 1);
  await tab.press('Records of');
  await tab.confirm('Add a person');
  await tab.press('I have a recovery code');
  await tab.fill('The recovery code', child.code);
  await tab.press('Bring everything back');
  await tab.keepOtherDevices();
  await tab.reopen();
  await switchTo(child);
  await tab.sees('an earache');
}

await runSteps(net, [linkAddsChild, oneUnlockAndNothingLeft, anAddressKeepsItsPerson, newsOfTheOther, codeForTheOther, removeAndAddAgain]);
