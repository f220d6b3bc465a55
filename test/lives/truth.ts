// The truth of one family's life: what has happened to each person, what each has chosen, and who may therefore see what.
// It states what users are promised, and not what the program does today. It shares no code with the product.

export const hospitals = ['h1', 'h2', 'h3', 'h4'] as const;
export type Hospital = (typeof hospitals)[number];
export type Role = 'adult' | 'child' | 'elder';
export type Kind = 'allergy' | 'medicine' | 'problem' | 'result' | 'directive' | 'order' | 'note' | 'upload';

/** A reader must get a record, must never get it, or the promises leave that open. */
export type Verdict = 'must' | 'may' | 'never';

/** The deadlines in days. A clock only jumps by even numbers of days, so that a run which passes midnight reaches none of them early. */
export const days = { emergency: 1, undo: 7, locumLicence: 10, hold: 14, untilMajority: 24, bar: 30, licence: 1000 };

/** A hospital that a person has added. Its systems find the person only if its front desk has registered a record number. */
export interface Link {
  hasNumber: boolean;
  name: string;
  /** The step that added a further hospital. */
  addedAt?: number;
  /** The records there are still under earlier keys, until the person visits that front desk. */
  waitsForVisit?: boolean;
  isHidden?: boolean;
  leftOn?: number;
  /** The person has left and returned, which charts name for good. */
  wasAbsent?: boolean;
  isDeathRecorded?: boolean;
  /**
   * The hospital has treated the person in an emergency before they added it, or under a temporary number, or lacks their number. Its care
   * is `missing` until it has sent that again, and is then `settled`. Where the hospital cannot know, it is `doubtful`.
   */
  care?: 'missing' | 'doubtful' | 'settled';
}

export interface Person {
  role: Role;
  name: string;
  born: string;
  /** The hospital that admitted the person, and keeps their messages. */
  home?: Hospital;
  links: Map<Hospital, Link>;
  app: 'none' | 'open' | 'closed';
  /** Counts the person's sets of keys. A device with earlier keys learns nothing more. */
  keys: number;
  /** The days on which the keys have ordered their own replacement. A hospital allows that three times a day. */
  replacedKeysOn?: number[];
  /** The step at which a front desk last restored access, which ends what only the earlier app knew. */
  restoredAt?: number;
  /** The day from which the parent who holds the app no longer acts for the child. */
  parentActsUntil?: number;
  /** A front desk has recorded and ended a carer by mistake, and has not yet withdrawn that. */
  mistakenCarerAt?: Hospital;
  hasCard: boolean;
  hasScan: boolean;
  contact?: string;
}

export interface Doctor {
  login: string;
  hospital: Hospital;
  licensedUntil: number;
  isDismissed: boolean;
  /** The step at which the doctor last got back a standing that had ended. */
  returnedAt: number;
}

/** One thing about a person, such as a medicine. Its name is a marker word, which all of its records have. */
export interface Fact {
  id: number;
  person: Person;
  kind: Kind;
  name: string;
  records: [MedicalRecord, ...MedicalRecord[]];
  isSensitive: boolean;
  isHidden: boolean;
  /** The step since which the patient's app has known that the fact is sensitive or hidden. */
  secretSince?: number;
  /** The hospitals that the patient has told to keep the fact out of emergencies, when they hid it. */
  toldHospitals?: Hospital[];
  /** The patient gets the fact only on this day, unless a doctor releases it. */
  heldUntil?: number;
  /** Something has happened to the fact about whose effect nothing is promised. */
  isDoubtful: boolean;
}

export interface MedicalRecord {
  /** The step that wrote the record. */
  id: number;
  fact: Fact;
  role: 'entry' | 'correction' | 'repeat' | 'stop' | 'withdrawal';
  /** The marker word that only this record has: a dose, a value, a text or a reason. */
  word: string;
  hospital: Hospital;
  author: Doctor | 'put' | 'post' | 'hl7' | 'import' | 'patient';
  /** A `dropped` record is care that the hospital's system reported, and the node answered that it knows no such member. */
  state: 'stored' | 'queued' | 'dropped' | 'refused';
  /** The hospital could know that it lacks this dropped record, so its charts may not be called up to date. */
  isOwed?: boolean;
  isUnderTemporaryNumber?: boolean;
  /** This repeat is a letter, whose text mentions the fact. */
  isLetter?: boolean;
  /** A doctor has typed this entry into a form. */
  isTyped?: boolean;
  /** The patient's app has run with this record, and could reach all of their hospitals. */
  isKnownToApp?: boolean;
  isConfidential: boolean;
  erasure?: { day: number; isApproved: boolean; isOrder: boolean };
}

