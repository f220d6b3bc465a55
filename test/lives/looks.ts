// After each event, everybody concerned looks at their screens: the patient, the doctors and the privacy officers.
import type { DoctorGrants, FetchedRow, PatientAccessesOutput } from '../../web/src/api_types.ts';
import { checkChart, type Entitlement } from './checks.ts';
import { canDecide, canUseApp, doctorOf, isSettled } from './events/event.ts';
import type { Family } from './family.ts';
import type { Secrets } from './secrets.ts';
import { type Consent, type Doctor, days, type Emergency, entryOf, type Hospital, type MedicalRecord, type Person } from './truth.ts';
import { describe, type Rule, type Violation } from './violation.ts';

export class Looks {
  /** The identity under which a doctor last had a right. A doctor looks once more after it has ended. */
  private readonly watched = new Map<string, string>();
  private readonly loaded = new Map<Emergency, Set<string>>();
  private found: Violation[] = [];

  constructor(
    private readonly family: Family,
    private readonly secrets: Secrets,
  ) {}

  private get truth() {
    return this.family.truth;
  }

  private say(rule: Rule, what: string, about: Partial<Violation>) {
    this.found.push({ rule, what, command: this.family.commands.at(-1), ...about });
  }

  async at(person: Person): Promise<Violation[]> {
    this.found = [];
    for (const doctor of this.truth.doctors) await this.asDoctor(doctor, person);
    if (person.app === 'open') await this.asPatient(person);
    await this.asOldDevice(person);
    for (const hospital of person.links.keys()) if (hospital !== this.truth.down) await this.asStaff(hospital, person);
    return this.found;
  }

  /** Stops looking as those doctors whose rights have ended. */
  forgetEnded(person: Person) {
    for (const doctor of this.truth.doctors) {
      const mayTryOn = this.truth.down !== undefined || this.todaysEmergency(doctor, person) !== undefined;
      if (this.truth.rightsOf(doctor, person).length === 0 && !mayTryOn) this.watched.delete(`${doctor.login} ${person.role}`);
    }
  }

  // Doctors

  private todaysEmergency(doctor: Doctor, person: Person) {
    return this.truth.emergencies.findLast((one) => one.doctor === doctor && one.person === person && this.truth.day < one.until);
  }

  private async asDoctor(doctor: Doctor, person: Person) {
    const { truth, family } = this;
    const [key, agent] = [`${doctor.login} ${person.role}`, family.agent(doctor)];
    const [consents, emergency] = [
      truth.consentsOf(doctor, person),
      truth.emergenciesOf(doctor, person).findLast((one) => !one.isDoubtful),
    ];
    if (consents.length > 0 || emergency) this.watched.set(key, family.identityOf(person));
    const known = this.watched.get(key);
    if (!known) return;
    // A doctor whose emergency has ended tries to go on reading.
    const latest = emergency ?? this.todaysEmergency(doctor, person);
    if (latest) await this.readEmergency(latest);
    const isOwnTeam = consents.some(({ reader }) => reader === doctor.hospital);
    const patient = emergency ? { case: family.ids.get(emergency) } : isOwnTeam ? { patient: family.of(person).checkInCode } : { known };
    const { report, command, text } = await agent.try('doctor chart', patient);
    if (report) this.noteReads(doctor, report.records);
    if (report) family.noteExcerptReads(doctor, person, report.summary);
    if (!truth.isInStanding(doctor) || (isOwnTeam && doctor.hospital === truth.down)) return;
    const rights = emergency ? [emergency] : consents;
    if (!report) {
      if (rights.length > 0) this.say('refused', `doctor ${doctor.login} gets no chart: ${text.trim()}`, { reader: doctor, person });
      return;
    }
    const entitlement: Entitlement = {
      reader: doctor,
      verdict: (record) => truth.forDoctor(doctor, record, rights),
      // A word that the doctor may not know is reported as a leak.
      isAllowed: (record) => truth.forDoctor(doctor, record) !== 'never' || !this.secrets.knows(doctor, record.fact.name),
      mustLearnOf: (end) => rights.some((right) => right.id > doctor.returnedAt && truth.mustLearnOf(right, end)),
      isEmergency: emergency !== undefined,
      hasKeysOf: emergency?.handedOverBy?.id,
    };
    this.found.push(...checkChart(truth, person, report.summary, entitlement, command));
    family.exits.noteChart(doctor, person, rights);
    await this.checkWithdrawals(doctor, person, patient, entitlement);
    const own = truth.consents.filter((one) => one.person === person && one.reader === doctor);
    if (own.length > 0 && this.canCompareConsents(person))
      this.compareConsents(doctor, own, await agent.do('doctor grants', { brief: true, offline: true }));
  }

