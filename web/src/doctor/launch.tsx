// The pages between a medical record number and a chart: after a launch from the EHR, and after a search in the patient list.
// A patient who is found opens under an address of their own. Every other outcome has a page that says what to do next.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { DoctorInputs, PatientByNumber } from "../api_types.ts";
import { formatDay } from "../format.ts";
import { isFramed, isLaunched, outOfFrame } from "../framing.ts";
import { ask } from "../house/calls.ts";
import { Button, Facts, Icon, Loading, Messages, Notice, Page } from "../parts/index.ts";
import { addressOf, type Path } from "../route.ts";
import { say as sayChart } from "../words/chart.ts";
import { say as sayCommon } from "../words/common.ts";
import { say as sayDoctor } from "../words/doctor.ts";
import { say } from "../words/launch.ts";
import { CardButtons } from "./card.tsx";
import { call, useReport } from "./operations.ts";

type Search = DoctorInputs["find"];
type Outcome = Exclude<PatientByNumber["outcome"], "found"> | "no_birth_date";

interface Searched {
  search?: Search;
  found?: PatientByNumber;
  outcome?: Outcome;
  error?: string;
}

async function lookUp(search: Search, isFromEhr: boolean): Promise<Searched> {
  if (search.number.length === 0) return { search, outcome: "unknown_system" };
  if (isFromEhr && !search.born) return { search, outcome: "no_birth_date" };
  const { report } = await call("find", search.name?.length ? search : { ...search, name: undefined });
  return report.outcome === "found" ? { search, found: report } : { search, outcome: report.outcome };
}

// Takes the `ticket` of a launch, or a `number` that the doctor has typed.
export function FindPatient({ ticket, number = "" }: { ticket?: string; number?: string }) {
  const [{ search, found, outcome, error }, set] = useState<Searched>({});
  const find = async () => {
    set({});
    try {
      const typed = { number: [number.normalize("NFKC")] };
      const wanted = ticket ? await ask<Search>(`/sign-on/patient?ticket=${encodeURIComponent(ticket)}`, "") : typed;
      set(await lookUp(wanted, !!ticket));
    } catch (reason) {
      set({ error: (reason as Error).message });
    }
  };
  useEffect(() => void find(), [ticket, number]);
  const wanted: Fact = ticket ? [say("in_ehr"), described(search?.name?.[0], search?.born)] : [say("number"), number];
  if (found) return <Found of={found} wanted={wanted} needsCheck={found.is_other_spelling || (!!ticket && !search?.name?.length)} />;
  if (outcome) {
    const next = outcome === "not_joined" || outcome === "unknown_system" || outcome === "no_birth_date" ? outcome : "conflict";
    // The front desk needs the numbers, and the IT service their systems.
    const numbers = search?.number.map((one) => (outcome === "unknown_system" ? one : one.slice(one.indexOf("|") + 1))) ?? [];
    const facts: Fact[] = ticket && numbers.length > 0 ? [wanted, [say("number"), numbers.join(" · ")]] : [wanted];
    return (
      <NoChart title={say(outcome)} facts={facts} next={say(`${next}_next`)}>
        {!ticket && outcome === "not_joined" && <p>{say("check_number")}</p>}
      </NoChart>
    );
  }
  if (!error) return <Searching />;
  return (
    <NoChart title={say("not_searched")} facts={[]} first={<Button onPress={find}>{sayCommon("try_again")}</Button>}>
      <Notice tone="bad">
        <Messages of={[error]} />
      </Notice>
    </NoChart>
  );
}

type Fact = [string, string];

const described = (name?: string, born?: string) => [name, born && sayChart("born", { day: formatDay(born) })].filter(Boolean).join(" · ");

function Searching() {
  return (
    <Page title={say("searching")}>
      <Loading />
    </Page>
  );
}

function Found({ of: found, wanted, needsCheck }: { of: PatientByNumber; wanted: Fact; needsCheck: boolean }) {
  const [isConfirmed, setConfirmed] = useState(!needsCheck);
  // The patient may share while this page is open.
  const listed = useReport("patients", found.is_listed ? undefined : { offline: true }).report?.patients;
  const opens = isConfirmed && (found.is_listed || !!listed?.some((one) => one.patient === found.patient));
  useEffect(() => {
    if (opens) location.replace(addressOf("patients", found.patient));
  }, [opens, found.patient]);
  const registered: Fact = [say("in_register"), described(found.name, found.birth_date)];
  if (opens) return <Searching />;
  if (isConfirmed) return <NoChart title={say("not_shared")} facts={[registered]} next={say("not_shared_next")} patient={found.patient} />;
  const confirm = <Button onPress={() => setConfirmed(true)}>{say("same_patient")}</Button>;
  return <NoChart title={say("other_spelling")} facts={[wanted, registered]} next={say("other_spelling_next")} first={confirm} />;
}

interface NoChartInput {
  title: string;
  facts: Fact[];
  next?: string;
  patient?: string; // for emergency access
  first?: ComponentChildren; // a button before the usual ones
  children?: ComponentChildren;
}

function NoChart({ title, facts, next, patient, first, children }: NoChartInput) {
  return (
    <Page title={title} up={isLaunched ? undefined : ["patients"]}>
      {facts.length > 0 && <Facts of={facts} />}
      {children}
      {next && <p>{next}</p>}
      <div class="actions">
        {first}
        <CardButtons />
        <a class="button danger" href={addressOf("emergency", "open", ...(patient ? [patient] : []))}>
          <Icon name="emergency" />
          {sayDoctor("emergency")}
        </a>
      </div>
      <p class="quiet">{say("nothing_known")}</p>
    </Page>
  );
}

// Stands in for the patient list on a page that the EHR has opened.
export function NoList() {
  return (
    <Page title={say("from_ehr")}>
      <div class="actions">
        <a class="button" href="/" target={outOfFrame}>
          {say("to_portal")}
        </a>
      </div>
    </Page>
  );
}

// Leads a browser that only reads to the sign-in page, and from there to `then`.
export function NeedsPassphrase({ then }: { then: Path }) {
  return (
    <Notice title={say("needs_passphrase")}>
      <p>{say("needs_passphrase_why")}</p>
      <div class="actions">
        <a class="button main" href={`/house${addressOf(...then)}`} target={outOfFrame}>
          {say(isFramed ? "sign_in_window" : "sign_in")}
        </a>
      </div>
    </Notice>
  );
}
