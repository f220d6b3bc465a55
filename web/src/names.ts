// What people call hospitals and doctors. Each function takes an identity, whole ("hospital:h1#1") or plain ("h1"), and
// answers at once from what the program has verified and kept. Pages are drawn anew when that changes.
import { client, inBrowser, me, type Party } from "./api.ts";
import type { BilingualText, DirectoryDoctor, DirectoryHospital, DirectoryOutput, PatientOperations } from "./api_types.ts";
import { onNews } from "./live.ts";
import { say } from "./words/common.ts";
import { language } from "./words/language.ts";

export const plainId = (identity: string) => identity.replace(/^[^:]*:/, "").replace(/#\d+$/, "");

export let directory: DirectoryOutput = { identity: "", version: "", hospitals: [], doctors: [] };
let hospitals = new Map<string, DirectoryHospital>();
let doctors = new Map<string, DirectoryDoctor>();
let redraw = () => {};

export function onNames(listener: () => void): void {
  redraw = listener;
}

// A plain identity means the first keys that are listed under it.
function indexed<Entry>(entries: Entry[], identityOf: (entry: Entry) => string): Map<string, Entry> {
  const formsOf = (identity: string) => [identity, identity.replace(/^[^:]*:/, ""), plainId(identity)];
  return new Map(entries.flatMap((entry) => formsOf(identityOf(entry)).map((form) => [form, entry] as const)).reverse());
}

export function setDirectory(next: DirectoryOutput): void {
  directory = next;
  hospitals = indexed(next.hospitals, (one) => one.hospital);
  doctors = indexed(next.doctors, (one) => one.doctor);
  redraw();
}

// Asks for the names now and whenever there is news. Returns what ends that.
export function watchNames(): () => void {
  let party: Party | undefined = inBrowser && "patient";
  const load = async () => {
    party ??= (await me()).party;
    // A wallet and an agent fetch names in their own rounds; the admin console asks its node.
    for (const offline of party === "hospital" ? [true, false] : [true]) {
      const known = directory.version;
      const { report } = await client<Pick<PatientOperations, "directory">>(party)("directory", { offline, known });
      if (report.version !== known) setDirectory(report);
    }
  };
  const look = () => void load().catch(() => {}); // the names stay as they are until the next news
  look();
  return onNews(look);
}

export const listedHospital = (identity: string) => hospitals.get(identity);
export const listedDoctor = (identity: string) => doctors.get(identity);

const inLanguage = (text?: BilingualText) => (text ? text[language()] || text.en || text.zh : "");

// Returns "St Mary" of "st-mary".
const asWords = (id: string) => id.replace(/[.-]+/g, " ").replace(/\b[a-z]/g, (letter) => letter.toUpperCase());

export function hospitalName(identity: string): string {
  return inLanguage(listedHospital(identity)?.name) || (identity && say("unnamed_hospital", { name: asWords(plainId(identity)) }));
}

export function doctorName(identity: string): string {
  const published = inLanguage(listedDoctor(identity)?.name);
  if (published || !identity) return published;
  const id = plainId(identity).replace(/\.([^.]+)$/, (ending, hospital: string) => (listedHospital(hospital) ? "" : ending));
  return say("unnamed_doctor", { name: asWords(id.replace(/^dr[.-]/, "")) });
}

// For a list that has both hospitals and doctors.
export const memberName = (identity: string) => (listedHospital(identity) ? hospitalName(identity) : doctorName(identity));

// These are empty where nothing is published.
export const doctorSpeciality = (identity: string) => inLanguage(listedDoctor(identity)?.speciality);
export const hospitalAddress = (identity: string) => inLanguage(listedHospital(identity)?.address);
export const hospitalTelephone = (identity: string) => listedHospital(identity)?.telephone ?? "";