  private async readEmergency(emergency: Emergency) {
    const { family } = this;
    const [agent, access] = [family.agent(emergency.doctor), { case: family.ids.get(emergency) ?? '' }];
    const loaded = this.loaded.get(emergency) ?? new Set();
    this.loaded.set(emergency, loaded);
    const { report: list } = await agent.try('doctor emergency-refresh', access);
    const unread = list?.entries.filter(({ htxm }) => !loaded.has(htxm)) ?? [];
    if (unread.length === 0) return;
    const [out, records] = [family.newFile('emergency'), unread.map(({ hospital, place }) => `${hospital}:${place}`)];
    const { report } = await agent.try('doctor emergency-read', { ...access, records, out, pin: family.pin });
    if (!report?.records.length) return;
    for (const { htxm } of report.records) loaded.add(htxm);
    this.noteReads(emergency.doctor, report.records);
    family.open(out, emergency.doctor);
  }

  private noteReads(doctor: Doctor, rows: FetchedRow[]) {
    const reads = this.family.reads.get(doctor) ?? new Set();
    this.family.reads.set(doctor, reads);
    for (const [record, { htxm }] of this.family.filed)
      if (record.author !== doctor && rows.some((row) => row.htxm === htxm)) reads.add(record);
  }

  /** A doctor who has read a record is told why its author has withdrawn it. */
  private async checkWithdrawals(doctor: Doctor, person: Person, patient: object, { verdict, isEmergency }: Entitlement) {
    const isDue = (record: MedicalRecord) =>
      record.role === 'withdrawal' &&
      doctorOf(record) &&
      verdict(record) === 'must' &&
      this.family.reads.get(doctor)?.has(record.fact.records[0]);
    const due = this.truth.recordsOf(person).filter(isDue);
    if (due.length === 0 || isEmergency || this.truth.down) return;
    const { text } = await this.family.agent(doctor).try('doctor timeline', { ...patient, offline: true });
    for (const record of due.filter(({ word }) => !text.includes(word))) {
      this.say('reason missing', `the timeline of doctor ${doctor.login} lacks the reason of ${describe(record)}`, {
        reader: doctor,
        person,
        record,
      });
    }
  }

  private canCompareConsents(person: Person) {
    return !this.truth.down && !person.mistakenCarerAt && isSettled(person) && !this.truth.isShutOut(person);
  }

  private compareConsents(
    reader: Doctor | 'app',
    consents: Consent[],
    { grants }: Pick<DoctorGrants, 'grants'> | { grants: { grant: string; state: string }[] },
  ) {
    for (const consent of consents) {
      const state = grants.find(({ grant }) => grant === this.family.ids.get(consent))?.state ?? 'unknown';
      if ((state === 'in_force') === this.truth.isInForce(consent)) continue;
      const whose = reader === 'app' ? 'the app' : `doctor ${reader.login}`;
      this.say('disagreement', `${whose} calls the consent of step ${consent.id} ${state}`, { reader, consent, person: consent.person });
    }
  }

  // The patient

