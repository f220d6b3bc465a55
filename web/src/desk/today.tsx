// The first screen: what needs attention, what a clerk can do, and how the house is, in words.
import { formatAge, formatSize } from "../format.ts";
import { Card, Facts, Icon, type IconName, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { addressOf, type Path } from "../route.ts";
import { say } from "../words/desk.ts";
import { Disputes } from "./disputes.tsx";
import { type Status, useReport } from "./operations.ts";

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
