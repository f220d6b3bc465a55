// Says that a record was corrected or withdrawn, whatever kind of file it is.
import { Notice } from "../parts/index.ts";
import { say } from "../words/records.ts";
import type { RecordStatus } from "./chart.ts";

export interface StatusInput {
  status: RecordStatus;
  statusText?: string; // the program's own sentence
  correctionAddress?: string; // the page of the record that replaces this one
}

export function StatusNotice({ status, statusText, correctionAddress }: StatusInput) {
  if (status === "current") return null;
  return (
    <div class={`record-status ${status}`}>
      <Notice tone={status === "unknown" ? "warning" : "bad"} title={say(`notice_${status}`)}>
        {statusText && <p dir="auto">{statusText}</p>}
        {status === "corrected" && correctionAddress && (
          <a class="button" href={correctionAddress}>
            {say("see_correction")}
          </a>
        )}
      </Notice>
    </div>
  );
}

// Follows a record's title in a list.
export function StatusLabel({ status }: { status: RecordStatus }) {
  if (status !== "corrected" && status !== "withdrawn") return null;
  return (
    <>
      {" "}
      <span class="label danger">{say(status)}</span>
    </>
  );
}
