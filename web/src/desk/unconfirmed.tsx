// Shows the patients whose keys may still be somebody else's, and makes the clerk check whose phone gets a code.
import { useState } from "preact/hooks";
import type { HospitalPatientRow } from "../api_types.ts";
import { formatDay } from "../format.ts";
import { List, Notice, Tick, Troubles } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say as sayDesk } from "../words/desk.ts";
import { say } from "../words/unconfirmed.ts";
import { useReport } from "./operations.ts";
import { Work } from "./work.tsx";

const useUnconfirmed = (patient?: string) => useReport("patients", patient ? { unconfirmed: true, patient } : undefined);

const patientRow = (one: HospitalPatientRow) => (
  <a class="row" href={addressOf("patients", one.patient)}>
    <strong dir="auto">{one.known_as || sayDesk("unnamed_patient")}</strong>
    <span class="quiet">
      {one.born && `${formatDay(one.born)} · `}
      {say(one.representative?.at_majority === false ? "ended" : "of_age")}
    </span>
  </a>
);

export function UnconfirmedPatients() {
  const [most, setMost] = useState(8);
  const live = useReport("patients", { unconfirmed: true, most });
  const all = live.report?.patients ?? [];
  if (all.length === 0 && !live.error) return null;
  return (
    <Work title={say("list")} count={live.report?.next ? 0 : all.length} from={live}>
      <p>{say("why")}</p>
      <List
        name="unconfirmed"
        of={all}
        step={8}
        keyOf={(one) => one.patient}
        each={patientRow}
        onMore={live.report?.next ? () => setMost(most + 40) : undefined}
      />
    </Work>
  );
}

export function UnconfirmedNotice({ patient }: { patient: string }) {
  const live = useUnconfirmed(patient);
  if (!live.report?.patients.length) return <Troubles of={live} />;
  return (
    <Notice tone="warning" title={say("one")}>
      <p>{say("why")}</p>
      <p>{say("how")}</p>
    </Notice>
  );
}

/** Belongs in an invitation that names no representative. */
export function OwnPhoneTick({ born, patient }: { born: string; patient?: string }) {
  const [isTicked, setTicked] = useState(false);
  const live = useUnconfirmed(patient);
  const days = (Date.now() - Date.parse(born)) / 86_400_000;
  const isTeenager = days >= 12 * 365 && days < 18 * 366;
  if (!isTeenager && !live.report?.patients.length && !live.error) return null;
  return <Tick label={say("own_phone")} hint={say("own_phone_why")} required isTicked={isTicked} onTick={setTicked} />;
}
