// Says that the records on this device are those of an earlier sync, as after an unlock or without a connection.
import { useEffect, useRef, useState } from "preact/hooks";
import { formatTime } from "../format.ts";
import { hear } from "../live.ts";
import { OutageNotice, Progress } from "../parts/index.ts";
import { useOutageBox } from "../parts/outage.ts";
import { usePath } from "../route.ts";
import { say } from "../words/patient.ts";
import { useReport } from "./operations.ts";

// The QR code of these pages has to stay on the first screen. The card's allergies have a warning of their own.
const withCode = new Set(["emergency", "sharing/card"]);

const usualUpdate = 15_000; // ms; until then the app is only loading, and nothing is wrong

export function OutdatedNotice() {
  const { report: status, again } = useReport("status", { offline: true });
  const path = usePath().join("/");
  const isOutdated = status?.is_outdated;
  const mayUpdate = !status?.representative?.ended;
  // Neither the passing of time nor a sync that brings nothing is news.
  useEffect(() => {
    const timer = setInterval(() => !document.hidden && again(), isOutdated && mayUpdate ? 5000 : 60_000);
    return () => clearInterval(timer);
  }, [isOutdated, mayUpdate, again]);
  // The summary has the same warning among its gaps.
  const before = useRef(isOutdated);
  useEffect(() => {
    if (before.current !== undefined && isOutdated !== undefined) hear({ news: 0 });
    before.current = isOutdated;
  }, [isOutdated]);
  const [isOverdue, setOverdue] = useState(false);
  useEffect(() => {
    setOverdue(false);
    const timer = setTimeout(() => setOverdue(!!isOutdated), usualUpdate);
    return () => clearTimeout(timer);
  }, [isOutdated]);
  const isUpdating = !!isOutdated && mayUpdate && !isOverdue;
  useOutageBox(isUpdating && "updating");
  if (!isOutdated || status.last_sync === null || withCode.has(path)) return null;
  if (isUpdating) return <Progress text={say("updating")} />;
  return (
    <div class="app-news">
      <OutageNotice effect="records" title={say("current_as_of", { time: formatTime(status.last_sync) })}>
        {mayUpdate && say("outdated_why")}
      </OutageNotice>
    </div>
  );
}
