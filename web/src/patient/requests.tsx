// The consent requests that wait for an answer.
import { doctorSpeciality, hospitalName, loggedName } from "../names.ts";
import { Card, Notice } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say, tell } from "../words/patient.ts";
import { type DoctorsRequest, useReport } from "./operations.ts";
import { useRepresented } from "./representative.tsx";

export function Requests() {
  const { report } = useReport("requests", { offline: true });
  return (
    <>
      {report?.requests.map((request) => (
        <RequestCard key={request.question} of={request} />
      ))}
      {report?.agreeing.map((doctor) => (
        <Notice key={doctor}>{tell("agreeing", { doctor })}</Notice>
      ))}
    </>
  );
}

function RequestCard({ of: request }: { of: DoctorsRequest }) {
  const name = useRepresented();
  return (
    <Card
      tone="good"
      title={tell(name ? "asks_for_other" : "asks_now", {
        name,
        doctor: loggedName(request.doctor),
        hospital: hospitalName(request.works_at),
      })}
      actions={
        <a class="button main" href={addressOf("sharing", "answer", request.question)}>
          {say("answer")}
        </a>
      }
    >
      {doctorSpeciality(request.doctor) && <p class="quiet">{doctorSpeciality(request.doctor)}</p>}
      <p>{tell("for_purpose", { purpose: request.purpose })}</p>
      {request.passed_by && <p>{tell("request_passed_by", { doctor: loggedName(request.passed_by) })}</p>}
      {request.words && (
        <blockquote dir="auto" class="cut">
          {request.words}
        </blockquote>
      )}
    </Card>
  );
}
