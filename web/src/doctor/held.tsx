// Lists the records that wait for release to their patient: one patient's, or all of the doctor's own.
import { useEffect, useState } from "preact/hooks";
import type { HoldRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { Button, Card, Details, Dialog, List, Notice, Tick } from "../parts/index.ts";
import { say } from "../words/held.ts";
import type { Draft } from "./chart/drafts.ts";
import { patientName } from "./names.tsx";
import { call } from "./operations.ts";

// `version` changes with the patient's chart.
export function HeldRecords({ patient, version }: { patient?: string; version?: number }) {
  const [all, setAll] = useState<HoldRow[]>([]);
  const [chosen, choose] = useState<HoldRow>();
  useEffect(() => {
    if (chosen) return;
    // The chart and the status name a hospital that does not answer.
    const load = () =>
      void call("held", { known: patient }).then(
        ({ report }) => setAll(report.records),
        () => undefined,
      );
    const [first, later] = [setTimeout(load, 1000), setInterval(() => document.hidden || load(), 60_000)];
    return () => {
      clearTimeout(first);
      clearInterval(later);
    };
  }, [patient, version, chosen]);
  if (all.length === 0) return null;
  const release = async (row: HoldRow) => {
    await call("release", { known: row.patient, record: row.place, "to-representative": row.confidential });
    setAll(all.filter((one) => one !== row));
    choose(undefined);
  };
  const list = (rows: HoldRow[]) => (
    <List
      name="held"
      of={rows}
      keyOf={(one) => one.patient + one.place}
      each={(one) => (
        <div class="offer">
          <Described of={one} />
          <Button onPress={() => choose(one)}>{say("release")}</Button>
        </div>
      )}
    />
  );
  // Confidential records stay for years, and are no task.
  const [waiting, confidential] = [all.filter((one) => !one.confidential), all.filter((one) => one.confidential)];
  return (
    <div class="no-print">
      {waiting.length > 0 && (
        <Card tone="warning" title={say("title")}>
          {list(waiting)}
          <p class="hint">{say("others")}</p>
        </Card>
      )}
      {confidential.length > 0 && (
        <Details summary={say("confidential")}>
          <p>{say("inference")}</p>
          <p>{say("others")}</p>
          {list(confidential)}
        </Details>
      )}
      {chosen && (
        <Dialog title={say("ask")} onClose={() => choose(undefined)}>
          <Confirmation of={chosen} onSure={() => release(chosen)} />
        </Dialog>
      )}
    </div>
  );
}

// Says, before a form is signed, what a parent or the patient will learn.
export function HoldHints({ draft: { patient, form, fields }, born }: { draft: Draft; born?: string }) {
  const [held, setHeld] = useState<HoldRow[]>([]);
  useEffect(() => {
    call("held", { known: patient }).then(
      ({ report }) => setHeld(report.records),
      () => undefined,
    );
  }, [patient]);
  const hasConfidential = held.some((one) => one.confidential);
  const mayBeChild = hasConfidential || !born || Date.now() - Date.parse(born) < 18 * 365.25 * 86_400_000;
  const inheritsLabels = form === "stop" || form === "resolve" || !!fields.corrects;
  const hints = [
    fields.sensitive && !born && !hasConfidential && say("if_child"),
    fields.sensitive && mayBeChild && say("inference"),
    fields.sensitive && mayBeChild && (form === "allergy" || form === "prescribe") && say("not_in_app"),
    !fields.sensitive && !inheritsLabels && hasConfidential && say("unlabelled"),
    !fields.hold && !inheritsLabels && held.some((one) => !one.confidential) && say("not_held"),
  ].filter(Boolean);
  return hints.length > 0 ? <Notice>{hints.join(" ")}</Notice> : null;
}

function Described({ of }: { of: HoldRow }) {
  return (
    <p>
      <strong>
        <bdi>{patientName(of.name || null)}</bdi> ·{" "}
        <bdi>{of.title || say("untitled", { place: of.place, time: formatTime(of.written) })}</bdi>
      </strong>
      <br />
      {of.confidential || !of.until ? say("confidential") : say("until", { time: formatTime(of.until) })}
    </p>
  );
}

function Confirmation({ of, onSure }: { of: HoldRow; onSure: () => Promise<void> }) {
  const [isAgreed, setAgreed] = useState(!of.confidential);
  return (
    <>
      <Described of={of} />
      {!of.title && <Notice tone="warning">{say("unread")}</Notice>}
      <p>{say("effect")}</p>
      {of.confidential && <Tick label={say("agreed")} isTicked={isAgreed} onTick={setAgreed} />}
      {isAgreed && (
        <Button kind="main" onPress={onSure}>
          {say("release_now")}
        </Button>
      )}
    </>
  );
}
