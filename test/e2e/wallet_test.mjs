// A patient whose wallet is in her own browser, with real processes behind a hospital's door. It prints what it measured.
//   node wallet_test.mjs BUILD [KILLS]   KILLS: only kills tabs, so many times
//   node wallet_test.mjs BUILD --story   only the story: first start, consent, records and an emergency
import { forTest } from '../../tools/devnet/world.mjs';
import { curious, lying, meddling } from './wallet/lies.mjs';
import { killedAtBackup, kills, noMemory, noRoom, offline, secondTab, update, wiped } from './wallet/mishaps.mjs';
import { begin, consent, emergency, records } from './wallet/story.mjs';
import { openPhone, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('wallet'));
const her = { wrong: [], figures: {} }; // gets her phone, her tab, her card and her code
const killed = () => kills(net, her, Number(process.argv[3] ?? 5));
const story = [begin, consent, records, emergency];
const mishaps = [curious, offline, secondTab, killedAtBackup, meddling, noRoom, noMemory, update, wiped, lying];
const steps = process.argv[3] === '--story' ? story : process.argv[3] ? [begin, killed] : [...story, ...mishaps, killed];

try {
  await net.settle();
  her.phone = await openPhone(net);
  for (const step of steps) {
    const began = Date.now();
    await step(net, her);
    console.log(`ok      ${step.name} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
  }
  if (her.wrong.length > 0) throw new Error(`what no page may do:\n${[...new Set(her.wrong)].join('\n')}`);
  for (const [name, value] of Object.entries(her.figures)) console.log(`${name}: ${Math.round(value)}`);
} catch (error) {
  console.error(await her.tab?.page.innerText('body').catch(String), '\n', net.daemon('h1').errors.split('\n').slice(-5).join('\n'));
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
}
await her.phone?.close();
net.proxy.closeAllConnections();
await net.reset();
