// Plays one life step by step, and judges each step by the five checks.
import { setTimeout as sleep } from 'node:timers/promises';
import { scaled } from '../../tools/devnet/patience.mjs';
import { Refused } from './actor.ts';
import type { Choice } from './events/event.ts';
import { events, topics } from './events/index.ts';
import { Family } from './family.ts';
import { type KnownFault, knownFaults, type Sighting } from './known_faults.ts';
import { Looks } from './looks.ts';
import type { Network } from './network.ts';
import { Random } from './random.ts';
import { changeOf } from './schedule.ts';
import { Secrets } from './secrets.ts';
import { type Step, textOf } from './steps.ts';
import type { Person } from './truth.ts';
import { checkOf, describe, type Violation } from './violation.ts';

/** Factors for the weights of events, by the name of an event or a topic, and for those of their choices, by an argument, as in `label=sensitive` or `add=*`. */
export type Weights = Record<string, number>;

export interface Failure {
  /** The check and its rule. A shorter sequence has to fail in the same way. */
  kind: string;
  what: string;
  command?: string;
}

// Messages between the parties take a moment, so a screen that is behind gets this long to become right.
const patienceMs = 20_000;

function explainChoices(choices: Choice[]) {
  if (choices.length === 0) return `The event is not possible with any arguments. Its conditions are in test/lives/events.`;
  const keys = new Set(choices.flatMap(({ args }) => Object.keys(args)));
  const valuesOf = (key: string) => [...new Set(choices.flatMap(({ args }) => args[key] ?? []))].join('|');
  return `It can happen with ${[...keys].map((key) => `${key}=${valuesOf(key)}`).join(' ') || 'no arguments'}, though not in every combination.`;
}

export class Life {
  readonly family: Family;
  readonly played: { step: Step; commands: string[] }[] = [];
  /** The ids of the known faults that this life has met. */
  readonly met = new Set<string>();
  /** For each step that could not be played, its id and the reason. */
  readonly skipped = new Map<number, string>();
  failures: Failure[] = [];
  isOver = false;
  private readonly secrets: Secrets;
  private readonly looks: Looks;
  private readonly excused = new Set<string>();

  constructor(
    net: Network,
    index: number,
    private readonly faults: KnownFault[] = knownFaults,
  ) {
    this.family = new Family(net, index);
    this.secrets = new Secrets(this.family.truth);
    this.looks = new Looks(this.family, this.secrets);
  }

  get steps() {
    return this.played.map(({ step }) => step);
  }

  /**
   * Draws the next event among those that can happen. Each life favours some events and people, and has others rarely, because
   * that brings features together sooner than an even mix does.
   */
  draw(name: string, id: number, weights: Weights): Step | undefined {
    const { family } = this;
    const random = new Random(`${name} step ${id}`);
    const taste = (what: string) => new Random(`${name} taste ${what}`).pick([0.3, 1, 1, 3]);
    const topicOf = (event: string) => Object.keys(topics).find((topic) => event in (topics[topic] ?? {})) ?? '';
    const factorOf = (args: Step['args']) =>
      Object.entries(args).reduce((all, [key, value]) => all * (weights[`${key}=${value}`] ?? weights[`${key}=*`] ?? 1), 1);
    const shares = { adult: 6, child: 3, elder: 0.7 };
    const person = random.pickBy(family.truth.people, ({ role }) => shares[role] * taste(role) * factorOf({ who: role }));
    family.step = id;
    const weightOf = (event: string) =>
      (events[event]?.weight ?? 0) * taste(event) * (weights[event] ?? 1) * (weights[topicOf(event)] ?? 1);
    const untried = new Map(
      (person.home ? Object.keys(events) : ['join']).map((event) => [event, weightOf(event)] as const).filter(([, weight]) => weight > 0),
    );
    while (untried.size > 0) {
      const [event] = random.pickBy([...untried], ([, weight]) => weight);
      const choices = events[event]?.choices(family, person) ?? [];
      const closes = person.app === 'open' && random.next() < 0.04 * taste('closing') ? { app: 'closes' } : undefined;
      if (choices.length > 0) {
        const { args } = random.pickBy(choices, (one) => (one.weight ?? 1) * factorOf(one.args));
        return { id, event, args: { who: person.role, ...args, ...closes } };
      }
      untried.delete(event);
    }
    return undefined;
  }

