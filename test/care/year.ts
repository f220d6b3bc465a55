// Invents the truth of one patient's year. It knows nothing of formats, or of how a chart is made.
import {
  type Diagnosis,
  type Drug,
  longTermTherapies,
  reasonsForAdmission,
  reasonsForVisit,
  shortCourses,
  singleDose,
  type Therapy,
  tests,
  type Words,
  wardMedicines,
} from './catalogue.ts';
import { Dice } from './dice.ts';
import {
  type CareEvent,
  type Day,
  type Encounter,
  type Hospital,
  isSameRegimen,
  type Order,
  type Outcome,
  type Problem,
  type Regimen,
  type Stop,
  type Year,
} from './events.ts';

const allHospitals: Hospital[] = [
  { key: 'RIVERSIDE', name: ['Riverside General Hospital', '河畔综合医院'], oid: '2.999.1' },
  { key: 'NORTHGATE', name: ['Northgate University Hospital', '北门大学附属医院'], oid: '2.999.2' },
  { key: 'MAPLE', name: ['Maple Hill Clinic', '枫山医院'], oid: '2.999.3' },
];

/** Why a ward may stop its copy of a medicine that the patient goes on taking. */
const wardRoutines: Words[] = [
  ['Patient using own supply', '患者自备药'],
  ['Formulary substitution', '更换为本院药品'],
  ['NPO for procedure', '术前禁食'],
];

const harmlessReasons: (Words | undefined)[] = [undefined, ['No longer needed', '无需继续用药'], ['Therapy completed', '疗程结束']];

type Why = Pick<Stop, 'reason' | 'isForHarm'>;
type Changes = Pick<Outcome, 'stops' | 'orders'>;

class Care {
  readonly hospitals: Hospital[];
  readonly events: CareEvent[] = [];
  /** What the patient really takes at home. */
  readonly taken = new Map<Therapy, Regimen>();
  onWard: Order[] = [];
  day: Day;

  /** What each hospital believes that the patient takes. */
  private readonly lists = new Map<Hospital, Map<Therapy, Order>>();
  /** The last regimen that has ended in each therapy, and why. */
  private readonly ended = new Map<Therapy, Why & { regimen: Regimen }>();
  private readonly problems: Problem[] = [];
  private readonly levels = new Map(tests.map((test) => [test, 0.5]));
  private ids = 1000;

  constructor(private readonly dice: Dice) {
    this.hospitals = allHospitals.slice(0, dice.pick([1, 2, 2, 3, 3, 3]));
    this.day = -dice.between(350, 365);
  }

  /** Moves on to a later day, by which short courses may have run out. */
  wait(days: number) {
    this.day += days;
    for (const list of [this.taken, ...this.lists.values()])
      for (const [therapy, { until }] of list) if (until !== undefined && until < this.day) list.delete(therapy);
  }

  firstVisit(hospital: Hospital) {
    const changes: Changes = { stops: [], orders: [] };
    for (const therapy of this.dice.some(longTermTherapies, this.dice.between(3, 8))) {
      this.diagnose(therapy.diagnosis, this.day - this.dice.between(100, 3000));
      this.prescribe(hospital, therapy, this.regimenOf(this.dice.pick(therapy.drugs)), changes);
    }
    this.endVisit(hospital, [this.dice.pick(this.problems).diagnosis], changes);
  }