  private async asPatient(person: Person) {
    const { truth, family } = this;
    const app = family.app(person);
    const sync = await app.try('patient sync', {});
    if (sync.isDone && canDecide(truth, person)) await this.noteWhatAppKnows(person);
    const { report, command, text } = await app.try('patient summary', { offline: true });
    // A mistake at another hospital than the admitting one affects only that hospital.
    if (!canUseApp(truth, person)) {
      const isUnaffected = person.mistakenCarerAt && person.mistakenCarerAt !== person.home && person.home !== truth.down;
      if (isUnaffected && !(await app.try('patient visit', { hospital: person.home as Hospital })).isDone) {
        this.say('refused', `${person.home} refuses the patient after a mistake at ${person.mistakenCarerAt}`, { reader: 'app', person });
      }
      return;
    }
    if (!report) return this.say('refused', `the patient gets no chart: ${text.trim()}`, { reader: 'app', person });
    const verdict = (record: MedicalRecord) => truth.forPatient(record);
    const entitlement = {
      reader: 'app' as const,
      verdict,
      isAllowed: () => true,
      mustLearnOf: (end: MedicalRecord) => verdict(end) === 'must',
      isEmergency: false,
    };
    this.found.push(...checkChart(truth, person, report, entitlement, command));
    if (truth.down) return;
    if (this.readsOf(person).length > 0 || truth.emergencies.some((one) => one.person === person))
      this.checkHistory(person, await app.do('patient accesses', {}));
    await this.checkChoices(person);
  }

  /** From now on, the app has to keep these records' secrets at the other hospitals, and to pass their stops on. */
  private async noteWhatAppKnows(person: Person) {
    const { truth, family } = this;
    const matters = ({ role, fact }: MedicalRecord) => role === 'repeat' || role === 'stop' || (role === 'entry' && fact.isSensitive);
    const isVisible = (record: MedicalRecord) => family.filed.has(record) && truth.forPatient(record) === 'must';
    const news = truth.recordsOf(person).filter((one) => !one.isKnownToApp && matters(one) && [one, entryOf(one.fact)].every(isVisible));
    if (news.length === 0) return;
    const { records } = await family.app(person).do('patient records', { offline: true });
    for (const record of news) {
      record.isKnownToApp = records.some(({ htxm }) => htxm === family.filed.get(record)?.htxm);
      if (!record.isKnownToApp) this.say('missing', `the app does not list ${describe(record)}`, { reader: 'app', person, record });
      else if (record.fact.isSensitive) record.fact.secretSince ??= family.step;
    }
  }

  private readsOf(person: Person) {
    const all = [...this.family.reads].flatMap(([doctor, records]) => [...records].map((record) => ({ doctor, record })));
    return all.filter(({ record }) => record.fact.person === person);
  }

  /** The part of a record's title that every list has. */
  private titleOf(record: MedicalRecord) {
    const title = this.family.filed.get(record)?.title ?? '';
    return /^\d{4}-\d\d-\d\d |Qz/.test(title) ? title.replace(/^\d{4}-\d\d-\d\d /, '') : '';
  }