  /**
   * Plays a step, unless it cannot happen now. An argument that the step leaves out takes the first value that fits. With `app=closes`,
   * the person closes their app straight after the event, before it has run again.
   */
  async play(step: Step) {
    const { family } = this;
    Object.assign(family, { step: step.id, commands: [] });
    const change = changeOf(step);
    if (change) return this.judge(step, family.truth.people, async () => change.note(family, step.args));
    const { who = 'adult', app, ...args } = step.args;
    const [event, person] = [events[step.event], family.truth.people.find(({ role }) => role === who)];
    const skip = (reason: string) => void this.skipped.set(step.id, reason);
    if (!event || !person) return skip('The people are adult, child and elder.');
    if (step.event !== 'join' && !person.home) return skip(`The ${who} has not joined yet.`);
    const fits = (one: Choice) => Object.entries(args).every(([key, value]) => one.args[key] === value);
    const choices = event.choices(family, person);
    const chosen = choices.find(fits);
    if (!chosen) return skip(explainChoices(choices));
    await this.judge(
      { ...step, args: { who, ...chosen.args, ...(app && { app }) } },
      event.concernsAll ? family.truth.people : [person],
      async () => {
        await chosen.play();
        if (app === 'closes' && person.app === 'open') person.app = 'closed';
      },
    );
  }

  /** Lets the family act in the middle of a change of the network. What comes of that is judged with the change's step. */
  async during(step: Step, work: (family: Family) => Promise<unknown>) {
    this.family.step = step.id;
    await this.reportingErrors(() => work(this.family));
  }

  private async judge(step: Step, people: Person[], act: () => Promise<unknown>) {
    const { family } = this;
    const commands = family.commands;
    this.played.push({ step, commands });
    await this.reportingErrors(act, people[0]);
    family.commands = [];
    for (const person of people)
      await this.reportingErrors(async () => family.violations.push(...(await this.looks.atOrders(person))), person);
    this.sort(step, family.violations.splice(0));
    this.secrets.update();
    this.sort(step, [...this.searchOutputs(), ...this.searchDisks()]);
    for (const person of people.filter(({ home }) => home)) if (!this.isOver) await this.lookUntilRight(step, person);
  }

  private async reportingErrors(work: () => Promise<unknown>, person?: Person) {
    try {
      await work();
    } catch (error) {
      const command = error instanceof Refused ? error.answer.command : this.family.commands.at(-1);
      const what = error instanceof Refused ? error.message : `${(error as Error).stack}`;
      this.family.violations.push({ rule: error instanceof Refused ? 'refused' : 'not done', what, command, person });
    }
  }

  private async lookUntilRight(step: Step, person: Person) {
    const end = performance.now() + scaled(patienceMs);
    for (let count = 0; ; ++count) {
      const isLast = performance.now() >= end;
      let seen: Violation[] = [];
      await this.reportingErrors(async () => {
        seen = await this.looks.at(person);
      }, person);
      // A leak is final at first sight.
      this.sort(step, this.searchOutputs());
      const wrong = [...seen, ...this.family.violations.splice(0)].filter(({ what }) => !this.excused.has(what));
      const areAllKnown = wrong.every((violation) => this.faultOf(violation));
      if (this.isOver || wrong.length === 0 || isLast || (areAllKnown && count > 0)) {
        if (!this.isOver) this.sort(step, wrong);
        return this.looks.forgetEnded(person);
      }
      await sleep(Math.min(500 * (count + 1), 3000));
    }
  }

  private searchOutputs() {
    return this.family.outputs.splice(0).flatMap((output) => this.secrets.check(output));
  }

  private searchDisks(): Violation[] {
    const { net } = this.family;
    net.searchDisks();
    net.plainFiles.search([this.family.path('directories')]);
    return [...net.plainFiles.found].flatMap(([word, file]): Violation[] => {
      const record = this.secrets.recordOf(word);
      if (!record && !file.startsWith(this.family.path())) return [];
      return [
        {
          rule: 'plain on disk',
          record,
          what: `${file} has ${word}${record ? ` of ${describe(record)}` : ''}`,
          command: `grep -a ${word} ${file}`,
        },
      ];
    });
  }

  private sighting(violation: Violation): Sighting {
    return { ...violation, step: this.steps.at(-1) as Step, steps: this.steps, truth: this.family.truth };
  }

  private faultOf(violation: Violation) {
    return this.faults.find(({ patterns }) => patterns[violation.rule]?.(this.sighting(violation)));
  }

  /** A known fault is counted, and any other violation ends the life. */
  private sort(step: Step, violations: Violation[]) {
    for (const violation of violations) {
      const { rule, what, command } = violation;
      const isOfEvent = rule === 'refused' || rule === 'accepted';
      if (!isOfEvent && this.excused.has(what)) continue;
      const fault = this.faultOf(violation);
      if (fault) {
        this.met.add(fault.id);
        this.excused.add(what);
        fault.follow?.(this.sighting(violation));
      } else if (!this.failures.some((one) => one.what.endsWith(what))) {
        this.failures.push({ kind: `${checkOf[rule]} (${rule})`, what: `after "${textOf(step)}": ${what}`, command });
        this.isOver = true;
      }
    }
  }
}