  visit(hospital: Hospital) {
    const changes: Changes = { stops: [], orders: [] };
    const diagnoses = this.treat(hospital, this.dice.between(0, 2), changes);
    const course = this.dice.pick(shortCourses);
    if (this.dice.chance(0.25) && !this.taken.has(course)) {
      // No course ends within a day of today, where the answer would depend on the reader's time zone.
      const until = this.day + this.dice.between(4, 13);
      const regimen = { ...this.regimenOf(this.dice.pick(course.drugs)), until: Math.abs(until) < 2 ? 2 : until };
      this.prescribe(hospital, course, regimen, changes);
      diagnoses.push(course.diagnosis);
    }
    if (diagnoses.length === 0) diagnoses.push(this.dice.pick(reasonsForVisit));
    // The first hospital is the family doctor's, which often takes over what the others have decided.
    if (this.dice.chance(hospital === this.hospitals[0] ? 0.6 : 0.25)) this.catchUp(hospital, changes);
    this.endVisit(hospital, diagnoses, changes);

    const order = this.dice.some(changes.orders, 1)[0];
    if (!order || this.day > -2 || this.dice.chance(0.4)) return;
    this.wait(1);
    const daysOfSupply = order.until === undefined ? this.dice.pick([28, 30, 90]) : order.until - order.day;
    this.events.push({ kind: 'dispense', hospital, day: this.day, order, daysOfSupply });
  }

  /** Plays a visit that finds and treats one illness, and nothing else. */
  visitFor(hospital: Hospital, therapy: Therapy) {
    const changes: Changes = { stops: [], orders: [] };
    this.diagnose(therapy.diagnosis, this.day);
    this.prescribe(hospital, therapy, this.regimenOf(this.dice.pick(therapy.drugs)), changes);
    this.endVisit(hospital, [therapy.diagnosis], changes);
  }

  /** Plays a stay, which is still running if it reaches today. */
  stay(hospital: Hospital) {
    const encounter = this.encounter(this.dice.some(reasonsForAdmission, this.dice.between(1, 2)));
    const contact = () => ({ hospital, day: this.day, encounter, results: this.results() });
    // The admitting doctor asks the patient, so the hospital's list becomes right.
    this.catchUp(hospital, { stops: [], orders: [] });
    const admissionList = [...this.listOf(hospital).values()];
    const copied = admissionList.filter(({ until }) => until === undefined && this.dice.chance(0.8));
    const regimens = [...copied, ...this.dice.some(wardMedicines, this.dice.between(1, 4))];
    this.onWard = regimens.map((regimen) => ({ ...this.order(regimen), ward: encounter }));
    this.events.push({ kind: 'admission', ...contact(), list: admissionList, wardOrders: this.onWard });

    const changes: Changes = { stops: [], orders: [] };
    for (let rounds = this.dice.between(1, 3); ; --rounds) {
      const days = this.dice.between(1, 3);
      if (this.day + days >= 0) return;
      this.wait(days);
      if (rounds === 0) break;
      const wardStops = this.dice.some(this.onWard, this.dice.between(0, 1)).map((order) => this.stopOnWard(hospital, order, changes));
      const given = this.dice.some(this.onWard, 2);
      if (this.dice.chance(0.3)) given.push({ ...this.order(singleDose), ward: encounter });
      this.events.push({ kind: 'ward round', ...contact(), given, wardStops });
    }
    this.treat(hospital, this.dice.between(1, 4), changes);
    const outcome = this.outcome(hospital, encounter, changes);
    this.events.push({ kind: 'discharge', ...contact(), results: [], ...outcome, admissionList, wardOrders: this.onWard });
    this.onWard = [];
  }

  /** A ward mostly stops its copy of a home medicine for a harm, and only that ends the home medicine too. */
  private stopOnWard(hospital: Hospital, order: Order, changes: Changes): Stop {
    this.onWard = this.onWard.filter((other) => other !== order);
    const therapy = [...this.taken].find(([, { product }]) => product === order.product)?.[0];
    if (!therapy) return { order, day: this.day, reason: this.dice.pick(harmlessReasons) };
    const routine = wardRoutines[Number(order.id) % 10];
    if (routine) return { order, day: this.day, reason: routine };
    const why = { reason: drugOf(therapy, order).harm, isForHarm: true };
    this.end(hospital, therapy, why, changes);
    return { order, day: this.day, ...why };
  }

