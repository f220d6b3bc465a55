// Says on every page that this device does not have all records yet.
import { Notice, Progress } from "../parts/index.ts";
import { say } from "../words/patient.ts";
import { useReport } from "./operations.ts";

export function LoadingNotice() {
  const { report: status } = useReport("status", { offline: true });
  if (status?.last_sync === null && status.records === 0 && status.hospitals.length > 0) return <Progress text={say("loading_first")} />;
  if (!status?.records_waiting) return null;
  const all = status.records + status.records_waiting;
  return (
    <div class="app-news">
      <Progress text={say("loading_records", { n: status.records, all })} part={status.records / all} />
      {status.urgent_waiting && <Notice tone="warning">{say("loading_urgent")}</Notice>}
    </div>
  );
}
