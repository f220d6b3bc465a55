// What happens to the whole network between the events of its lives: outages, restores and the passing of days.
import { deliverQueued } from './events/entries.ts';
import type { Family } from './family.ts';
import type { Network } from './network.ts';
import { closeApps, compareOutages, type InEachLife } from './outages.ts';
import { Random } from './random.ts';
import type { Step } from './steps.ts';
import { days, type Hospital, hospitals } from './truth.ts';

interface Change {
  /** Changes the network, once for the whole batch. `inEachLife` lets the families act meanwhile. */
  apply(net: Network, args: Step['args'], inEachLife: InEachLife): Promise<void>;
  /** Tells one family's truth. */
  note(family: Family, args: Step['args']): unknown;
}

const changes: Record<string, Change> = {
  down: {
    apply: (net, { at }) => net.switchOff(at as Hospital),
    note: ({ truth }, { at }) => Object.assign(truth, { down: at }),
  },
  up: {
    apply: (net, { at }) => net.switchOn(at as Hospital),
    note: (family) => {
      family.truth.down = undefined;
      return deliverQueued(family);
    },
  },
  days: {
    apply: (net, { count }) => net.passDays(Number(count)),
    note: ({ truth }, { count }) => Object.assign(truth, { day: truth.day + Number(count) }),
  },
  closeApps: { apply: async () => {}, note: closeApps },
  outages: { apply: (net, _, inEachLife) => compareOutages(net, inEachLife), note: () => {} },
  restore: {
    apply: (net, { at }) => net.restore(at as Hospital),
    // A restore cancels the erasures that wait, since it may have lost an objection.
    note: ({ truth }, { at }) => {
      for (const record of truth.facts.flatMap((fact) => fact.records)) {
        if (record.hospital !== at || !record.erasure || truth.day >= record.erasure.day + days.undo) continue;
        record.erasure = undefined;
        record.fact.isDoubtful = true;
      }
      // It may have lost the card's details, which only an open app sends again.
      for (const person of truth.people) if (person.home === at && person.app !== 'open') person.contact = undefined;
      // A hospital that may have lost what it was told holds new records back until the app tells it again.
      for (const { person, answers } of truth.consents) {
        const answer = answers.get(at as Hospital);
        if (answer?.newRecords === 'must' && person.app !== 'open') answer.newRecords = 'may';
      }
    },
  },
};

export const changeOf = (step: Step): Change | undefined => (Object.hasOwn(changes, step.event) ? changes[step.event] : undefined);

/** Says what is wrong with the changes among these steps. At most one hospital is down at a time, and nothing else changes meanwhile. */
export function faultOfSchedule(steps: Step[]): string | undefined {
  let down: unknown;
  for (const { id, event, args } of steps.filter(changeOf)) {
    const hasHospital = ['closeApps', 'outages'].includes(event) || hospitals.some((one) => one === args.at);
    const isValid = event === 'days' ? Number(args.count) > 0 && Number(args.count) % 2 === 0 : hasHospital;
    if (!isValid) return `Step ${id} needs ${event === 'days' ? 'an even number of days, as in count=8' : 'a hospital, as in at=h2'}.`;
    if (down !== (event === 'up' ? args.at : undefined))
      return `Step ${id} does not fit: each "down" is followed by the "up" of that hospital.`;
    down = event === 'down' ? args.at : undefined;
  }
  return undefined;
}

/** Spreads a seed's changes over a life of so many events. The first comes when the family has had time to join. */
export function scheduleOf(seed: number, length: number): Step[] {
  const random = new Random(`schedule ${seed}`);
  const steps: Step[] = [];
  const pause = (least: number, spread: number) => (steps.at(-1)?.id ?? 6) + least + Math.floor(random.next() * spread);
  for (let id = pause(6, 10); id < length - 2; id = pause(6, 10)) {
    const [event] = random.pickBy(Object.entries({ days: 5, down: 3, restore: 1.3 }), ([, weight]) => weight);
    const at = random.pick(hospitals);
    steps.push({ id, event, args: event === 'days' ? { count: random.pick([2, 2, 8, 8, 12, 16, 32, 92]) } : { at } });
    if (event === 'down') steps.push({ id: Math.min(pause(5, 4), length), event: 'up', args: { at } });
  }
  return steps;
}

/** After half of its events a family closes its apps. Care goes on before and after a month, and then each hospital is down in turn. */
export function scheduleWithOutages(seed: number, length: number): Step[] {
  const [closing, month] = [Math.ceil(0.55 * length), Math.ceil(0.8 * length)];
  return [
    ...scheduleOf(seed, closing - 1),
    { id: closing, event: 'closeApps', args: {} },
    { id: month, event: 'days', args: { count: 32 } },
    { id: length, event: 'outages', args: {} },
  ];
}

/** The last events happen with the apps closed. Each hospital is then down in turn, so that every excerpt is read. */
export function scheduleWithSecrets(seed: number, length: number): Step[] {
  const closing = Math.floor(0.88 * length);
  return [...scheduleOf(seed, closing - 1), { id: closing, event: 'closeApps', args: {} }, { id: length, event: 'outages', args: {} }];
}
