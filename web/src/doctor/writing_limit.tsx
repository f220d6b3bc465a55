// Says where a form will be stored if that is another hospital, or why it cannot be stored and where to record it instead.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { PatientLinkOutput } from "../api_types.ts";
import { hospitalName } from "../names.ts";
import { Notice } from "../parts/index.ts";
import { say, tell } from "../words/chart.ts";
import { say as sayDoctor } from "../words/doctor.ts";
import { call, useReport } from "./operations.ts";

interface Input {
  patient: string;
  isBegun: boolean; // The doctor has entered something, which must stay within reach.
  children: ComponentChildren; // the form
}

// Where nothing can be stored, the reason takes the form's place.
export function WritingLimit({ patient, isBegun, children }: Input) {
  const [link, setLink] = useState<PatientLinkOutput>();
  useEffect(() => {
    // A hospital that does not answer may still take the record later, and otherwise refuses it in the same words.
    call("linked", { known: patient }).then(
      ({ report }) => setLink(report),
      () => undefined,
    );
  }, [patient]);
  const newest = useReport("emergency-cases", { offline: true, brief: true }).report?.cases.find((one) => one.patient === patient);
  const end = newest?.state === "open" ? undefined : newest?.state;
  const isRefused = !!link && !link.stored_at && (!link.linked || !!end);
  return (
    <>
      {isRefused && (
        <Notice tone="warning" title={say("cannot_store")}>
          {end
            ? `${sayDoctor(`case_${end}`)} ${say("record_elsewhere")}`
            : tell("cannot_store_why", { hospital: hospitalName(link.hospital) })}
        </Notice>
      )}
      {(!isRefused || isBegun) && children}
      {link?.stored_at && link.stored_at !== link.hospital && (
        <p class="hint">{tell("stored_elsewhere", { hospital: hospitalName(link.stored_at) })}</p>
      )}
    </>
  );
}
