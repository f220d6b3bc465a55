// Gives each hospital of a year a sender, and puts their messages into the order in which they arrive.
import type { Therapy } from './catalogue.ts';
import { Dice } from './dice.ts';
import type { CareEvent, Day, Hospital, Year } from './events.ts';
import type { Message, Person, Sender } from './sender.ts';
import { senders as allSenders } from './senders/index.ts';
import { type Style, styleOf, vocabularyOf } from './vocabulary.ts';
import { yearOf } from './year.ts';

export interface File extends Message {
  /** The names sort in the order of arrival. */
  name: string;
  event: CareEvent;
  /** When its hospital has stored it, as FHIR writes a time. */
  arrival: string;
}

export interface History extends Year {
  files: File[];
  /** One line for each hospital, which names its sender and style. */
  senders: string[];
}

export interface Setting {
  date(day: Day): string;
  senders?: Record<string, Sender>;
  patient?: Person;
  /** What all hospitals have in common, whatever the seed draws. */
  style?: Partial<Style>;
  /** A sensitive therapy that begins during the year. */
  secret?: Therapy;
}

/** Dates the days from `today`, which is YYYY-MM-DD. */
export const calendarOf = (today: string) => (day: Day) => new Date(Date.parse(today) + day * 86_400_000).toISOString().slice(0, 10);

export function historyOf(seed: number, setting: Setting): History {
  const { date, senders = allSenders, patient = { given: 'Ines', family: 'Vartan', birthDate: '1955-06-17', gender: 'female' } } = setting;
  const year = yearOf(seed, setting.secret);
  const delays = new Dice(`care/${seed}/delays`);
  const zone = delays.pick(['+00:00', '+08:00', '-05:00']);
  const install = (hospital: Hospital, index: number) => {
    const dice = new Dice(`care/${seed}/${hospital.key}`);
    const [name, sender] = dice.pick(Object.entries(senders));
    const style = { ...styleOf(dice), ...setting.style };
    const vocabulary = vocabularyOf(hospital, style, dice);
    const report = sender({ hospital, patient: { ...patient, number: `${index + 1}0417` }, vocabulary, dice, zone, date });
    return {
      hospital,
      report,
      line: `${hospital.key}: ${name}; ${Object.entries(style)
        .map((pair) => pair.join(' '))
        .join(', ')}`,
    };
  };
  const sites = year.hospitals.map(install);
  const sent = year.events.flatMap((event) => {
    const messages = sites.find(({ hospital }) => hospital === event.hospital)?.report(event) ?? [];
    return messages.map((message) => ({ ...message, event, arrival: event.day + (delays.chance(0.1) ? delays.between(1, 45) : 0) }));
  });
  const files = sent
    .sort((a, b) => a.arrival - b.arrival)
    .map((file, index) => ({
      ...file,
      arrival: `${date(file.arrival)}T20:00:00${zone}`,
      name: `${`${index + 1}`.padStart(3, '0')}-${file.event.hospital.key.toLowerCase()}.${file.extension}`,
    }));
  return { ...year, files, senders: sites.map(({ line }) => line) };
}
