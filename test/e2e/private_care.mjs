// A devnet with feeds, and the steps that the stories about withheld records share.
import assert from 'node:assert/strict';
import { eventually } from '../../tools/devnet/patience.mjs';
import { namesOf } from './consents.mjs';
import { medicine, UrgentCare } from './urgent_care.mjs';

/** @typedef {import('./urgent_care.mjs').Patient} Patient */

/** Repeats a check until it holds. A check of a secret belongs outside of this, because a leak counts at first sight. */
export const soon = (what, check) => eventually(what, async () => (await check()) ?? true, { patience: 60_000 });

/** Returns another order of a medicine, which is no version of the first one and has no label. */
export const renewal = (who, text, more) =>
  medicine(who, text, { id: `${who.number}-again`, authoredOn: new Date().toISOString(), ...more });

/** Says whether a chart has this medicine as a current one that may be outdated. It fails if the chart lacks the medicine. */
export function isMarked(chart, name) {
  const line = chart.medicines.find((one) => one.name === name);
  assert(line, `the chart lacks ${name}`);
  return /outdated|out of date/.test([...line.labels, ...line.warnings].join());
}

export class PrivateCare extends UrgentCare {
  /** @param {Patient} who */
  app(who, ...args) {
    return this.of(who.wallet, 'patient', ...args, '--lang', 'en');
  }

  /** @param {Patient} who */
  about(who, doctor, ...args) {
    return this.of(doctor, 'doctor', ...args, '--patient', this.path(who.wallet, 'card'), '--lang', 'en');
  }

  /** Opens the patient's app until it has this many records, and returns their numbers in the order of hospitals and arrival. */
  async untilAppHas(who, count) {
    const look = async () => {
      await this.app(who, 'sync');
      return (await this.app(who, 'records')).records.map(({ hospital, place }) => `${hospital}:${place}`);
    };
    const numbers = await eventually(`the app has ${count} records`, look, { holds: ({ length }) => length === count, patience: 60_000 });
    await this.app(who, 'sync');
    return numbers.sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  }

  /**
   * Opens a doctor's chart until its current lines have these names, and returns it. No look may have the secret.
   * @param {Record<string, string[]>} expected the names, by section
   * @param {RegExp} [secret]
   */
  untilChartHas(who, doctor, expected, secret = undefined) {
    let seen = '';
    return soon(`${doctor} has ${JSON.stringify(expected)}`, async () => {
      const all = await this.about(who, doctor, 'chart');
      seen += JSON.stringify(all);
      for (const [section, names] of Object.entries(expected)) assert.deepEqual(namesOf(all.summary[section]), names);
      return all.summary;
    }).finally(() => secret && assert.doesNotMatch(seen, secret));
  }

  /** Returns the app's offers of one kind. */
  async offers(who, kind) {
    return (await this.app(who, 'offers')).offers.filter((one) => one.kind === kind);
  }
}