/** What a patient has chosen to share, with a doctor, a hospital's care team or somebody outside Caduceus. */
export interface Consent {
  id: number;
  person: Person;
  reader: Doctor | Hospital | 'outsider';
  follows: boolean;
  topics: 'summary' | 'all';
  until: number;
  isEnded: boolean;
  /** The hospitals that the patient had added, and those of them whose records were under earlier keys. */
  hospitals: Set<Hospital>;
  unmoved: Set<Hospital>;
  /** The hospitals at which the patient has left out everything. The reader is not even told of them. */
  unnamed: Set<Hospital>;
  /** The hospitals whose new records the patient wants to share, unless a secret is in the way. */
  followed: Set<Hospital>;
  /** What the patient has decided, at which step, about the new records of a hospital that could repeat another one's secret. */
  answers: Map<Hospital, { id: number; newRecords: Verdict }>;
  ticked: Set<MedicalRecord>;
  unticked: Set<MedicalRecord>;
  withheld: Set<Fact>;
  /** The app may remember earlier choices about these, or the patient could not see them yet. */
  undecided: Set<Fact>;
}

export interface Emergency {
  id: number;
  person: Person;
  doctor: Doctor;
  until: number;
  handedOverBy?: Emergency;
  isEnded: boolean;
  /** The patient has new keys from a front desk, which ends the access only where the records have moved. */
  isDoubtful: boolean;
  report?: { id: number; day: number; answer?: string };
}

/** A report bars that doctor from the patient's emergencies for 30 days, unless the patient lifts the bar. */
export interface Bar {
  person: Person;
  doctor: Doctor;
  until: number;
  /** The step that lifted it. */
  liftedAt?: number;
}

const best = (verdicts: Verdict[]): Verdict => (verdicts.includes('must') ? 'must' : verdicts.includes('may') ? 'may' : 'never');
const atMostMay = (verdict: Verdict): Verdict => (verdict === 'must' ? 'may' : verdict);
const isDocument = (fact: Fact) => fact.kind === 'note' || fact.kind === 'upload';

/** An emergency has to show these kinds rightly even while their hospital is down. An order may be a directive in other words. */
export const isUrgent = ({ kind }: Fact) => ['allergy', 'medicine', 'directive', 'order'].includes(kind);
export const isSecret = (fact: Fact) => fact.isSensitive || fact.isHidden;
/** Later records name a medicine or a diagnosis again, at any hospital. */
export const canRecur = ({ kind }: Fact) => kind === 'medicine' || kind === 'problem';
export const entryOf = (fact: Fact) => fact.records[0];
export const storedOf = (fact: Fact) => fact.records.filter((record) => record.state === 'stored');
export const isVersion = (record: MedicalRecord) => record.role === 'entry' || record.role === 'correction';
export const endOf = (fact: Fact) => storedOf(fact).find((record) => record.role === 'stop' || record.role === 'withdrawal');
export const newestVersionOf = (fact: Fact) => storedOf(fact).findLast(isVersion) ?? entryOf(fact);
/** The app need not offer a record that is withdrawn, or an order of an unknown kind. */
export const isWorthSharing = ({ fact }: MedicalRecord) => endOf(fact)?.role !== 'withdrawal' && fact.kind !== 'order';

/**
 * A hospital can keep a repeat or a stop from a consent only if it has a withheld record of that fact, or the app could act before the
 * first one came. The app acts only on a secret, and only while it runs. That remains a limit.
 */
function escapesConsent(consent: Consent, { fact, hospital }: MedicalRecord) {
  const first = fact.records.find((record) => record.hospital === hospital) ?? entryOf(fact);
  return consent.follows && first !== entryOf(fact) && first.id > consent.id && first.id <= (fact.secretSince ?? Infinity);
}