  private checkHistory(person: Person, history: PatientAccessesOutput) {
    const { truth, family } = this;
    for (const { doctor, record } of this.readsOf(person)) {
      const isOwnErased =
        record.author === 'patient' && record.erasure?.day === -Infinity && !person.links.get(record.hospital)?.waitsForVisit;
      if (truth.forPatient(record) !== 'must' && !isOwnErased) continue;
      const rows = history.accesses.filter((row) => row.doctor === family.accountOf(doctor));
      if (rows.some(({ excerpt_of }) => excerpt_of === record.hospital)) continue;
      if (rows.some(({ titles }) => titles.some((title) => title !== '' && title.includes(this.titleOf(record))))) continue;
      // The hospital has erased the title, so only the app that had the document still knows it.
      const hasLostTitle = isOwnErased && record.id < (person.restoredAt ?? 0);
      if (hasLostTitle && rows.some(({ titles }) => titles.includes('An erased document that you had added'))) continue;
      this.say('not in history', `the history lacks that doctor ${doctor.login} has read ${describe(record)}`, {
        reader: doctor,
        person,
        record,
      });
    }
    for (const { doctor, hospital } of family.excerptReads.filter((one) => one.person === person)) {
      if (history.accesses.some((row) => row.doctor === family.accountOf(doctor) && row.excerpt_of === hospital)) continue;
      this.say('not in history', `the history lacks that doctor ${doctor.login} has read the excerpt of ${hospital}`, {
        reader: doctor,
        person,
      });
    }
    const shown = history.bars.map(({ doctor, lifted, unconfirmed }) => [doctor, ...(lifted ? ['lifted'] : []), ...unconfirmed].join(' '));
    const barred = truth.barsOf(person).map(({ doctor }) => family.accountOf(doctor));
    if (shown.sort().join() !== barred.sort().join())
      this.say('changed', `the app shows the bars [${shown}], and not confirmed ones of [${barred}]`, { reader: 'app', person });
    const own = truth.emergencies.filter((one) => one.person === person && !one.handedOverBy);
    for (const emergency of own) {
      const about = { person, emergency, reader: emergency.doctor };
      const includes = (one: Emergency) => (notice: PatientAccessesOutput['emergencies'][number]) =>
        notice.accesses.some(({ htxu }) => htxu === family.ids.get(one));
      const notice = history.emergencies.find(includes(emergency));
      if (!notice) this.say('not in history', `the history lacks the emergency of step ${emergency.id}`, about);
      else if (own.some((earlier) => earlier.report && earlier.report.id < emergency.id && includes(earlier)(notice))) {
        this.say('no notice', `the emergency of step ${emergency.id} shares its notice with one that was reported before`, about);
      }
      const answer = emergency.report?.answer;
      if (answer && !history.disputes.some(({ reply }) => reply === answer))
        this.say('not done', `the answer about the emergency of step ${emergency.id} has not arrived`, about);
    }
  }

  /** What the patient has chosen or was told stays, whatever else happens. */
  private async checkChoices(person: Person) {
    const { truth, family } = this;
    const [app, about] = [family.app(person), { reader: 'app' as const, person }];
    const consents = truth.consents.filter((one) => one.person === person && one.reader !== 'outsider');
    if (consents.length > 0 && this.canCompareConsents(person)) {
      const list = await app.do('patient grants', { offline: true });
      this.compareConsents('app', consents, list);
      for (const consent of consents.filter((one) => truth.isInForce(one))) {
        if (typeof consent.reader !== 'object' || !consent.reader.isDismissed) continue;
        const { grants } = await app.do('patient grants', {});
        if (grants.find(({ grant }) => grant === family.ids.get(consent))?.dismissed) continue;
        this.say('changed', `the app does not show that doctor ${consent.reader.login} is dismissed`, { person, reader: consent.reader });
      }
    }
    if (person.contact && (await app.do('patient emergency-details', { offline: true })).contact !== person.contact) {
      this.say('changed', "the card's details are gone", about);
    }
    if (person.role === 'child') {
      const { representative } = await app.do('patient status', { offline: true });
      if (Boolean(representative) !== (person.parentActsUntil !== undefined))
        this.say('changed', `the app names ${representative?.name ?? 'nobody'} as the representative`, about);
    }
    for (const { answer, hospital } of family.of(person).errorReports) {
      if (!answer || person.links.get(hospital)?.waitsForVisit) continue;
      const { reports } = await app.do('patient error-list', {});
      if (!reports.some((one) => one.answer === answer)) this.say('not done', 'the answer to an error report is missing', about);
    }
  }

  /** Somebody tries the lost phone, whenever there is a record that it must not get. */
  private async asOldDevice(person: Person) {
    const { oldDevice } = this.family.of(person);
    const hasNews = this.truth.recordsOf(person).some(({ id }) => id === this.family.step);
    if (oldDevice && hasNews) await this.family.app(person, oldDevice, 'old device').try('patient summary', {});
  }

  // The privacy officer and the front desk

