// What the tests of emergencies during an outage share: waiting for a hospital's excerpts, and the lines that an outage must not change.
import { until } from '../../tools/devnet/patience.mjs';

/**
 * Waits until a hospital has no excerpt to make, and both of its holders have its newest change. It promises that within a minute.
 * @param {{ of(member: string, ...args: string[]): Promise<any> }} net
 * @param {string} hospital
 */
export async function untilExcerptsAreHeld(net, hospital, patience = 60_000) {
  const look = async () => (await net.of(hospital, 'hospital', 'status')).excerpts;
  // A node of release 0.4.0 has no excerpts to wait for.
  const holds = (excerpts) => !excerpts || (excerpts.due === 0 && excerpts.holders.every((one) => one.has_newest));
  await until(`the holders of ${hospital} have its excerpts`, look, { holds, patience, pause: 1000 });
}

/**
 * Returns a chart's current allergies, medicines, alerts and directives, each in full as the doctor reads it.
 * @param {import('../../web/src/api_types.ts').ChartSummary} summary
 * @returns {string[]}
 */
export function urgentLines(summary) {
  const sections = /** @type {const} */ (['allergies', 'medicines', 'paused_medicines', 'alerts', 'directives']);
  return sections.flatMap((key) => summary[key].map(({ text }) => `${key}: ${text}`)).sort();
}
