// Patients as the desk knows them. Their numbers are drawn at random: no list of numbers would tell of whom it speaks.
import type { HospitalPatientRow as Patient } from "../api_types.ts";
import { plainName } from "../doctor/identity.ts";
import { formatDay } from "../format.ts";
import { say } from "../words/desk.ts";
import { useReport } from "./operations.ts";

export type People = ReadonlyMap<string, Patient>;

export function usePeople(): People {
  const { report } = useReport("patients", {});
  return new Map(report?.patients.map((one) => [one.patient, one]));
}

export function nameIn(people: People, patient: string): string {
  return people.get(patient)?.known_as || say("unnamed_patient");
}

export function nameAndBirth(people: People, patient: string): string {
  const born = people.get(patient)?.born;
  return [nameIn(people, patient), born && formatDay(born), people.get(patient)?.replaced_by && say("former_entry")].filter(Boolean).join(" ");
}

// Returns the identities that a patient had before getting new keys. The audit log has their accesses under those.
export function formerEntries(people: People, patient: string): Patient[] {
  return [...people.values()].filter((one) => one.replaced_by === patient).flatMap((one) => [one, ...formerEntries(people, one.patient)]);
}

// Returns who may be meant by parts of a name and of the day of birth, in any order, or by the beginning of a number.
export function whoIsMeant(people: People, text: string): Patient[] {
  const wanted = text.trim().toLowerCase();
  if (!wanted) return [];
  const words = wanted.split(/\s+/);
  const isMeant = (one: Patient) => {
    const known = [one.known_as, one.born, one.born && formatDay(one.born)].join(" ").toLowerCase();
    return words.every((word) => known.includes(word)) || one.patient.startsWith(wanted) || plainName(one.patient).startsWith(wanted);
  };
  return [...people.values()].filter(isMeant);
}
