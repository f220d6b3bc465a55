// A second device of the patient, which accompanies a story: offline for some steps, and in agreement after each.
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { until } from '../../../tools/devnet/patience.mjs';
import { openPhone, Tab } from './town.mjs';

const compared = {
  records: ['htxm', 'title'],
  requests: ['question'],
  grants: ['grant', 'state'],
  accesses: ['time', 'doctor', 'records', 'concern', 'disputed'],
};

async function stateOf(tab) {
  const state = {};
  for (const [list, keys] of Object.entries(compared)) {
    const { report } = await tab.page.evaluate((name) => globalThis.askWorker(name, '{"offline":true}'), list);
    state[list] = report[list].map((row) => Object.fromEntries(keys.map((key) => [key, row[key]])));
  }
  return state;
}

export class SecondDevice {
  static async recover(net, code, wrong) {
    const phone = await openPhone(net, { profile: net.path('second device'), userAgent: net.secondDevice.userAgent });
    const tab = await Tab.open(net, phone, wrong);
    await tab.recover(code);
    return Object.assign(new SecondDevice(), { net, phone, tab });
  }

  async accompany(step, { isOffline }) {
    this.net.secondDevice.isOffline = isOffline;
    await step();
    this.net.secondDevice.isOffline = false;
    await this.tab.to('Home'); // keeps it from locking
  }

  async agreesWith(first) {
    let states = [];
    const areEqual = async () => {
      states = await Promise.all([first, this.tab].map(stateOf));
      const accusations = states.flatMap(({ accesses }) => accesses).filter(({ concern }) => !['', 'not_answered'].includes(concern));
      assert.deepEqual(accusations, []);
      return isDeepStrictEqual(...states);
    };
    await until('the devices agree', areEqual).finally(() => assert.deepEqual(states[0], states[1]));
  }
}
