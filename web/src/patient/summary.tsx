// The whole chart, to hand to a new doctor.
import { formatDate } from "../format.ts";
import { Button, Loading, Page, Troubles } from "../parts/index.ts";
import { ChartView } from "../records/chart_view.tsx";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/patient.ts";
import { SaveSummary } from "./exports.tsx";
import { OwnNameField, useOwnName } from "./own_name.tsx";
import { recordAddress, useChart } from "./operations.ts";

export function SummaryPage() {
  const { report, error } = useChart();
  const name = useOwnName();
  const lacksName = report?.patient.name === ""; // no record states it
  return (
    <Page
      title={say("summary_title")}
      up={["health"]}
      lead={lacksName && name ? tell("summary_of", { name, day: formatDate(Date.now()) }) : formatDate(Date.now())}
      actions={
        <>
          <Button kind="main" icon="print" onPress={() => print()}>
            {sayCommon("print")}
          </Button>
          <SaveSummary />
        </>
      }
    >
      <p class="quiet">{say("summary_lead")}</p>
      {lacksName && <OwnNameField />}
      <Troubles of={{ error }} />
      {report ? <ChartView of={report} sourceAddress={recordAddress} /> : !error && <Loading />}
      <p class="quiet no-print">{say("save_ips_why")}</p>
    </Page>
  );
}