/** Nothing is told by default, so another hospital shows its repeat or stop of a hidden fact until the app has run. */
const escapesHiding = ({ fact, hospital, isKnownToApp }: MedicalRecord) =>
  hospital !== entryOf(fact).hospital && !isKnownToApp && !fact.toldHospitals?.includes(hospital);

export class Truth {
  day = 0;
  down?: Hospital;
  facts: Fact[] = [];
  consents: Consent[] = [];
  emergencies: Emergency[] = [];
  bars: Bar[] = [];

  constructor(
    readonly people: Person[],
    readonly doctors: Doctor[],
  ) {}

  factsOf(person: Person) {
    return this.facts.filter((fact) => fact.person === person);
  }
  recordsOf(person: Person) {
    return this.factsOf(person).flatMap((fact) => fact.records);
  }

  // Standing

  /** A dismissed doctor, or one whose licence has run out, is served nothing but a renewal. Only a reinstatement or a renewal changes that. */
  isInStanding(doctor: Doctor) {
    return !doctor.isDismissed && this.day < doctor.licensedUntil;
  }
  /** The keys of a parent end with the representation. */
  isShutOut(person: Person) {
    return this.day >= (person.parentActsUntil ?? Infinity);
  }
  hasLeft(person: Person, hospital: Hospital) {
    return this.day >= (person.links.get(hospital)?.leftOn ?? Infinity) + days.undo;
  }
  isHeld(fact: Fact) {
    return this.day < (fact.heldUntil ?? 0);
  }
  /** An erasure hides its record at once. After seven days it destroys the record if it was approved, and otherwise ends. */
  isErased({ erasure }: MedicalRecord) {
    return erasure !== undefined && (erasure.isApproved || this.day < erasure.day + days.undo);
  }
  barsOf(person: Person) {
    return this.bars.filter((bar) => bar.person === person && this.day < bar.until && bar.liftedAt === undefined);
  }
  isBarred(doctor: Doctor, person: Person) {
    return this.barsOf(person).some((bar) => bar.doctor === doctor);
  }
  /** A report ends all emergency access of that doctor, and of the colleagues to whom they handed over. Nothing revives it. */
  report(id: number, emergency: Emergency) {
    const { person, doctor } = emergency;
    emergency.report = { id, day: this.day };
    for (const one of this.emergencies)
      if (one.person === person && [one.doctor, one.handedOverBy?.doctor].includes(doctor)) one.isEnded = true;
    this.bars = this.bars.filter((bar) => bar.person !== person || bar.doctor !== doctor);
    this.bars.push({ person, doctor, until: this.day + days.bar });
  }

  // Rights

  isInForce(consent: Consent) {
    return !consent.isEnded && this.day < consent.until && !this.isShutOut(consent.person);
  }
  isOpen(emergency: Emergency) {
    return !emergency.isEnded && this.day < emergency.until;
  }
  consentsOf(doctor: Doctor, person: Person) {
    const isFor = ({ reader }: Consent) => reader === doctor || reader === doctor.hospital;
    return this.consents.filter((one) => one.person === person && isFor(one) && this.isInForce(one));
  }
  emergenciesOf(doctor: Doctor, person: Person) {
    return this.emergencies.filter((one) => one.person === person && one.doctor === doctor && this.isOpen(one));
  }

  /** What the app proposes: the records that the patient can see, unless they give away something sensitive or hidden. */
  propose(id: number, person: Person, terms: Pick<Consent, 'reader' | 'follows' | 'topics' | 'until'>): Consent {
    const links = [...person.links.keys()];
    const consent: Consent = {
      ...terms,
      id,
      person,
      isEnded: false,
      hospitals: new Set(links),
      unmoved: new Set(links.filter((hospital) => person.links.get(hospital)?.waitsForVisit)),
      unnamed: new Set(),
      followed: new Set(),
      answers: new Map(),
      ticked: new Set(),
      unticked: new Set(),
      withheld: new Set(),
      undecided: new Set(),
    };
    const earlier = this.consents.filter((one) => one.person === person && one.reader === terms.reader && one.reader !== 'outsider');
    for (const fact of this.factsOf(person)) {
      const stored = storedOf(fact);
      const isPartlyUnseen = stored.some((record) => this.forPatient(record) !== 'must' || person.links.get(record.hospital)?.isHidden);
      // A name stays hidden only until the patient has ticked a record that has it.
      const wasTicked = earlier.some((one) => stored.some((record) => one.ticked.has(record)));
      if (entryOf(fact).author === terms.reader || (isSecret(fact) && wasTicked)) consent.undecided.add(fact);
      else if (isSecret(fact)) consent.withheld.add(fact);
      else if (isPartlyUnseen || earlier.some((one) => one.withheld.has(fact))) consent.undecided.add(fact);
      else if (terms.topics === 'all') for (const record of stored) consent.ticked.add(record);
      else for (const record of stored) if (!record.isLetter) (isDocument(fact) ? consent.unticked : consent.ticked).add(record);
    }
    return consent;
  }

