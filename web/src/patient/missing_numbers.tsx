// Says which hospitals cannot send results and letters, because they have no medical record number for the patient.
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Notice } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say, tell } from "../words/hospitals.ts";
import { useReport } from "./operations.ts";

// `hasLink` is false on the page that takes the code.
export function MissingNumbers({ hasLink = true }: { hasLink?: boolean }) {
  const names = useReport("status", { offline: true }).report?.without_number.map((one) => hospitalName(one));
  if (!names?.length) return null;
  return (
    <Notice tone="warning" title={tell("no_number", { hospital: formatList(names) })}>
      <p>{say("no_number_why", { n: names.length })}</p>
      {hasLink && (
        <a class="button" href={addressOf("account", "hospitals")}>
          {say("scan_desk_code")}
        </a>
      )}
    </Notice>
  );
}
