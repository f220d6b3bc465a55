// Shows that a patient has died or left, records either, and undoes it.
import { useState } from "preact/hooks";
import type { HospitalPatientRow, StandingOutput } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatDay, formatTime } from "../format.ts";
import { Button, Details, Dialog, Notice, TextField } from "../parts/index.ts";
import { say } from "../words/standing.ts";
import { useMay } from "./account.ts";
import { call } from "./operations.ts";
import { ChangeForm } from "./order_status.tsx";

export function StandingNotices({ of }: { of: StandingOutput }) {
  const leaving = (scope: "leave" | "close", state: StandingOutput["leave"], due: number | null) =>
    state !== "none" && <Notice title={say(`${scope}_${state}`, { time: formatTime(due ?? 0) })}>{say("comes_back")}</Notice>;
  return (
    <>
      {of.deceased && (
        <Notice title={of.died ? say("died_on", { date: formatDay(of.died) }) : say("deceased")}>
          {say(of.paused ? "deceased_why" : "death_reported")}
        </Notice>
      )}
      {leaving("leave", of.leave, of.leave_due)}
      {leaving("close", of.closure, of.closure_due)}
    </>
  );
}

type Change = "death" | "alive" | "remove" | "keep";

export function StandingChanges({ of }: { of: HospitalPatientRow }) {
  const mayChange = useMay("record-death");
  const [change, setChange] = useState<Change>();
  if (!mayChange) return null;
  const offered: Change[] = ["death", "alive"];
  if ((of.standing?.leave ?? "none") === "none") offered.push("remove");
  if (of.standing?.by_desk) offered.push("keep");
  return (
    <>
      <Details summary={say("leaving_and_death")}>
        <div class="actions">
          {offered.map((one) => (
            <Button key={one} onPress={() => setChange(one)}>
              {say(one)}
            </Button>
          ))}
        </div>
      </Details>
      {change && <ChangeDialog of={of} change={change} close={() => setChange(undefined)} />}
    </>
  );
}

function ChangeDialog({ of, change, close }: { of: HospitalPatientRow; change: Change; close: () => void }) {
  const draft = useDraft(`${change} ${of.patient}`);
  const [date, setDate] = draft.field("date", "");
  const input = { patient: of.patient, undo: change === "alive" || change === "keep" || undefined };
  const send = () =>
    change === "death" || change === "alive" ? call("record-death", { ...input, date: date || undefined }) : call("remove-patient", input);
  return (
    <Dialog title={say(change)} onClose={close}>
      <p>
        <bdi>{of.known_as}</bdi> {of.born && formatDay(of.born)}
      </p>
      <ChangeForm send={say(change)} kind={input.undo ? "main" : "danger"} draft={draft} onSend={send} onDone={close}>
        <Notice>{say(`${change}_why`)}</Notice>
        {change === "death" && <TextField label={say("date_of_death")} type="date" required={false} value={date} onValue={setDate} />}
      </ChangeForm>
    </Dialog>
  );
}
