// What the patient, the doctors and the staff see of one person, as lines without the ids, numbers and times that differ between twins.
import type { ChartSummary } from '../../web/src/api_types.ts';
import { canDecide, hasMoved } from './events/event.ts';
import type { Family } from './family.ts';
import type { Hospital, Person } from './truth.ts';

const line = (screen: string, ...parts: unknown[]) => `${screen}: ${parts.map((part) => JSON.stringify(part ?? null)).join(' ')}`;

function chartLines(screen: string, summary: ChartSummary) {
  const sections = ['alerts', 'directives', 'allergies', 'medicines', 'stopped_medicines', 'problems', 'results', 'other_entries'] as const;
  return sections.flatMap((section) => summary[section].map(({ text, warnings }) => line(screen, section, text, warnings)));
}

async function patientLines(family: Family, person: Person) {
  const app = family.app(person);
  await app.do('patient sync', {});
  // New keys end the copy of a record that is erased, or is about to be.
  const hidden = family.truth.recordsOf(person).filter((record) => family.truth.isErased(record));
  const isHidden = (htxm: string) => hidden.some((record) => family.filed.get(record)?.htxm === htxm);
  const records = (await app.do('patient records', { offline: true })).records.filter(
    ({ doctor, state, htxm }) => !/\bdesk\b/.test(doctor) && state !== 'erased' && !isHidden(htxm),
  );
  const { accesses, disputes, bars } = await app.do('patient accesses', {});
  // The title of a record that is gone ends with the keys.
  const isKept = (title: string) => records.some((one) => one.title === title);
  const { choice, contact } = await app.do('patient emergency-details', { offline: true });
  return [
    ...chartLines("the patient's chart", await app.do('patient summary', { offline: true })).filter(
      (text) => !hidden.some(({ fact }) => text.includes(fact.name)),
    ),
    ...records.map((one) => line("the patient's records", one.hospital, one.title, one.doctor, one.status, one.excluded)),
    ...accesses.flatMap(({ doctor, kind, titles }) => titles.filter(isKept).map((title) => line('the history', doctor, kind, title))),
    ...accesses.filter(({ kind }) => kind === 'opened').map(({ doctor, disputed }) => line('the unlocks', doctor, disputed)),
    ...disputes.map(({ hospital, words, reply }) => line("the patient's reports", hospital, words, reply)),
    ...bars.map(({ doctor, lifted }) => line('the bars', doctor, lifted)),
    ...(await app.do('patient error-list', {})).reports.map(({ words, answer }) => line("the patient's error reports", words, answer)),
    line("the card's details", choice, contact),
    line('the representative', (await app.do('patient status', { offline: true })).representative?.name),
  ];
}

async function doctorLines(family: Family, person: Person) {
  const { truth } = family;
  const lines: string[] = [];
  for (const doctor of truth.doctors.filter((one) => truth.isInStanding(one) && truth.consentsOf(one, person).length > 0)) {
    const { report } = await family.agent(doctor).try('doctor chart', { patient: family.of(person).checkInCode });
    lines.push(...(report ? chartLines(`the chart of ${doctor.login}`, report.summary) : [line('no chart', doctor.login)]));
  }
  return lines;
}

async function staffLines(family: Family, person: Person, at: Hospital) {
  const [officer, clerk, patient] = [family.staff(at, 'officer'), family.staff(at, 'clerk'), family.identityOf(person, at)];
  const isOwn = (row: { patient?: string }) => family.of(person).identities.includes(row.patient ?? '');
  const { records } = await clerk.do('hospital records', { patient });
  const { entries } = await officer.do('hospital log', { patient });
  const reports = await Promise.all([false, true].map((answered) => clerk.do('hospital error-reports', { answered })));
  const lines = [
    ...records.map(({ title, erased, hidden }) => line(`the records of ${at}`, title, erased, hidden)),
    ...entries.flatMap(({ doctor, kind, record_details = [] }) =>
      record_details.map(({ title, erased }) => line(`the log of ${at}`, doctor, kind, title, erased)),
    ),
    ...(await officer.do('hospital emergencies', { patient })).emergencies.map(({ doctor, state, disputed }) =>
      line(`the emergencies of ${at}`, doctor, state, disputed),
    ),
    ...(await officer.do('hospital orders', {})).orders
      .filter((order) => isOwn(order) && order.kind === 'erasure')
      .map(({ state, title }) => line(`the erasures of ${at}`, state, title)),
    ...reports
      .flatMap((list) => list.reports.filter(isOwn))
      .map((one) => line(`the error reports of ${at}`, one.title, one.words, one.answer)),
  ];
  // A front desk that restores access may register a person whom it did not know.
  if (!person.links.get(at)?.hasNumber) return lines;
  const { patients } = await clerk.do('hospital patients', { id: [patient] });
  const numbered = (await clerk.do('hospital numbers', { patient })).patients;
  return [
    ...lines,
    ...patients.map((one) => line(`the register of ${at}`, one.known_as, one.born, one.records, one.representative?.name)),
    ...numbered.map(({ numbers }) => line(`the numbers of ${at}`, numbers.length)),
  ];
}

/** Replaces each word that only this family has by its place in the life. */
function neutral({ truth, index }: Family, text: string) {
  const places = new Map(
    truth.facts.flatMap(
      ({ id, name, records }) => [[name, `fact-${id}`], ...records.map((one) => [one.word, `record-${one.id}`])] as [string, string][],
    ),
  );
  return text
    .replaceAll(/Qz[a-z]{10}/g, (word) => places.get(word) ?? 'marker')
    .replaceAll(truth.people[0]?.name.split(' ')[1] ?? '', 'Surname')
    .replaceAll(new RegExp(`\\b(staff|locum|archive)-${index}\\b`, 'g'), '$1')
    .replaceAll(/(\bh\d:|(?<=withdrawal of ))\d+\.\d+|\b\d\d:\d\d(:\d\d)?/g, '#');
}

/** REQUIRES: every hospital is running. */
export async function screensOf(family: Family, person: Person) {
  const lines = await doctorLines(family, person);
  if (canDecide(family.truth, person)) lines.push(...(await patientLines(family, person)));
  for (const at of person.links.keys()) if (hasMoved(person, at)) lines.push(...(await staffLines(family, person, at)));
  return [...new Set(lines.map((text) => neutral(family, text)))];
}
