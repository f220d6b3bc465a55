// Lets the patient hide a record or a hospital from emergency access, after a warning, and undo that.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { RepeatRow } from "../api_types.ts";
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Button, Card, Details, Dialog, Form, Loading, Notice, OutageNotice, Select, Tick, Troubles } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say, tell } from "../words/exclusions.ts";
import { say as sayPatient, tell as tellPatient } from "../words/patient.ts";
import { call, type Exclusion, type ExclusionTarget, type HeldRecord, nameOfRecord, useReport } from "./operations.ts";
import { RecordLine, RepeatChoice, RepeatList, refresh } from "./repeats.tsx";
import { UnwitnessedChoices } from "./unwitnessed.tsx";

function IncludeButton({ target }: { target: ExclusionTarget }) {
  return <Button onPress={() => call("include", target).then(refresh)}>{say("include")}</Button>;
}

interface DialogInput {
  title: ComponentChildren;
  target: ExclusionTarget;
  warning: string;
  onClose: () => void;
}

function ExcludeDialog({ title, target, warning, onClose }: DialogInput) {
  const { report, ...rest } = useReport("exclusions", { ...target, offline: true });
  const [also, setAlso] = useState<readonly string[]>([]);
  const [tells, setTells] = useState(false);
  const exclude = async () => {
    await call("exclude", { ...target, yes: true, "tell-hospitals": tells });
    for (const record of also) await call("exclude", { record, yes: true });
    refresh();
    onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Form
        send={say("exclude_confirm")}
        kind="danger"
        onSend={exclude}
        beside={<Button onPress={onClose}>{sayPatient("exclude_cancel")}</Button>}
      >
        <Notice tone="warning">{warning}</Notice>
        <Troubles of={rest} />
        {!report && !rest.error && <Loading />}
        {report?.effects.map((effect) => (
          <p key={effect}>
            <strong dir="auto">{effect}</strong>
          </p>
        ))}
        {report?.open_records.map(({ record, title: name }) => (
          <Tick
            key={record}
            label={tell("also_hide", { title: name || sayPatient("untitled_record") })}
            isTicked={also.includes(record)}
            onTick={(isTicked) => setAlso(isTicked ? [...also, record] : also.filter((one) => one !== record))}
          />
        ))}
        {report && report.other_hospitals.length > 0 && (
          <Tick
            label={say("tell_hospitals")}
            hint={tell("tell_hospitals_hint", { hospitals: formatList(report.other_hospitals.map(hospitalName)) })}
            isTicked={tells}
            onTick={setTells}
          />
        )}
        <p>{say("exclude_too_late")}</p>
        <UnwitnessedChoices />
      </Form>
    </Dialog>
  );
}

const hidesWholeHospital = ({ record, hospital, stored_at }: Exclusion) => !record && hospital === stored_at;

function Confirmation({ of: exclusion }: { of: Exclusion }) {
  const { is_confirmed, stored_at: hospital } = exclusion;
  return (
    <>
      {hospital !== exclusion.hospital && (
        <p>{tell("now_keeps", { successor: hospitalName(hospital), hospital: hospitalName(exclusion.hospital) })}</p>
      )}
      {is_confirmed ? (
        <p>{tell("exclusion_confirmed", { hospital: hospitalName(hospital) })}</p>
      ) : (
        <OutageNotice effect="choice">
          <p>{tellPatient("exclusion_waits", { hospital: hospitalName(hospital) })}</p>
          {!hidesWholeHospital(exclusion) && <p>{tell("may_miss_hospital", { hospitals: hospitalName(hospital) })}</p>}
        </OutageNotice>
      )}
    </>
  );
}

function MayBeMissed({ hospitals }: { hospitals: readonly string[] }) {
  if (hospitals.length === 0) return null;
  return <OutageNotice effect="choice">{tell("may_miss_hospital", { hospitals: formatList(hospitals.map(hospitalName)) })}</OutageNotice>;
}

// The index leaves out a hospital that has not confirmed an exclusion. One that is `unloaded` may have such an exclusion, too.
export function MissedHospitals({ unloaded }: { unloaded: readonly string[] }) {
  const { exclusions = [], still_hidden_at = [] } = useReport("exclusions", { offline: true }).report ?? {};
  const missed = new Set([...unloaded, ...exclusions.filter((one) => !one.is_confirmed).map((one) => one.stored_at)]);
  for (const one of exclusions) if (hidesWholeHospital(one)) missed.delete(one.hospital);
  for (const hospital of still_hidden_at) missed.add(hospital);
  return <MayBeMissed hospitals={[...missed]} />;
}