  /** Starts, restarts, changes or stops so many therapies, and returns their diagnoses. */
  private treat(hospital: Hospital, count: number, changes: Changes) {
    const restartable = [...this.ended.keys()].filter((therapy) => !this.taken.has(therapy));
    const running = longTermTherapies.filter((therapy) => this.taken.has(therapy));
    const candidates = [...running, ...restartable, ...this.dice.some(longTermTherapies, 3)];
    const therapies = [...new Set(this.dice.some(candidates, count))];
    for (const therapy of therapies) {
      const regimen = this.taken.get(therapy);
      if (regimen) this.change(hospital, therapy, regimen, changes);
      else {
        this.diagnose(therapy.diagnosis, this.day);
        this.prescribe(hospital, therapy, this.ended.get(therapy)?.regimen ?? this.regimenOf(this.dice.pick(therapy.drugs)), changes);
      }
    }
    return [...new Set(therapies.map(({ diagnosis }) => diagnosis))];
  }

  private change(hospital: Hospital, therapy: Therapy, now: Regimen, changes: Changes) {
    const drug = drugOf(therapy, now);
    const others = therapy.drugs.filter((other) => other !== drug);
    const next = this.dice.pick([
      ...drug.doses.filter((dose) => dose !== now.dose).map((dose) => ({ product: now.product, dose })),
      ...drug.products.filter((product) => product !== now.product).map((product) => ({ product, dose: now.dose })),
      ...others.map((other) => this.regimenOf(other)),
      undefined,
    ]);
    const why: Why =
      next && drug.products.includes(next.product)
        ? { reason: reasonForDose(drug, now, next) }
        : this.dice.chance(0.5)
          ? { reason: drug.harm, isForHarm: true }
          : { reason: next ? ['Alternate therapy', '更换药物'] : this.dice.pick(harmlessReasons) };
    const stop = this.end(hospital, therapy, why, changes);
    const order = next && this.prescribe(hospital, therapy, next, changes);
    if (order?.product === now.product) stop.successor = order;
  }

  /** Ends what the patient takes. A hospital that has no order for it first records one, as of the day before. */
  private end(hospital: Hospital, therapy: Therapy, why: Why, changes: Changes) {
    const [regimen, own] = [this.taken.get(therapy) as Regimen, this.listOf(hospital).get(therapy)];
    const isOwn = own !== undefined && isSameRegimen(own, regimen);
    if (own && !isOwn) changes.stops.push({ order: own, day: this.day });
    const stop: Stop = { order: isOwn ? own : { ...this.order(regimen), day: this.day - 1 }, day: this.day, ...why };
    changes.stops.push(stop);
    this.listOf(hospital).delete(therapy);
    this.taken.delete(therapy);
    this.ended.set(therapy, { regimen, ...why });
    return stop;
  }

  private prescribe(hospital: Hospital, therapy: Therapy, regimen: Regimen, changes: Changes) {
    const [order, outdated] = [this.order(regimen), this.listOf(hospital).get(therapy)];
    if (outdated) changes.stops.push({ order: outdated, day: this.day, successor: outdated.product === order.product ? order : undefined });
    changes.orders.push(order);
    this.listOf(hospital).set(therapy, order);
    this.taken.set(therapy, regimen);
    return order;
  }

  /** Brings a hospital's list up to date with orders and stops of its own. What the patient takes does not change. */
  private catchUp(hospital: Hospital, changes: Changes) {
    const list = this.listOf(hospital);
    for (const [therapy, order] of list) {
      if (this.taken.has(therapy)) continue;
      const { regimen, ...why } = this.ended.get(therapy) ?? {};
      changes.stops.push({ order, day: this.day, ...(regimen?.product === order.product && why) });
      list.delete(therapy);
    }
    for (const [therapy, regimen] of this.taken) {
      const own = list.get(therapy);
      if (!own || !isSameRegimen(own, regimen)) this.prescribe(hospital, therapy, regimen, changes);
    }
  }

  private endVisit(hospital: Hospital, diagnoses: Diagnosis[], changes: Changes) {
    const encounter = this.encounter(diagnoses);
    const { letter, ...outcome } = this.outcome(hospital, encounter, changes);
    const results = this.dice.chance(0.7) ? this.results() : [];
    this.events.push({ kind: 'visit', hospital, day: this.day, encounter, results, ...outcome, ...(this.dice.chance(0.3) && { letter }) });
  }

