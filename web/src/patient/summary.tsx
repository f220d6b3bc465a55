// One page that she can hand to a new doctor.
import { content, inBrowser } from "../api.ts";
import { formatDate, formatDay } from "../format.ts";
import { Button, Details, Loading, Page, Troubles } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { save } from "../save.ts";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/patient.ts";
import { OwnNameField, useOwnName } from "./own_name.tsx";
import { type Summary, type SummaryLine, titleOf, useReport } from "./operations.ts";

// For doctors elsewhere: HL7's International Patient Summary, which the program makes without leaving a file behind.
async function saveDocument(): Promise<void> {
  const document = await (await content("summary")).blob();
  save(document, `${say("summary_title")} ${new Date().toISOString().slice(0, 10)}.json`);
}

export function SummaryPage() {
  const { report, error } = useReport("summary", { offline: true });
  const name = useOwnName();
  return (
    <Page
      title={say("summary_title")}
      up={["records"]}
      lead={name ? tell("summary_of", { name, day: formatDate(Date.now()) }) : formatDate(Date.now())}
      actions={
        <>
          <Button kind="main" icon="print" onPress={() => print()}>
            {sayCommon("print")}
          </Button>
          {!inBrowser && (
            <Button icon="download" onPress={saveDocument}>
              {say("save_ips")}
            </Button>
          )}
        </>
      }
    >
      <p class="quiet">{say("summary_lead")}</p>
      <OwnNameField />
      <Troubles of={{ error }} />
      {report ? <SummaryView of={report} isWhole /> : !error && <Loading />}
      <p class="quiet no-print">{say(inBrowser ? "save_ips_elsewhere" : "save_ips_why")}</p>
    </Page>
  );
}

// Whole, it has what she hands over; else what a doctor sees first in an emergency.
export function SummaryView({ of: summary, isWhole = false }: { of: Summary; isWhole?: boolean }) {
  const left = summary.left_out.length;
  return (
    <>
      {(["allergies", "medicines", "problems"] as const).map((name) => (
        <section key={name} class="year">
          <h2>{say(name)}</h2>
          {summary[name].length === 0 ? (
            <p class="quiet">{say("none_found")}</p>
          ) : (
            <Lines of={summary[name]} isAlert={name === "allergies"} />
          )}
        </section>
      ))}
      {isWhole &&
        (["immunizations", "results", "procedures"] as const)
          .filter((name) => summary[name].length > 0)
          .map((name) => (
            <section key={name} class="year">
              <h2>{say(name)}</h2>
              <Lines of={summary[name]} />
            </section>
          ))}
      {left > 0 && (
        <Details summary={say("not_in_summary", { n: left })}>
          <Lines of={summary.left_out} />
        </Details>
      )}
    </>
  );
}

function Lines({ of: lines, isAlert = false }: { of: SummaryLine[]; isAlert?: boolean }) {
  return (
    <ul class="entries">
      {lines.map((line) => (
        <li key={`${line.record} ${line.text}`} class={isAlert ? "alert" : ""}>
          <a class="line" href={addressOf("records", line.record)}>
            <span>
              <strong dir="auto">{titleOf({ title: line.text, date: line.date })}</strong>
              <span class="hint">{formatDay(line.date.slice(0, 10))}</span>
            </span>
          </a>
        </li>
      ))}
    </ul>
  );
}
