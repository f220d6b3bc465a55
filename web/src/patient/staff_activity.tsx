// The entries about the patient in each hospital's staff log.
import { useState } from "preact/hooks";
import type { StaffActivityRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Button, Details, Loading, Tick, Troubles } from "../parts/index.ts";
import { say as sayCommon } from "../words/common.ts";
import { staffWord } from "../words/staff_actions.ts";
import { say, tell } from "../words/staff_activity.ts";
import { useReport } from "./operations.ts";

export function StaffActivity() {
  const hospitals = useReport("status", { offline: true }).report?.hospitals ?? [];
  const [hasViews, setViews] = useState(false);
  return (
    <div>
      {hospitals.map((hospital) => (
        <Details key={hospital} summary={<span>{tell("staff_at", { hospital: hospitalName(hospital) })}</span>}>
          <Tick label={say("show_views")} isTicked={hasViews} onTick={setViews} />
          <Entries key={String(hasViews)} hospital={hospital} changes={!hasViews} />
        </Details>
      ))}
    </div>
  );
}

// Draws one page, and the next below it on request.
function Entries(input: { hospital: string; changes: boolean; cursor?: string }) {
  const { report, error } = useReport("staff-activity", input);
  const [hasOlder, setOlder] = useState(false);
  if (!report) return error ? <Troubles of={{ error }} /> : <Loading />;
  const entries = report.entries.filter((one) => one.kind !== "order");
  const older = hasOlder ? (
    <Entries {...input} cursor={report.next} />
  ) : (
    <Button onPress={() => setOlder(true)}>{sayCommon("show_older")}</Button>
  );
  return (
    <>
      <Troubles of={{ error }} />
      {entries.length > 0 && (
        <ol class="history">
          {entries.map((one) => (
            <li>{describeActivity(one)}</li>
          ))}
        </ol>
      )}
      {entries.length === 0 && !report.next && !input.cursor && <p>{say("no_activity")}</p>}
      {report.next && older}
    </>
  );
}

const actionOfOrder: Record<string, string> = {
  readmission: "invite-again",
  invitation: "invite",
  identity: "name-patient",
  bind_number: "bind-number",
  unbind_number: "unbind-number",
  representative: "represent",
  death: "record-death",
  removal: "remove-patient",
  erasure: "erase",
};

export function describeActivity({ action, kind, outcome, who, role, time, sentence }: StaffActivityRow) {
  const ordered = staffWord("action", actionOfOrder[sentence] ?? "");
  return (
    <>
      {[staffWord("action", action) || staffWord("kind", kind), ordered, staffWord("outcome", outcome)].filter(Boolean).join(" · ")}
      <span class="hint">
        <bdi>{who}</bdi>
        {who && " · "}
        {staffWord("role", role)} · {formatTime(time)}
      </span>
    </>
  );
}
