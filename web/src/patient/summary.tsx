// One page that she can hand to a new doctor.
import { content, inBrowser } from "../api.ts";
import { formatDate } from "../format.ts";
import { Button, Loading, Page, Troubles } from "../parts/index.ts";
import { ChartView } from "../records/chart_view.tsx";
import { addressOf } from "../route.ts";
import { save } from "../save.ts";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/patient.ts";
import { OwnNameField, useOwnName } from "./own_name.tsx";
import { useReport } from "./operations.ts";

// For doctors elsewhere: HL7's International Patient Summary, which the program makes without leaving a file behind.
async function saveDocument(): Promise<void> {
  const document = await (await content("summary")).blob();
  save(document, `${say("summary_title")} ${new Date().toISOString().slice(0, 10)}.json`);
}

export const recordAddress = (record: string) => addressOf("records", record);

export function SummaryPage() {
  const { report, error } = useReport("summary", { offline: true });
  const name = useOwnName();
  const lacksName = report?.patient.name === ""; // no record states it
  return (
    <Page
      title={say("summary_title")}
      up={["records"]}
      lead={lacksName && name ? tell("summary_of", { name, day: formatDate(Date.now()) }) : formatDate(Date.now())}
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
      {lacksName && <OwnNameField />}
      <Troubles of={{ error }} />
      {report ? <ChartView of={report} sourceAddress={recordAddress} /> : !error && <Loading />}
      <p class="quiet no-print">{say(inBrowser ? "save_ips_elsewhere" : "save_ips_why")}</p>
    </Page>
  );
}
