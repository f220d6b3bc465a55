// Counts what the hospital's systems have sent. A hospital without any sees nothing.
import { formatAge } from "../format.ts";
import { Troubles } from "../parts/index.ts";
import { say } from "../words/desk.ts";
import { useReport } from "./operations.ts";
import { Table } from "./table.tsx";

export function Feeds() {
  const { report, ...rest } = useReport("feeds", {});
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
          [say("feed_not_member"), (one) => one.not_member, "short"],
          [say("feed_refused"), (one) => one.refused, "short"],
          [say("feed_last"), (one) => formatAge(one.last), "short"],
        ]}
      />
    </section>
  );
}
