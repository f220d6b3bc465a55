// What happens if she is unconscious, and what happened when she was.
import { inBrowser } from "../api.ts";
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Button, Details, List, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { ChartView } from "../records/chart_view.tsx";
import { say } from "../words/patient.ts";
import { AccessCard } from "./accesses.tsx";
import { EmergencyCard } from "./emergency_card.tsx";
import { Exclusions } from "./exclusions.tsx";
import { FindMe } from "./find_me.tsx";
import { Fingers } from "./fingers.tsx";
import { Pending, type Setup } from "./lock_change.tsx";
import { call, useReport } from "./operations.ts";
import { recordAddress } from "./summary.tsx";

export function EmergencyPage() {
  const { report: status, again, error } = useReport("status", { offline: true });
  return (
    <Page title={say("emergency_title")} lead={say("emergency_lead")}>
      <Troubles of={{ error }} />
      {!status && !error && <Loading />}
      {status && <Standing status={status} onChange={again} />}
      {status?.has_biometrics && (
        <Details summary={say("would_see")}>
          <Preview />
        </Details>
      )}
      {status && <EmergencyCard status={status} onChange={again} />}
      {status && <Fingers status={status} onChange={again} />}
      {status && <FindMe status={status} onChange={again} />}
      {status && <Exclusions hospitals={status.hospitals} />}
      <Story />
    </Page>
  );
}

function Preview() {
  const { report: chart, error } = useReport("summary", { offline: true, emergency: true });
  return (
    <>
      <Troubles of={{ error }} />
      {chart ? <ChartView of={chart} sourceAddress={recordAddress} /> : !error && <Loading />}
    </>
  );
}

function Standing({ status, onChange }: Setup) {
  const isActive = status.has_biometrics && !status.locks_pending;
  return (
    <>
      {!status.has_biometrics && !status.locks_pending && <Notice tone="warning" title={say("would_see_nothing")}>{say("needs_card")}</Notice>}
      <Pending status={status} />
      {status.unconfirmed_choices.length > 0 && (
        <Notice tone="warning">{say("choices_wait", { hospitals: formatList(status.unconfirmed_choices.map(hospitalName)) })}</Notice>
      )}
      {isActive && status.not_in_index > 0 && (
        <Notice tone="warning" title={say("not_found_yet", { n: status.not_in_index })}>
          <p>{say("not_found_yet_why")}</p>
          <Button onPress={() => call(inBrowser ? "sync" : "publish", {}).then(onChange)}>{say("add_now")}</Button>
        </Notice>
      )}
      {status.enrol_again && <Notice tone="warning" title={say("enrol_again")}>{say("enrol_again_why")}</Notice>}
      {isActive && !status.enrol_again && (
        <Notice tone="good">
          <p>{say("is_set_up")}</p>
          {status.guarded_together && <p>{say("guarded_together")}</p>}
        </Notice>
      )}
    </>
  );
}

// Tells what was done in her emergencies, the newest first.
function Story() {
  const { report, again } = useReport("accesses", { offline: true });
  const emergencies = report?.accesses.filter((one) => one.kind !== "consented").sort((a, b) => b.time - a.time) ?? [];
  const disputes = new Map(report?.disputes.map((one) => [one.htxu, one]));
  return (
    <section class="year">
      <h2>{say("story")}</h2>
      {report && emergencies.length === 0 && <p class="quiet">{say("story_none")}</p>}
      {emergencies.some((one) => one.kind !== "looked_up") && <Notice>{say("story_after")}</Notice>}
      <List
        of={emergencies}
        keyOf={(one) => `${one.time} ${one.hospital} ${one.htxu}`}
        each={(one) => <AccessCard of={one} dispute={disputes.get(one.htxu ?? "")} onChange={again} />}
      />
    </section>
  );
}
