// Records as links that say what each contains.
import { useState } from "preact/hooks";
import { formatDay } from "../format.ts";
import { localDay } from "../local_time.ts";
import { hospitalName } from "../names.ts";
import { Button, Loading, Troubles } from "../parts/index.ts";
import { OriginMark } from "../records/origin.tsx";
import { say as sayCommon } from "../words/common.ts";
import { say as sayLater } from "../words/later_records.ts";
import { say } from "../words/patient.ts";
import { Menu, MenuLink } from "./menu.tsx";
import { described, type HeldRecord, isCurrent, isHidden, isOrderNotice, nameOfRecord, recordAddress, useReport } from "./operations.ts";

const isWithdrawnUpload = (record: HeldRecord) => record.origin === "patient" && record.state === "erased";

export function RecordList({ of: records }: { of: readonly HeldRecord[] }) {
  const released = useReport("status", { offline: true }).report?.unseen_releases ?? [];
  const link = (record: HeldRecord) => <RecordLink key={record.htxm} of={record} wasHeld={released.includes(nameOfRecord(record))} />;
  return <Menu>{records.map((record) => !isWithdrawnUpload(record) && link(record))}</Menu>;
}

function RecordLink({ of: record, wasHeld }: { of: HeldRecord; wasHeld: boolean }) {
  const ending = record.state === "erased" ? "erased" : record.status === "withdrawn" ? "withdrawn" : "replaced";
  return (
    <MenuLink
      href={recordAddress(nameOfRecord(record))}
      title={isOrderNotice(record) ? say("order_notice") : record.heading}
      tone={isCurrent(record) ? "" : "ended"}
      hint={`${formatDay(localDay(record))} · ${hospitalName(record.hospital)}`}
    >
      {!isCurrent(record) && <span class="tag grey">{say(ending)}</span>}
      {isCurrent(record) && record.status === "unknown" && <span class="tag warning">{say("lost_by_hospital")}</span>}
      {wasHeld && <span class="tag">{sayLater("was_held")}</span>}
      {isHidden(record) && <span class="tag grey">{say("excluded")}</span>}
      <OriginMark origin={record.origin} />
      {(record.excerpts.length > 0 ? record.excerpts : [record.contents]).map((text) => (
        <span key={text} class="contents" dir="auto">
          {text}
        </span>
      ))}
    </MenuLink>
  );
}

// Lists the records of a grant or an access, the newest first.
export function NamedRecords({ names }: { names: readonly string[] }) {
  const [newest, setNewest] = useState(20);
  const only = [...new Set(names)];
  const { report, error } = useReport("records", { ...described, only, newest });
  if (!report) return error ? <Troubles of={{ error }} /> : <Loading />;
  // After new keys, every record that the wallet lacks has the number 0.0.
  const unnumbered = (all: readonly string[]) => all.filter((one) => one.endsWith(":0.0")).length;
  const n = only.length - unnumbered(only) + unnumbered(names) - report.records.length;
  const isCut = report.records.length === newest;
  return (
    <>
      <RecordList of={report.records} />
      {n > 0 && isCut && <Button onPress={() => setNewest(newest * 5)}>{sayCommon("show_more", { n })}</Button>}
      {n > 0 && !isCut && <p>{say("records_gone", { n })}</p>}
    </>
  );
}
