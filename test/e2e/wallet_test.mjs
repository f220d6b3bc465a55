// A patient whose wallet is in her own browser, with real processes behind a hospital's door. It prints what it measured.
//   node wallet_test.mjs BUILD [KILLS]   KILLS: only kills tabs, so many times
//   node wallet_test.mjs BUILD --story   only the story: first start, consent, records and an emergency
//   node wallet_test.mjs BUILD --two-devices   with a second device, which is offline during every other step
import { sized } from '../../tools/devnet/size.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { curious, lying, meddling } from './wallet/lies.mjs';
import { killedAtBackup, kills, noMemory, noRoom, offline, secondTab, update, wiped } from './wallet/mishaps.mjs';
import { SecondDevice } from './wallet/second_device.mjs';
import { begin, consent, emergency, records } from './wallet/story.mjs';
import { openPhone, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('wallet'));
const her = { wrong: [], figures: {} }; // gets her phone, her tab, her card and her code
const hasTwoDevices = process.argv[3] === '--two-devices';
const choice = hasTwoDevices ? undefined : process.argv[3];
const killed = () => kills(net, her, Number(choice ?? sized(2, 5)));
// 70 MiB are more than a page on a computer shows, and than the module has memory. The run without options has them at every size.
her.scanMebibytes = process.argv[3] ? sized(5, 70) : 70;
const story = [begin, consent, records, emergency];
const mishaps = [curious, offline, secondTab, killedAtBackup, meddling, noRoom, noMemory, update, wiped, lying];
const steps = choice === '--story' ? story : choice ? [begin, killed] : [...story, ...(hasTwoDevices ? sized(mishaps.slice(0, 4), mishaps) : [...mishaps, killed])];

let second;
async function play(step) {
  if (!second) {
    await step(net, her);
    if (hasTwoDevices) second = await SecondDevice.recover(net, her.code, her.wrong);
    return;
  }
  await second.accompany(() => step(net, her), { isOffline: steps.indexOf(step) % 2 === 1 });
  if (step !== lying) await second.agreesWith(her.tab);
}

try {
  await net.settle();
  her.phone = await openPhone(net);
  for (const step of steps) {
    const began = Date.now();
    await play(step);
    console.log(`ok      ${step.name} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
  }
  if (her.wrong.length > 0) throw new Error(`what no page may do:\n${[...new Set(her.wrong)].join('\n')}`);
  for (const [name, value] of Object.entries(her.figures)) console.log(`${name}: ${Math.round(value)}`);
} catch (error) {
  console.error(await her.tab?.page.innerText('body').catch(String), '\n', net.daemon('h1').errors.split('\n').slice(-5).join('\n'));
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
}
await second?.phone.close();
await her.phone?.close();
net.proxy.closeAllConnections();
await net.reset();
