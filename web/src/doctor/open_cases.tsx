// The emergencies that are open, the newest of each patient. One press leads back to each.
import { formatTime } from "../format.ts";
import { Card } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say, tell } from "../words/doctor.ts";
import { useChart } from "./chart.tsx";
import { patientName } from "./names.tsx";
import { type Case, useReport } from "./operations.ts";

export function OpenCases() {
  const cases = useReport("emergency-cases", { offline: true }).report?.cases ?? [];
  const newest = cases.filter((one) => cases.find((other) => other.patient === one.patient) === one);
  return (
    <>
      {newest.length > 0 && <h2>{say("earlier_cases")}</h2>}
      {newest.map((one) => (
        <OpenCase key={one.case} of={one} />
      ))}
    </>
  );
}

function OpenCase({ of }: { of: Case }) {
  const { chart } = useChart(of.patient_name ? undefined : { case: of.case });
  const goOn = (
    <a class="button" href={addressOf("emergency", of.case)}>
      {say("go_on")}
    </a>
  );
  return (
    <Card
      tone="bad"
      title={tell("case_of", { name: patientName(of.patient_name ?? chart?.summary.patient.name, of.patient) })}
      actions={goOn}
    >
      <p>{say("case_until", { time: formatTime(of.until) })}</p>
    </Card>
  );
}
