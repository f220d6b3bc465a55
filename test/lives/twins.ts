// Plays one life twice. The second twin gets new keys at random points, and the first gives up only what new keys are declared to end.
// Everything that the patient, the doctors and the staff see then has to be the same for both.
import { setTimeout as sleep } from 'node:timers/promises';
import { scaled } from '../../tools/devnet/patience.mjs';
import { canDecide } from './events/event.ts';
import { events } from './events/index.ts';
import type { Life, Weights } from './life.ts';
import { Random } from './random.ts';
import { scheduleOf } from './schedule.ts';
import { screensOf } from './screens.ts';
import { type Step, textOf } from './steps.ts';
import type { Person } from './truth.ts';

/** The ids between two steps of both twins are for the steps of only one. */
export const twinStride = 20;

export const twinSchedule = (seed: number, length: number) =>
  scheduleOf(seed, length).map((step) => ({ ...step, id: step.id * twinStride }));

/** Both twins come of age, and neither draws another change of keys. Devices, cancelled cards and unticked records end with the keys. */
export const twinWeights: Weights = {
  signOutOthers: 0,
  restoreAccess: 0,
  thiefReplacesKeys: 0,
  newPrintedCard: 0,
  secondDevice: 0,
  cancelledCard: 0,
  takeBack: 0,
  // A life cannot draw from choices that all have the weight 0.
  'without=*': 0.000_001,
  'add=*': 0.000_001,
};

type Act = Omit<Step, 'id'>;
const act = (event: string, args: Step['args'] = {}): Act => ({ event, args });
const only = (condition: unknown, one: Act) => (condition ? [one] : []);

/** What new keys end, as a patient would give it up by hand. Printing a card ends the emergencies that are open. */
function endings({ family: { truth } }: Life, person: Person) {
  const consents = truth.consents.filter((one) => one.person === person && truth.isInForce(one));
  return [
    ...consents.map(({ id, reader }) => (reader === 'outsider' ? act('revokeLink', { link: id }) : act('revoke', { consent: id }))),
    ...only(person.hasScan, act('enrolScan')),
    ...only(person.hasCard && person.app !== 'none', act('newCard', { old: 'lost' })),
  ];
}

function routesOf({ family }: Life, person: Person) {
  const { truth } = family;
  const isInEmergency = truth.emergencies.some((one) => one.person === person && truth.isOpen(one));
  const byApp = [act('signOutOthers', { from: 'phone' }), act('signOutOthers', { from: 'code' }), act('restoreAccess')];
  const routes = canDecide(truth, person) ? byApp : only(person.app === 'none' && !isInEmergency, act('newPrintedCard'));
  const canShare = [...person.links.values()].some((link) => !link.isHidden);
  return routes.filter(({ event }) => canShare && events[event]?.choices(family, person).length);
}

/** The change of keys, and all that brings the patient back to where the other twin is. */
function changeOfKeys(person: Person, route: Act) {
  if (person.app === 'none') return [route];
  const isByDesk = route.event === 'restoreAccess';
  const others = [...person.links.keys()].filter((at) => isByDesk && at !== person.home);
  return [
    // A front desk's code leaves it open whether an emergency goes on, so the patient ends it first.
    ...only(isByDesk && person.hasCard, act('newCard', { old: 'lost' })),
    route,
    ...others.map((at) => act('visitDesk', { at })),
    ...only(person.hasCard, act('firstCard')),
  ];
}

export class Twins {
  constructor(
    private readonly first: Life,
    private readonly second: Life,
    private readonly name: string,
  ) {}

  get isOver() {
    return this.first.isOver || this.second.isOver;
  }

  /** Plays the next step in both lives, and now and then a change of keys after it. */
  async play(id: number, weights: Weights) {
    const step = this.first.draw(this.name, id, weights);
    if (!step) return;
    await Promise.all([this.first.play(step), this.second.play(step)]);
    const reason = this.second.skipped.get(id);
    if (reason) return this.fail(`"${textOf(step)}" is possible only without new keys. ${reason}`);
    const random = new Random(`${this.name} new keys ${id}`);
    const [one, other] = this.peopleOf(step.args.who);
    const routes = routesOf(this.second, other);
    if (this.isOver || routes.length === 0 || random.next() > 0.1) return;
    await Promise.all([
      this.playAlone(this.first, id, one, endings(this.first, one)),
      this.playAlone(this.second, id, other, changeOfKeys(other, random.pick(routes))),
    ]);
    await this.compare(one.role);
  }

  async compareAll() {
    for (const { role, home } of this.first.family.truth.people) if (home) await this.compare(role);
  }

  private peopleOf(role: unknown) {
    return [this.first, this.second].map(({ family }) => family.truth.people.find((one) => one.role === role)) as [Person, Person];
  }

  private async playAlone(life: Life, after: number, { role }: Person, acts: Act[]) {
    for (const [index, { event, args }] of acts.entries())
      if (!life.isOver) await life.play({ id: after + 1 + index, event, args: { who: role, ...args } });
  }

  private async compare(role: Person['role']) {
    const [one, other] = this.peopleOf(role);
    // Messages between the parties take a moment, so a screen that is behind gets time to catch up.
    for (const end = performance.now() + scaled(20_000); !this.isOver && !this.first.family.truth.down; await sleep(2000)) {
      const [expected, seen] = await Promise.all([screensOf(this.first.family, one), screensOf(this.second.family, other)]);
      const [lost, added] = [expected.filter((line) => !seen.includes(line)), seen.filter((line) => !expected.includes(line))];
      if (lost.length + added.length === 0) return;
      if (performance.now() >= end)
        this.fail(
          [`the ${role}'s screens differ:`, ...lost.map((line) => `- ${line}`), ...added.map((line) => `+ ${line}`)].join('\n    '),
        );
    }
  }

  private fail(what: string) {
    this.second.failures.push({ kind: 'Lasting (differs after new keys)', what });
    this.second.isOver = true;
  }
}
