// The filters of the emergencies and of both logs. They apply at once.
import type { ComponentChildren } from "preact";
import { loggedName } from "../names.ts";
import { Button, Select, TextField } from "../parts/index.ts";
import { SearchField, useSettled } from "../parts/search_field.tsx";
import { useKept } from "../route.ts";
import { say } from "../words/audit.ts";
import { say as sayDesk } from "../words/desk.ts";
import { useReport } from "./operations.ts";
import { useMeant } from "./patient_search.ts";
import { nameAndBirth, type People } from "./people.ts";
import { instantsOf, monthOf, type Period } from "./period.ts";

export interface Filter extends Period {
  period: "this_month" | "last_month" | "any_time" | "chosen_days";
  doctor: string;
  patient: string;
}

export const noFilter: Filter = { period: "any_time", from: "", to: "", doctor: "", patient: "" };

export function inputOf(filter: Filter) {
  const now = new Date();
  const periods = { this_month: monthOf(now), last_month: monthOf(now, 1), any_time: noFilter, chosen_days: filter };
  return { ...instantsOf(periods[filter.period]), doctor: filter.doctor || undefined, patient: filter.patient || undefined };
}

interface FiltersInput {
  value: Filter;
  onValue: (filter: Filter) => void;
  people: People;
  hasDoctor?: boolean;
  children: ComponentChildren; // the page's own field
}

export function Filters({ value, onValue, people, hasDoctor = true, children }: FiltersInput) {
  const set = (part: Partial<Filter>) => onValue({ ...value, ...part });
  const doctors = useReport("logged-doctors", hasDoctor ? {} : undefined).report?.doctors ?? [];
  const periods = (["this_month", "last_month", "any_time", "chosen_days"] as const).map((one) => ({ value: one, label: say(one) }));
  return (
    <div class="filters">
      <Select label={say("period")} value={value.period} options={periods} onValue={(period) => set({ period })} />
      {value.period === "chosen_days" && (
        <>
          <TextField label={say("first_day")} type="date" value={value.from} onValue={(from) => set({ from })} />
          <TextField label={say("last_day")} type="date" value={value.to} onValue={(to) => set({ to })} />
        </>
      )}
      {hasDoctor && <DoctorSelect among={doctors} value={value.doctor} onValue={(doctor) => set({ doctor })} />}
      {children}
      <PatientSearch people={people} value={value.patient} onValue={(patient) => set({ patient })} />
    </div>
  );
}

interface ChoiceOfPerson {
  value: string;
  onValue: (identity: string) => void;
}

export function DoctorSelect({ among, ...choice }: ChoiceOfPerson & { among: readonly string[] }) {
  const doctors = among.map((one) => ({ value: one, label: loggedName(one) })).sort((a, b) => a.label.localeCompare(b.label));
  return <Select label={sayDesk("doctor")} options={[{ value: "", label: say("all") }, ...doctors]} {...choice} />;
}

const mostSuggested = 6;
const nobody = "nobody"; // until a patient is chosen; no patient's id begins so

export const awaitsPatient = (filter: { patient: string }) => filter.patient === nobody;

// Returns the work of a button, which fails while a patient is typed and not yet chosen.
export function onceChosen(filter: Filter, work: () => Promise<void>): () => Promise<void> {
  return awaitsPatient(filter) ? () => Promise.reject(new Error(say("choose_first"))) : work;
}

export function PatientSearch({ people, value: filter, onValue }: ChoiceOfPerson & { people: People }) {
  const value = filter === nobody ? "" : filter;
  const [text, setText] = useKept("patient", "");
  const settled = useSettled(text);
  const { found, hasMore, error } = useMeant(value ? "" : settled);
  const type = (typed: string) => {
    setText(typed);
    onValue(typed.trim() ? nobody : "");
  };
  return (
    <>
      <SearchField
        label={sayDesk("patient")}
        value={value ? nameAndBirth(people, value) : text}
        onValue={type}
        sought={settled}
        found={found}
        hasMore={hasMore}
        open={onValue}
      />
      {error && <p role="alert">{error}</p>}
      {!value && settled && found && (
        <div class="actions">
          <p role="status">
            {hasMore || found.length > mostSuggested
              ? sayDesk("more_match")
              : found.length > 0
                ? say("choose_patient", { n: found.length })
                : sayDesk("none_found")}
          </p>
          {found.slice(0, mostSuggested).map((one) => (
            <Button key={one.patient} onPress={() => onValue(one.patient)}>
              {nameAndBirth(people, one.patient)}
            </Button>
          ))}
        </div>
      )}
    </>
  );
}
