// Runs a doctor's agent, and makes the calls that the web app makes to show a long chart.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

/**
 * A chart that is being loaded. `scope` names it in the agent's operations, and `loadPage` says whether more waits.
 * @typedef {{ scope: object, loadPage: () => Promise<boolean> }} Loading
 */

export const hasOldestAllergy = ({ allergies }) => allergies.some((one) => /Penicillin/.test(one.name));

export class DoctorApp {
  /** Runs `work` with a new agent, which makes no rounds after its first. `env` is added to its environment. */
  static async during(net, doctor, work, env = {}) {
    const daemon = net.daemon(`${doctor}.agent`);
    try {
      await daemon.start(net.program, ['doctor', 'serve', '--dir', net.path(doctor), '--every', '86400', '--json', ...net.words], { env });
      const link = new URL(readFileSync(net.path(doctor, 'page-link'), 'utf8').trim());
      const cookie = (await fetch(link, { redirect: 'manual' })).headers.get('set-cookie').split(';')[0];
      const app = Object.assign(new DoctorApp(), { net, pid: daemon.pid, origin: link.origin, cookie });
      await app.call('sync');
      return await work(app);
    } finally {
      await daemon.stop();
      assert.equal(daemon.bug, undefined);
    }
  }

  get peakMegabytes() {
    return (Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${this.pid}/status`, 'utf8'))[1]) * 1024) / 1e6;
  }

  async #post(path, body) {
    const headers = { cookie: this.cookie, 'content-type': 'application/json' };
    const response = await fetch(`${this.origin}/api/v1/${path}`, { method: 'POST', headers, body });
    if (!response.ok) assert.fail(`${path}: ${await response.text()}`);
    return response.json();
  }

  /** Returns an operation's report. Fails if anything went wrong beside it. */
  async call(name, input = {}) {
    const { report, troubles, missing } = await this.#post(`doctor/${name}`, JSON.stringify(input));
    assert.deepEqual({ name, troubles, missing }, { name, troubles: [], missing: '' });
    return report;
  }

  /**
   * Uploads the files of an emergency card or a finger, and returns the input that names them. One call uses them up.
   * @param {{ card?: string, known?: string, scan?: string[] }} shown
   */
  async present({ card, known, scan }) {
    const upload = async (path) => (await this.#post('files?name=shown', readFileSync(path))).file;
    return card ? { card: await upload(card) } : { known, scan: await Promise.all(scan.map(upload)) };
  }

  /** @returns {Promise<Loading>} */
  unlock(cardFile) {
    return this.unlockBy({ card: cardFile });
  }

  /** @returns {Promise<Loading>} */
  async unlockBy(shown) {
    const { pin } = this.net;
    const { case: id } = await this.call('emergency-open', { ...(await this.present(shown)), reason: 'unconscious', pin, page: true });
    const input = { case: id, out: `emergency-${id.slice(0, 16)}`, pin, page: true };
    return { scope: { case: id }, loadPage: async () => (await this.call('emergency-read', input)).has_more };
  }

  /**
   * Collects a new grant that spends uses.
   * @returns {Promise<Loading>}
   */
  async receive(known, grant) {
    await this.call('refresh', { known, page: true });
    const input = { grant, out: `grant-${grant.slice(0, 16)}`, page: true };
    return { scope: { known }, loadPage: async () => (await this.call('fetch', input)).has_more };
  }

  /** @param {Loading} loading */
  async summary({ scope }) {
    return (await this.call('chart', { ...scope, offline: true, brief: true })).summary;
  }

  /** Loads one page, which has to show the oldest allergy, and to count what it lacks. */
  async firstScreen(loading, records) {
    const hasMore = await loading.loadPage();
    for (const list of ['grants', 'emergency-cases']) await this.call(list, { offline: true, brief: true });
    const summary = await this.summary(loading);
    assert(hasOldestAllergy(summary), JSON.stringify(summary.gaps));
    assert.deepEqual([summary.read + summary.waiting, hasMore], [records, summary.waiting > 0]);
    assert(!hasMore || !summary.is_complete);
    return summary;
  }

  /** Opens the chart's other tabs. Returns the agent's peak memory in MB, before them and after each. */
  async openTabs({ scope }) {
    const peaks = { summary: this.peakMegabytes };
    for (const [tab, most] of [['timeline', 500], ['results', 200], ['chart']]) {
      await this.call(tab, { ...scope, offline: true, most });
      peaks[tab] = this.peakMegabytes;
    }
    return peaks;
  }

  /** Loads the other pages, after which the chart has to hold every record. */
  async wholeChart(loading, records) {
    for (let pages = 1; await loading.loadPage(); ++pages) assert(pages < records, 'the loading does not end');
    const summary = await this.summary(loading);
    assert.deepEqual([summary.read, summary.waiting, hasOldestAllergy(summary)], [records, 0, true]);
  }
}