  /** Completes a consent whose records are chosen. It follows at each hospital, except where the patient has left out everything. */
  complete(consent: Consent, tellsHospitals: boolean) {
    const { id, person } = consent;
    const leftOut = [...consent.withheld, ...consent.undecided].flatMap((fact) => fact.records);
    for (const [hospital, link] of person.links) {
      const isThere = (record: MedicalRecord) => record.hospital === hospital;
      const isWanted = [...consent.ticked].filter(isWorthSharing).some(isThere) || !leftOut.some(isThere);
      if (!isWanted) consent.unnamed.add(hospital);
      if (!consent.follows || !isWanted || link.isHidden || link.waitsForVisit) continue;
      consent.followed.add(hospital);
      if (this.hasSecretBeside(person, hospital, id)) consent.answers.set(hospital, { id, newRecords: 'may' });
    }
    this.answer(consent, id, tellsHospitals);
  }

  /** The app has to ask about these hospitals: the consent withholds a secret that they could repeat, and of which they know nothing. */
  concernedHospitals(consent: Consent) {
    const isKept = (record: MedicalRecord) =>
      this.forPatient(record) === 'must' && isWorthSharing(record) && this.chosen(consent, record) === 'never';
    const secrets = this.factsOf(consent.person).filter(
      (fact) => canRecur(fact) && fact.secretSince !== undefined && fact.records.every(isKept),
    );
    // A repeat that is held back tells its hospital nothing.
    const tellsOf = (at: Hospital) => (one: MedicalRecord) => one.hospital === at && !(one.role === 'repeat' && one.id > consent.id);
    return [...consent.followed].filter(
      (at) => !consent.person.links.get(at)?.isHidden && secrets.some((fact) => !fact.records.some(tellsOf(at))),
    );
  }

  /** The patient either tells those hospitals what to look for, or shares no new records from them. */
  answer(consent: Consent, id: number, tellsHospitals: boolean) {
    for (const hospital of this.concernedHospitals(consent))
      consent.answers.set(hospital, { id, newRecords: tellsHospitals ? 'must' : 'never' });
  }

  /** Whether another hospital had anything sensitive before this step. A parent's app knows nothing of a confidential record. */
  private hasSecretBeside(person: Person, at: Hospital, step: number) {
    const isSensitive = (record: MedicalRecord) => isSecret(record.fact) || person.links.get(record.hospital)?.isHidden;
    return this.recordsOf(person).some((one) => one.hospital !== at && one.id < step && !one.isConfidential && isSensitive(one));
  }

  /** The hospitals that store what a doctor writes in an emergency. The patient need not have added the doctor's own. */
  storingHospitals(person: Person) {
    const isInUse = ([, link]: [Hospital, Link]) => !link.isHidden && !link.waitsForVisit;
    return [...person.links].filter(isInUse).map(([hospital]) => hospital);
  }

  // Who may see a record

  /** Patients read all of their own records, except those that wait for a doctor and a child's confidential ones. */
  forPatient(record: MedicalRecord): Verdict {
    const { person } = record.fact;
    if (record.isConfidential || this.isHeld(record.fact)) return 'never';
    // A representation that ends early may not be known to the other hospitals.
    if (this.isShutOut(person)) return record.hospital === person.home || this.day >= days.untilMajority ? 'never' : 'may';
    const isAway = person.links.get(record.hospital)?.waitsForVisit || person.mistakenCarerAt !== undefined;
    return this.ifStored(record, isAway || record.erasure ? 'may' : 'must');
  }

