// One value of a test, with its flag and remarks.
import type { ResultValue } from "../api_types.ts";
import { Labels } from "./line.tsx";

export const toneOf = ({ flag }: ResultValue) => (flag.startsWith("critical") ? "danger" : flag ? "warning" : "");

export function Value({ of: value }: { of: ResultValue }) {
  return (
    <>
      <bdi class="headline">{value.value}</bdi>
      <Labels of={{ ...value, tone: toneOf(value) }} />
      {value.remarks.map((remark) => (
        <span class="hint" dir="auto">
          {remark}
        </span>
      ))}
    </>
  );
}
