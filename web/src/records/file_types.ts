// The media types of the files that a page shows in place.
import { isPicture } from "./documents.ts";

const pdf = "application/pdf";

const types: readonly (readonly [ending: string, type: string])[] = [
  ["json", "application/fhir+json"],
  ["pdf", pdf],
  ["png", "image/png"],
  ["jpg", "image/jpeg"],
  ["jpeg", "image/jpeg"],
  ["gif", "image/gif"],
  ["webp", "image/webp"],
  ["txt", "text/plain"],
  ["csv", "text/csv"],
  ["md", "text/markdown"],
];

export const bareType = (type: string): string => type.replace(/;.*/s, "").trim().toLowerCase();

// Says whether a browser draws a file of this bare type by itself.
export const isDrawn = (type: string): boolean => type === pdf || isPicture(type);

export function typeByEnding(name: string): string {
  const ending = /\.([^./]+)$/.exec(name)?.[1]?.toLowerCase();
  return types.find(([one]) => one === ending)?.[1] ?? "";
}