  /** A hospital's staff see the titles of the records that it stores, except those that the patient may not see either. */
  forStaff(hospital: Hospital, record: MedicalRecord): Verdict {
    return record.hospital !== hospital || record.isConfidential || this.isHeld(record.fact) ? 'never' : this.ifStored(record, 'may');
  }

  underConsent(consent: Consent, record: MedicalRecord): Verdict {
    const { fact, hospital } = record;
    const link = fact.person.links.get(hospital);
    const isPaused = link?.leftOn !== undefined || link?.isDeathRecorded;
    if (!this.isInForce(consent) || record.isConfidential) return 'never';
    // An outsider has a copy from the patient's app, which no hospital can pause or erase.
    if ((isPaused || this.isErased(record)) && consent.reader !== 'outsider') return 'never';
    const verdict = this.ifStored(record, this.chosen(consent, record));
    // One hospital's mistake about a carer affects only itself, unless it has admitted the patient.
    const isDisturbed = [hospital, fact.person.home].some((one) => one === fact.person.mistakenCarerAt);
    return isDisturbed ? atMostMay(verdict) : verdict;
  }

  private chosen(consent: Consent, record: MedicalRecord): Verdict {
    const { fact, hospital } = record;
    if (consent.ticked.has(record)) return 'must';
    // Whatever names a withheld fact is withheld with it, at every hospital.
    if (consent.withheld.has(fact)) return escapesConsent(consent, record) ? 'may' : 'never';
    // Records that move to new keys are history, which waits for the patient.
    if (record.id < consent.id && consent.unmoved.has(hospital)) return 'never';
    if (consent.undecided.has(fact)) return 'may';
    // A request for the summary leaves documents out, while a copy may list them. A record that had not arrived yet may count as new.
    if (record.id < consent.id) return consent.unticked.has(record) && consent.reader !== 'outsider' ? 'never' : 'may';
    if (consent.reader === 'outsider') return 'never';
    const isProtected = isSecret(fact) || fact.kind === 'upload';
    const flow = this.despiteSecrets(consent, record);
    const isShared = fact.records.some((one) => consent.ticked.has(one));
    if (record.role === 'correction' || record.role === 'withdrawal') {
      const verdict = this.chosen(consent, entryOf(fact));
      return isProtected || fact.person.links.get(hospital)?.isHidden || flow !== 'must' ? atMostMay(verdict) : verdict;
    }
    // A system's stop can be a new version of its own entry, which goes wherever the entry has gone.
    const mayBeVersion = record.role === 'stop' && typeof record.author === 'string' && isShared;
    if (!consent.follows) return mayBeVersion ? 'may' : 'never';
    // A record that is hidden after its arrival may have reached the reader already. What the reader wrote is no secret from them.
    if (isProtected) {
      const wasOpen = isShared || !(fact.isSensitive || fact.kind === 'upload') || entryOf(fact).author === consent.reader;
      return wasOpen || escapesConsent(consent, record) ? 'may' : 'never';
    }
    // A new allergy or a stop may pass for safety.
    if (flow === 'never') return fact.kind === 'allergy' || record.role === 'stop' ? 'may' : 'never';
    // Imported history waits for the patient.
    const isFollowed = consent.followed.has(hospital) && !fact.person.links.get(hospital)?.isHidden;
    if (!isFollowed || record.author === 'import') return 'may';
    return record.role === 'entry' || this.chosen(consent, entryOf(fact)) === 'must' ? flow : 'may';
  }

  /** Whether another hospital's secret keeps a new, ordinary record back. A patient who withholds nothing sensitive sees no change. */
  private despiteSecrets(consent: Consent, { id, hospital }: MedicalRecord): Verdict {
    const answer = consent.answers.get(hospital);
    if (answer && answer.id < id) return answer.newRecords;
    return consent.follows && (consent.undecided.size > 0 || this.hasSecretBeside(consent.person, hospital, id)) ? 'may' : 'must';
  }