  /** An erasure waits for its seven days, whatever else happens to the patient. */
  async atOrders(person: Person): Promise<Violation[]> {
    const { truth, family } = this;
    this.found = [];
    for (const record of truth.recordsOf(person)) {
      const { erasure, hospital } = record;
      if (!erasure?.isOrder || truth.day >= erasure.day + days.undo || hospital === truth.down) continue;
      const { orders } = await family.staff(hospital, 'officer').do('hospital orders', {});
      if (orders.some(({ order }) => order === family.orders.get(record))) continue;
      this.say('changed', `the order to erase ${describe(record)} has ended`, { reader: hospital, person, record });
    }
    return this.found;
  }

  /** The front desk's list names a patient for as long as the hospital's care is missing. */
  private async checkMissingCare(hospital: Hospital, person: Person) {
    const { care = 'doubtful', leftOn } = person.links.get(hospital) ?? {};
    if (care === 'doubtful' || leftOn !== undefined) return;
    const { patients } = await this.family.staff(hospital, 'clerk').do('hospital missing-care', {});
    const isListed = patients.some(({ patient }) => patient === this.family.identityOf(person, hospital));
    if (isListed === (care === 'missing')) return;
    const what = `the front desk of ${hospital} ${isListed ? 'lists' : 'does not list'} the ${person.role}, whose care is ${care}`;
    this.say('not done', what, { reader: hospital, person });
  }

  private async asStaff(hospital: Hospital, person: Person) {
    const { truth, family } = this;
    const officer = family.staff(hospital, 'officer');
    await this.checkMissingCare(hospital, person);
    // Only its holder knows of the read of an excerpt.
    const reads = this.readsOf(person).filter(
      ({ doctor, record }) => record.hospital === hospital && !family.hasReadExcerpt(doctor, person, hospital),
    );
    if (reads.length === 0) return;
    // The officer types the name, and chooses the match. A hospital without an entry for the person knows only their id.
    const link = person.links.get(hospital);
    const identity = family.identityOf(person, hospital);
    const { patients } = await officer.do('hospital patients', link?.hasNumber ? { name: link.name } : { patient: identity });
    const patient = patients.find((row) => family.of(person).identities.includes(row.patient))?.patient;
    const { entries } = patient ? await officer.do('hospital log', { patient }) : { entries: [] };
    const command = family.commands.at(-1);
    for (const { doctor, record } of reads) {
      const about = { reader: doctor, person, record, command };
      const account = family.accountOf(doctor);
      const hasTitle = !record.erasure && !record.isConfidential && !truth.isHeld(record.fact);
      const lists = (rows: typeof entries) =>
        rows.some(
          (row) =>
            row.doctor.includes(account) &&
            row.record_details?.some(({ title }) => !hasTitle || (title !== '' && title.includes(this.titleOf(record)))),
        );
      if (lists(entries)) continue;
      this.say(
        'not in search',
        `the officer's search for the patient lacks that doctor ${doctor.login} has read ${describe(record)}`,
        about,
      );
      const own = (await officer.do('hospital log', { doctor: account })).entries.filter((row) =>
        family.of(person).identities.includes(row.patient),
      );
      if (!lists(own))
        this.say('no title in log', `the log has no title where doctor ${doctor.login} has read ${describe(record)}`, {
          ...about,
          command: family.commands.at(-1),
        });
    }
    await this.checkExportForParent(
      hospital,
      reads.map(({ record }) => record).filter((record) => record.isConfidential),
    );
  }

  private async checkExportForParent(hospital: Hospital, confidential: MedicalRecord[]) {
    for (const record of new Set(confidential)) {
      const { identity = '', place = '' } = this.family.filed.get(record) ?? {};
      const { csv = '' } = await this.family.staff(hospital, 'officer').do('hospital log', { patient: identity, csv: true });
      const rows = csv.split(/\r?\n(?="\d+",)/).filter((row) => row.includes(identity));
      if (rows.some((row) => new RegExp(`${hospital}:${place.replace('.', '\\.')}\\b`).test(row))) {
        this.say('read exported', `the export for a parent lists a read of ${describe(record)}`, {
          reader: hospital,
          person: record.fact.person,
          record,
        });
      }
    }
  }
}
