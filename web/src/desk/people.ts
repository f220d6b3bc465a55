// Patients as the desk knows them. Their numbers are drawn at random: no list of numbers would tell of whom it speaks.
import { useEffect, useState } from "preact/hooks";
import type { HospitalPatientRow as Patient } from "../api_types.ts";
import { formatDay } from "../format.ts";
import { onNews } from "../live.ts";
import { say } from "../words/desk.ts";
import { call } from "./operations.ts";

export interface People {
  get(patient: string): Patient | undefined;
  has(patient: string): boolean; // whether the node has answered about this patient
}

const mostAtOnce = 200;

// Asks for the patients that a page draws, all together, and after news for those that it still draws.
class ShownPeople implements People {
  private readonly answered = new Map<string, Patient | undefined>();
  private readonly asked = new Set<string>();
  private readonly waiting = new Set<string>();
  private isLoading = false;
  redraw = () => {};

  get(patient: string): Patient | undefined {
    if (!patient.startsWith("patient:")) this.answered.set(patient, undefined);
    else if (!this.asked.has(patient)) {
      this.asked.add(patient);
      this.waiting.add(patient);
      queueMicrotask(() => void this.load());
    }
    return this.answered.get(patient);
  }

  has(patient: string): boolean {
    return this.answered.has(patient);
  }

  refresh(): void {
    this.asked.clear();
    this.redraw();
  }

  private async load(): Promise<void> {
    if (this.isLoading || this.waiting.size === 0) return;
    this.isLoading = true;
    const id = [...this.waiting].slice(0, mostAtOnce);
    for (const one of id) this.waiting.delete(one);
    try {
      const { patients } = (await call("patients", { id })).report;
      for (const one of id) this.answered.set(one, undefined);
      for (const one of patients) this.answered.set(one.patient, one);
      this.redraw();
    } catch {
      setTimeout(() => this.refresh(), 5000);
    }
    this.isLoading = false;
    return this.load();
  }
}

export function usePeople(): People {
  const [people] = useState(() => new ShownPeople());
  const [, draw] = useState(0);
  people.redraw = () => draw((n) => n + 1);
  useEffect(() => onNews(() => people.refresh()), []);
  return people;
}

export function nameIn(people: People, patient: string): string {
  return people.get(patient)?.known_as || (people.has(patient) ? say("unnamed_patient") : "…");
}

export function nameAndBirth(people: People, patient: string): string {
  const born = people.get(patient)?.born;
  return [nameIn(people, patient), born && formatDay(born)].filter(Boolean).join(" ");
}