  /** In an emergency, only what the patient has hidden from emergencies is withheld. A label alone hides nothing. */
  inEmergency(emergency: Emergency, record: MedicalRecord): Verdict {
    const { fact } = record;
    const { person } = fact;
    const isHiddenAt = (hospital: Hospital) => person.links.get(hospital)?.isHidden;
    if (!this.isOpen(emergency) || this.isErased(record) || this.hasLeft(person, record.hospital) || isHiddenAt(record.hospital))
      return 'never';
    // What is hidden takes its repeats and its stop with it.
    if (fact.isHidden || isHiddenAt(entryOf(fact).hospital)) return this.ifStored(record, escapesHiding(record) ? 'may' : 'never');
    // A doctor's own hospital endorses each read.
    const isInReach = !person.links.get(record.hospital)?.waitsForVisit && !emergency.isDoubtful && this.down !== emergency.doctor.hospital;
    return this.ifStored(record, isInReach ? 'must' : 'may');
  }

  /** The verdict of all of a doctor's rights together, or of only some of them. An author can go on reading their own record. */
  forDoctor(doctor: Doctor, record: MedicalRecord, rights = this.rightsOf(doctor, record.fact.person)): Verdict {
    const own = record.author === doctor ? 'may' : 'never';
    if (!this.isInStanding(doctor)) return own;
    const verdicts = rights.map((right) => {
      const verdict = 'reader' in right ? this.underConsent(right, record) : this.inEmergency(right, record);
      return right.id < doctor.returnedAt && !('reader' in right) ? atMostMay(verdict) : verdict;
    });
    return best([own, ...verdicts]);
  }
  /**
   * A chart names an erased record as missing, if the patient's consent covers it. An emergency does so only while the order to erase
   * it can still be undone (docs/reference/safety.md).
   */
  mayLearnNameOf(doctor: Doctor, record: MedicalRecord) {
    const { erasure, fact } = record;
    if (!erasure || !this.isInStanding(doctor)) return false;
    const isCovered = (consent: Consent) => !record.isConfidential && this.chosen(consent, record) !== 'never';
    const wouldBeShown = (emergency: Emergency) => this.inEmergency(emergency, { ...record, erasure: undefined }) !== 'never';
    const isPending = erasure.isOrder && this.day < erasure.day + days.undo;
    return (
      this.consentsOf(doctor, fact.person).some(isCovered) || (isPending && this.emergenciesOf(doctor, fact.person).some(wouldBeShown))
    );
  }
  rightsOf(doctor: Doctor, person: Person): (Consent | Emergency)[] {
    return [...this.consentsOf(doctor, person), ...this.emergenciesOf(doctor, person)];
  }

  /**
   * Whether a reader has to learn that a fact has ended, even without getting the record that ends it. Nobody may rely on a medicine
   * because its stop came later than the consent, was held back or was erased. A hospital that is hidden, is wholly withheld or came
   * after the consent does not answer the reader, so its stop needs the app.
   */
  mustLearnOf(right: Consent | Emergency, end: MedicalRecord) {
    const { person } = right;
    const link = person.links.get(end.hospital);
    const isOutOfReach = link?.waitsForVisit || link?.leftOn !== undefined || link?.isDeathRecorded;
    const isPassedOn = end.role === 'stop' && end.isKnownToApp === true;
    if (isOutOfReach || end.isConfidential || end.fact.isDoubtful || person.mistakenCarerAt) return false;
    if (link?.isHidden && !isPassedOn) return false;
    if (!('reader' in right)) return !right.isDoubtful && this.down !== right.doctor.hospital && !end.fact.isHidden;
    const isUnnamed = right.unnamed.has(end.hospital) && end.hospital !== entryOf(end.fact).hospital;
    return isPassedOn || (right.hospitals.has(end.hospital) && !right.unmoved.has(end.hospital) && !isUnnamed);
  }

  /** What was refused or still waits reaches nobody. Care that a hospital owes counts once the patient has added that hospital. */
  private ifStored(record: MedicalRecord, verdict: Verdict): Verdict {
    if (record.state === 'stored') return record.fact.isDoubtful ? atMostMay(verdict) : verdict;
    const isOwed = record.state === 'dropped' && record.isOwed && record.fact.person.links.has(record.hospital);
    return isOwed && verdict === 'must' ? 'must' : 'never';
  }
}
