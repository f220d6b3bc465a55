// The emergencies of the last day, the newest of each patient. One press leads back to each.
import type { CaseRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { Card } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say, tell } from "../words/doctor.ts";
import { HandoverReceipts } from "./hand_over.tsx";
import { HandedCases } from "./handed_cases.tsx";
import { patientName } from "./names.tsx";
import { useReport } from "./operations.ts";

export function OpenCases() {
  const cases = useReport("emergency-cases", { offline: true, brief: true }).report?.cases ?? [];
  const newest = cases.filter((one) => cases.find((other) => other.patient === one.patient) === one);
  return (
    <>
      <HandedCases />
      {newest.length > 0 && <h2>{say("earlier_cases")}</h2>}
      {newest.map((one) => (
        <OpenCase key={one.case} of={one} />
      ))}
    </>
  );
}

function OpenCase({ of }: { of: CaseRow }) {
  const isOpen = of.state === "open";
  const goOn = (
    <a class="button" href={addressOf("emergency", of.case)}>
      {say(isOpen ? "go_on" : "open_chart")}
    </a>
  );
  return (
    <Card tone={isOpen ? "bad" : undefined} title={tell("case_of", { name: patientName(of.patient_name) })} actions={goOn}>
      <p>{of.state === "open" ? say("case_until", { time: formatTime(of.until) }) : say(`case_${of.state}`)}</p>
      <HandoverReceipts patient={of.patient} />
    </Card>
  );
}