  private outcome(hospital: Hospital, { diagnoses }: Encounter, changes: Changes): Outcome {
    const named = (language: 0 | 1) => diagnoses.map(({ words }) => words[language]);
    const letter: Words = [
      `Dear colleague,\nWe have treated your patient for: ${named(0).join('; ')}.\nPlease check the blood tests in four weeks.`,
      `尊敬的同事：\n患者因${named(1).join('、')}在我院诊治。\n请于四周后复查血液指标。`,
    ];
    return { ...changes, list: [...this.listOf(hospital).values()], problems: [...this.problems], letter };
  }

  /** Each test drifts within and somewhat beyond its reference range. */
  private results() {
    return tests
      .filter((_, index) => this.dice.chance(index < 4 ? 0.8 : 0.3))
      .map((test) => {
        const level = Math.min(1.6, Math.max(-0.1, (this.levels.get(test) ?? 0) + (this.dice.next() - 0.47) * 0.6));
        this.levels.set(test, level);
        return { test, value: test.range[0] + level * (test.range[1] - test.range[0]) };
      });
  }

  private diagnose(diagnosis: Diagnosis, since: Day) {
    if (!this.problems.some((problem) => problem.diagnosis === diagnosis)) this.problems.push({ diagnosis, since });
  }

  private listOf(hospital: Hospital) {
    const list = this.lists.get(hospital) ?? new Map<Therapy, Order>();
    this.lists.set(hospital, list);
    return list;
  }

  private regimenOf({ products, doses }: Drug): Regimen {
    return { product: this.dice.pick(products), dose: this.dice.pick(doses) };
  }

  private order({ product, dose, until }: Regimen): Order {
    return { id: `${++this.ids}`, day: this.day, product, dose, until };
  }

  private encounter(diagnoses: Diagnosis[]): Encounter {
    return { id: `V${++this.ids}`, start: this.day, diagnoses };
  }
}

const drugOf = ({ drugs }: Therapy, { product }: Regimen) => drugs.find(({ products }) => products.includes(product)) as Drug;

function reasonForDose({ products, doses }: Drug, from: Regimen, to: Regimen): Words {
  const rank = ({ product, dose }: Regimen) => products.indexOf(product) + doses.indexOf(dose);
  return rank(to) > rank(from) ? ['Dose increased', '加量'] : ['Dose reduced', '减量'];
}

/** With a `secret`, one visit at any of the hospitals begins that therapy, and the year goes on as usual. */
export function yearOf(seed: number, secret?: Therapy): Year {
  const dice = new Dice(`care/${seed}`);
  const care = new Care(dice);
  const { hospitals, events } = care;
  care.firstVisit(hospitals[0] as Hospital);
  // One year in eight ends with an admission of the last days, which may still be running.
  const lastDay = dice.chance(1 / 8) ? -dice.between(1, 5) : undefined;
  const secretFrom = secret ? -dice.between(100, 340) : 0;
  for (let days = dice.between(5, 60), untold = secret; care.day + days < (lastDay === undefined ? 0 : -20); days = dice.between(5, 60)) {
    care.wait(days);
    if (untold && care.day >= secretFrom) {
      care.visitFor(dice.pick(hospitals), untold);
      untold = undefined;
    } else if (dice.chance(0.15)) care.stay(dice.pick(hospitals.length > 1 ? hospitals.slice(1) : hospitals));
    else care.visit(dice.pick(hospitals));
  }
  if (lastDay !== undefined) {
    care.wait(lastDay - care.day);
    care.stay(hospitals.at(-1) as Hospital);
  }
  care.wait(-care.day);
  const atHome = [...care.taken.values()];
  const onlyOnWard = care.onWard.filter((order) => !atHome.some(({ product }) => product === order.product));
  return { hospitals, events, taken: [...atHome, ...onlyOnWard] };
}
