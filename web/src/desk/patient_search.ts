// Has the node find patients by what a clerk types: parts of a name and of the birth date, or the beginning of an id.
import { useEffect, useState } from "preact/hooks";
import { useReport } from "./operations.ts";
import { pageRows } from "./paging.tsx";

const months = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");
const monthName = `(${months.join("|")})(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?\\.?`;

function isoDate(year: string, month?: string, day?: string): string {
  const parts = [year, month && (months.indexOf(month) + 1 || month), day].filter(Boolean);
  return ` ${parts.map((one) => String(one).padStart(2, "0")).join("-")} `;
}

// With the smaller number first, the node finds both 2 March and 3 February.
function eitherOrder(one: string, other: string, year: string): string {
  const sorted = [one, other].map((part) => part.padStart(2, "0")).sort();
  return ` ${sorted.join("-")}-${year} `;
}

// The node knows dates as 1980-03-02. A month needs a day beside it, since Jan and May are also names.
export function searchFor(text: string): { name?: string; patient?: string } {
  const typed = text.trim().toLowerCase();
  if (!typed) return {};
  if (/^(patient:|(?!(19|20)\d\d$)(?=.*\d)[0-9a-f]+(#\d+)?$)/.test(typed)) return { patient: typed };
  const name = typed
    .replace(/\b(\d\d?)[-/.](\d\d?)[-/.](\d{4})\b/, (_, one, other, year) => eitherOrder(one, other, year))
    .replace(/\b(\d{4})[-/.](\d\d?)[-/.](\d\d|[1-9])\b/, (_, year, month, day) => isoDate(year, month, day))
    .replace(/(\d{4})年(?:(\d\d?)月)?(?:(\d\d?)日?)?/, (_, year, month, day) => isoDate(year, month, day))
    .replace(new RegExp(`\\b(\\d\\d?) +${monthName},? +(\\d{4})`), (_, day, month, year) => isoDate(year, month, day))
    .replace(new RegExp(`\\b${monthName} +(\\d\\d?),? +(\\d{4})`), (_, month, day, year) => isoDate(year, month, day));
  return { name: name.trim().replace(/\s+/g, " ") };
}

// Returns the text once the typing has paused.
export function useSettled(text: string): string {
  const [settled, settle] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => settle(text), 200);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}

// Returns the first page of those who may be meant. An empty text means nobody.
export function useMeant(text: string) {
  const { report, ...rest } = useReport("patients", text.trim() ? { ...searchFor(text), most: pageRows } : undefined);
  return { ...rest, found: text.trim() ? report?.patients : [], hasMore: !!report?.next };
}