// For a record's page.
export function RecordExclusion({ of: record }: { of: HeldRecord }) {
  const { report, error } = useReport("exclusions", { offline: true });
  const [isAsking, setAsking] = useState(false);
  if (!report) return <Troubles of={{ error }} />;
  const target = { record: nameOfRecord(record) };
  const ofHospital = report.exclusions.find((one) => !one.record && one.hospital === record.hospital);
  const ofPredecessor = report.exclusions.find((one) => record.excluded && !one.record && one.stored_at === record.hospital);
  const exclusion = ofHospital ?? report.exclusions.find((one) => one.record === target.record) ?? ofPredecessor;
  const repeat = report.repeats.find((one) => one.record === target.record && one.state !== "visible");
  return (
    <section class="year no-print">
      <MayBeMissed hospitals={report.still_hidden_at.filter((one) => one === record.hospital)} />
      {exclusion ? (
        <Card title={ofHospital ? tell("hospital_is_excluded", { hospital: hospitalName(record.hospital) }) : say("record_is_excluded")}>
          <Confirmation of={exclusion} />
          {!exclusion.record ? (
            <a class="button" href={addressOf("emergency", "hidden")}>
              {say("see_exclusions")}
            </a>
          ) : (
            <IncludeButton target={target} />
          )}
        </Card>
      ) : repeat ? (
        <Card title={say("record_is_excluded")}>
          <RepeatChoice of={repeat} />
        </Card>
      ) : (
        <Button icon="emergency" onPress={() => setAsking(true)}>
          {say("exclude_record")}
        </Button>
      )}
      {isAsking && (
        <ExcludeDialog title={say("exclude_record_title")} target={target} warning={report.warning} onClose={() => setAsking(false)} />
      )}
    </section>
  );
}

// For the emergency page: all that is hidden, and a way to hide one of the patient's `hospitals`.
export function Exclusions({ hospitals }: { hospitals: readonly string[] }) {
  const { report, error } = useReport("exclusions", { offline: true });
  if (!report) return <Troubles of={{ error }} />;
  const included = hospitals.filter((name) => !report.exclusions.some((one) => !one.record && one.hospital === name));
  const causeOf = ({ cause }: RepeatRow) =>
    report.exclusions.find((one) => one.record && one.record === cause) ??
    report.exclusions.find((one) => !one.record && cause.startsWith(`${one.stored_at}:`));
  const repeatsOf = (exclusion?: Exclusion) => report.repeats.filter((one) => causeOf(one) === exclusion);
  return (
    <section class="year exclusions">
      <MayBeMissed hospitals={report.still_hidden_at} />
      {report.exclusions.length > 0 && <p>{report.warning}</p>}
      {report.exclusions.length + report.repeats.length + report.still_hidden_at.length === 0 && (
        <p class="quiet">{say("no_exclusions")}</p>
      )}
      <ul class="entries">
        {report.exclusions.map((one) => (
          <li key={one.record || one.hospital}>
            <ExclusionItem of={one} />
            {repeatsOf(one).length > 0 && <p class="quiet">{say("its_repeats")}</p>}
            <RepeatList of={repeatsOf(one)} />
          </li>
        ))}
      </ul>
      <RepeatList of={repeatsOf()} />
      {report.tells_hospitals && (
        <Card actions={<Button onPress={() => call("include", { "tell-no-hospitals": true }).then(refresh)}>{say("stop_telling")}</Button>}>
          <p>{say("hospitals_are_told")}</p>
        </Card>
      )}
      {included.length > 0 && <HospitalExclusion hospitals={included} warning={report.warning} />}
      <UnwitnessedChoices />
    </section>
  );
}

function ExclusionItem({ of: exclusion }: { of: Exclusion }) {
  const { record, hospital, title } = exclusion;
  return (
    <>
      {record ? (
        <RecordLine record={record} title={title} />
      ) : (
        <strong>{tell("all_records_of", { hospital: hospitalName(hospital) })}</strong>
      )}
      <Confirmation of={exclusion} />
      <div class="actions">
        <IncludeButton target={record ? { record } : { hospital }} />
      </div>
    </>
  );
}

function HospitalExclusion({ hospitals, warning }: { hospitals: readonly string[]; warning: string }) {
  const [hospital, setHospital] = useState("");
  const [isAsking, setAsking] = useState(false);
  const options = ["", ...hospitals].map((name) => ({ value: name, label: hospitalName(name) }));
  const close = () => {
    setAsking(false);
    setHospital("");
  };
  return (
    <Details summary={say("exclude_hospital")}>
      <Form send={sayPatient("exclude_continue")} onSend={() => setAsking(true)}>
        <Select label={say("which_hospital")} value={hospital} options={options} required onValue={setHospital} />
      </Form>
      {isAsking && (
        <ExcludeDialog
          title={tell("exclude_hospital_title", { hospital: hospitalName(hospital) })}
          target={{ hospital }}
          warning={warning}
          onClose={close}
        />
      )}
    </Details>
  );
}
