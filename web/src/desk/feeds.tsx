// Counts what the hospital's systems have sent. A hospital without any sees nothing.
import { useState } from "preact/hooks";
import type { FeedRow } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatAge, formatTime } from "../format.ts";
import { Button, Dialog, Form, Loading, TextField, Troubles } from "../parts/index.ts";
import { say } from "../words/desk.ts";
import { useMay } from "./account.ts";
import { call, useReport } from "./operations.ts";
import { Badge, Table } from "./table.tsx";

export function Feeds() {
  const { report, ...rest } = useReport("feeds", {});
  const [chosen, setChosen] = useState<FeedRow>();
  if (!report?.feeds.length) return <Troubles of={rest} />;
  return (
    <section>
      <h2>{say("feeds")}</h2>
      <Table
        name={say("feeds")}
        of={report.feeds}
        keyOf={(one) => one.source}
        empty=""
        columns={[
          [say("feed_source"), (one) => <bdi>{one.source}</bdi>],
          [say("feed_written"), (one) => one.written, "short"],
          [say("feed_repeated"), (one) => one.repeated, "short"],
          [say("feed_not_member"), (one) => one.not_member],
          [say("feed_refused"), (one) => one.refused, "short"],
          [say("feed_unresolved"), (one) => one.unresolved],
          [say("feed_last"), (one) => <LastMessage of={one} />],
          [say("action"), (one) => <Button onPress={() => setChosen(one)}>{say("view")}</Button>, "action"],
        ]}
      />
      {chosen && <FeedDialog of={chosen} close={() => setChosen(undefined)} />}
    </section>
  );
}

function LastMessage({ of }: { of: FeedRow }) {
  return (
    <>
      {of.last ? formatAge(of.last) : say("feed_never")} {of.silent && <Badge tone="bad">{say("feed_silent")}</Badge>}
    </>
  );
}

function FeedDialog({ of: { source, silence_minutes }, close }: { of: FeedRow; close: () => void }) {
  const { report, error } = useReport("feeds", { source, journal: true });
  const draft = useDraft(`watch-feed ${source}`);
  const [minutes, setMinutes] = draft.field("minutes", String(silence_minutes));
  const mayChange = useMay("watch-feed");
  const save = () => call("watch-feed", { source, minutes: Number(minutes) }).then(close);
  return (
    <Dialog title={source} onClose={close}>
      {mayChange && (
        <Form send={say("feed_set_limit")} draft={draft} onSend={save}>
          <TextField
            label={say("feed_limit")}
            hint={say("feed_limit_hint")}
            type="number"
            min={0}
            required
            value={minutes}
            onValue={setMinutes}
          />
        </Form>
      )}
      <h3>{say("feed_journal")}</h3>
      {!report && (error ? <Troubles of={{ error }} /> : <Loading />)}
      {report && (
        <Table
          name={say("feed_journal")}
          of={report.journal}
          keyOf={(one) => report.journal.indexOf(one)}
          empty={say("feed_no_events")}
          columns={[
            [say("feed_received"), (one) => formatTime(one.time)],
            [say("feed_outcome"), (one) => `${say(`feed_${one.kind}`)} (${one.code})`],
            [say("feed_item"), (one) => <bdi>{one.item}</bdi>],
          ]}
        />
      )}
    </Dialog>
  );
}
