// Runs a story in which several phones take part, each a browser profile of its own.
import assert from 'node:assert/strict';
import { runAndReset } from '../../../tools/devnet/world.mjs';
import { openPhone } from './town.mjs';

// `story(newPhone, wrong)`: `wrong` collects what no page may do.
export function runWithPhones(net, story) {
  const [phones, wrong] = [[], []];
  const newPhone = async (more = {}) => {
    phones.push(await openPhone(net, { profile: net.path(`phone-${phones.length}`), ...more }));
    return phones.at(-1);
  };
  return runAndReset(net, async () => {
    try {
      await net.settle();
      await story(newPhone, wrong);
      assert.deepEqual([...new Set(wrong)], []);
    } catch (error) {
      for (const page of phones.flatMap((phone) => phone.pages())) console.error(await page.innerText('body').catch(String));
      throw error;
    } finally {
      for (const phone of phones) await phone.close();
      net.proxy.closeAllConnections();
    }
  });
}

// Recovers a patient's records on a computer, as a further device.
export function recoverOnComputer(net, name, code) {
  return net.of(name, 'patient', 'recover', '--code-file', net.file(`${name}.code`, code), '--at', net.network.hospitals.h1.records);
}

export async function seesRecords(tab, ...titles) {
  await tab.isOpen();
  await tab.page.evaluate(() => {
    location.hash = `${document.querySelector('a.brand').hash}health/records`;
  });
  for (const title of titles) await tab.sees(title);
}
