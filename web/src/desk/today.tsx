// The first screen: what needs attention, what a clerk can do, and how the house is, in words.
import { useState } from "preact/hooks";
import { formatAge, formatSize, formatTime } from "../format.ts";
import {
  Button,
  Card,
  Details,
  Facts,
  Form,
  Icon,
  type IconName,
  List,
  Loading,
  Notice,
  Page,
  TextField,
  Troubles,
} from "../parts/index.ts";
import { addressOf, type Path } from "../route.ts";
import { say } from "../words/desk.ts";
import { call, type Dispute, type Status, useReport } from "./operations.ts";
import { type People, usePeople, withNames } from "./people.ts";

export function Today() {
  const { report, ...rest } = useReport("status", {});
  return (
    <Page title={say("today")}>
      <Troubles of={rest} />
      {!report && !rest.error && <Loading />}
      {report && <Attention of={report} />}
      <Disputes />
      <section>
        <h2>{say("what_to_do")}</h2>
        <ul class="tiles">
          <Tile to={["patients", "invite"]} icon="people" text={say("invite_patient")} />
          <Tile to={["doctors", "invite"]} icon="people" text={say("invite_doctor")} />
          <Tile to={["records"]} icon="search" text={say("find_record")} />
          <Tile to={["patients", "readmit"]} icon="safety" text={say("lost_all")} />
          <Tile to={["today", "members"]} icon="hospital" text={say("members")} />
        </ul>
      </section>
      {report && <House of={report} />}
    </Page>
  );
}

function Tile({ to, icon, text }: { to: Path; icon: IconName; text: string }) {
  return (
    <li>
      <a href={addressOf(...to)}>
        <Icon name={icon} />
        {text}
      </a>
    </li>
  );
}

function Attention({ of }: { of: Status }) {
  const liars = of.contradictions ?? [];
  if (of.warnings.length + liars.length === 0) return <Notice tone="good">{say("all_well")}</Notice>;
  return (
    <>
      {of.warnings.map((warning) => (
        <Notice key={warning} tone="warning">
          {warning}
        </Notice>
      ))}
      {liars.map((one) => (
        <Notice key={`${one.hospital} ${one.view}`} tone="bad">
          {say("contradicted", { hospital: one.hospital })}
        </Notice>
      ))}
    </>
  );
}

function House({ of }: { of: Status }) {
  return (
    <Card title={say("house")}>
      <Facts
        of={[
          [say("records"), say("records_of", { records: of.records, patients: of.patients, size: formatSize(of.bytes) })],
          [say("backup"), of.last_backup ? formatAge(of.last_backup) : say("no_backup")],
          [say("other_hospitals"), of.sup_time > 0 ? say("heard", { age: formatAge(of.sup_time) }) : say("not_heard")],
          [say("public_chain"), of.unpublished > 0 ? say("on_the_way", { n: of.unpublished }) : say("all_there")],
        ]}
      />
    </Card>
  );
}

// What patients say was not right in an emergency: who read what of whom, when, and the hospital's answer.
function Disputes() {
  const { report, again, ...rest } = useReport("disputes", {});
  const people = usePeople();
  const open = report?.disputes.filter((one) => !one.answered) ?? [];
  const answered = report?.disputes.filter((one) => one.answered) ?? [];
  const shown = (one: Dispute) => <DisputeCard of={one} people={people} again={again} />;
  return (
    <>
      <Troubles of={rest} />
      {open.length > 0 && (
        <section>
          <h2>{say("disputes", { n: open.length })}</h2>
          <List name="disputes" of={open} step={5} keyOf={(one) => one.dispute} each={shown} />
        </section>
      )}
      {answered.length > 0 && (
        <Details summary={say("answered_disputes", { n: answered.length })}>
          <List name="answered" of={answered} step={5} keyOf={(one) => one.dispute} each={shown} />
        </Details>
      )}
    </>
  );
}

function DisputeCard({ of, people, again }: { of: Dispute; people: People; again: () => Promise<void> }) {
  const [isAnswering, setAnswering] = useState(false);
  const records = of.records ?? [];
  return (
    <Card tone={of.answered ? undefined : "warning"}>
      <p>
        {of.time && <span class="quiet">{formatTime(of.time)} </span>}
        <bdi>{withNames(of.sentence, people)}</bdi>
      </p>
      {records.length > 0 && (
        <ul class="items">
          {records.map((one) => (
            <li key={one.record}>
              <bdi>{one.title || one.record}</bdi> <span class="quiet">{one.record}</span>
            </li>
          ))}
        </ul>
      )}
      <div>
        <p class="quiet">{say("she_says")}</p>
        <blockquote dir="auto">{of.words}</blockquote>
      </div>
      {of.answered && <p class="quiet">{say("is_answered")}</p>}
      {!of.answered && !isAnswering && (
        <div class="actions">
          <Button kind="main" onPress={() => setAnswering(true)}>
            {say("answer")}
          </Button>
        </div>
      )}
      {!of.answered && isAnswering && <AnswerForm of={of} again={again} />}
    </Card>
  );
}

function AnswerForm({ of, again }: { of: Dispute; again: () => Promise<void> }) {
  const [words, setWords] = useState("");
  const answer = async () => {
    await call("answer", { dispute: of.dispute, words });
    await again();
  };
  return (
    <Form send={say("send_answer")} onSend={answer}>
      <TextField
        label={say("your_answer")}
        hint={say("your_answer_hint")}
        rows={4}
        required
        mostBytes={4096}
        value={words}
        onValue={setWords}
      />
      <Notice>{say("answer_once")}</Notice>
    </Form>
  );
}
