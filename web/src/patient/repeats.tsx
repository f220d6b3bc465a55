// Shows the records that repeat what the patient has hidden from emergencies, and asks about those that have something else, too.
import { useState } from "preact/hooks";
import type { RepeatRow } from "../api_types.ts";
import { formatList } from "../format.ts";
import { hear } from "../live.ts";
import { hospitalName } from "../names.ts";
import { Button, Card, Dialog, Form, OutageNotice } from "../parts/index.ts";
import { say, tell } from "../words/patient.ts";
import { call, datedHeading, recordAddress, useRecord, useReport } from "./operations.ts";

// The list of exclusions and the rows of records both change, so every report on the page is asked for again.
export const refresh = () => hear({ news: 0 });

export function RecordLine({ record, title }: { record: string; title: string }) {
  const held = useRecord(record).record;
  return (
    <a class="line" href={recordAddress(record)}>
      <strong dir="auto">{held ? datedHeading(held) : title || say("untitled_record")}</strong>
    </a>
  );
}

function ShowButton({ of: { record, names } }: { of: RepeatRow }) {
  const [isAsking, setAsking] = useState(false);
  const close = () => setAsking(false);
  const show = async () => {
    await call("include", { record });
    refresh();
    close();
  };
  return (
    <>
      <Button onPress={() => setAsking(true)}>{say("show_repeat")}</Button>
      {isAsking && (
        <Dialog title={say("show_repeat_title")} onClose={close}>
          <Form send={say("show_repeat_confirm")} onSend={show} beside={<Button onPress={close}>{say("exclude_cancel")}</Button>}>
            <p>{names.length > 0 ? tell("show_repeat_opens", { names: formatList(names) }) : say("show_repeat_opens_all")}</p>
          </Form>
        </Dialog>
      )}
    </>
  );
}

// Says why a record counts as a repeat and whether doctors see it, with the buttons that change that.
export function RepeatChoice({ of: repeat }: { of: RepeatRow }) {
  const { record, hospital, names, dangers, state } = repeat;
  const hide = () => call("exclude", { record, "as-repeat": true, yes: true }).then(refresh);
  return (
    <>
      <p>{names.length > 0 ? tell("repeat_names", { names: formatList(names) }) : say("repeat_updates")}</p>
      {dangers.length > 0 && <p>{tell(state === "hidden" ? "repeat_misses" : "repeat_would_miss", { names: formatList(dangers) })}</p>}
      {state !== "hidden" && <p>{say(state === "visible" ? "repeat_visible" : "repeat_left_out")}</p>}
      {state === "hidden" && !repeat.is_confirmed && (
        <OutageNotice effect="choice">{tell("exclusion_waits", { hospital: hospitalName(hospital) })}</OutageNotice>
      )}
      <div class="actions">
        {state !== "hidden" && <Button onPress={hide}>{say("hide_repeat")}</Button>}
        <ShowButton of={repeat} />
      </div>
    </>
  );
}

export function RepeatList({ of: repeats }: { of: readonly RepeatRow[] }) {
  if (repeats.length === 0) return null;
  return (
    <ul class="entries">
      {repeats.map((one) => (
        <li key={one.record}>
          <RecordLine record={one.record} title={one.title} />
          <RepeatChoice of={one} />
        </li>
      ))}
    </ul>
  );
}

export function useRepeatQuestions(): RepeatRow[] {
  return useReport("exclusions", { offline: true }).report?.repeats.filter((one) => one.needs_answer) ?? [];
}

// For Home. The next questions appear as the first ones are answered.
export function RepeatQuestions() {
  const first = useRepeatQuestions().slice(0, 3);
  return (
    <>
      {first.map((one) => (
        <Card key={one.record} title={say("repeat_question")} tone="warning">
          <RecordLine record={one.record} title={one.title} />
          <RepeatChoice of={one} />
        </Card>
      ))}
    </>
  );
}
