// What people call hospitals and doctors. Each function takes an identity, whole ("hospital:h1#1") or plain ("h1"), and
// answers at once from what the program has verified and kept. Pages are drawn anew when that changes.
import { client, inBrowser, me, type Party } from "./api.ts";
import type { BilingualText, DirectoryDoctor, DirectoryHospital, DirectoryOutput, PatientOperations } from "./api_types.ts";
import { onNews } from "./live.ts";
import { onPersonChange } from "./person_change.ts";
import { say } from "./words/common.ts";
import { language } from "./words/language.ts";

export const plainId = (identity: string) => identity.replace(/^[^:]*:/, "").replace(/#\d+$/, "");

const noNames: DirectoryOutput = { identity: "", version: "", hospitals: [], doctors: [] };
export let directory = noNames;
let hospitals = new Map<string, DirectoryHospital>();
let doctors = new Map<string, DirectoryDoctor>();
let nameCounts = new Map<string, number>(); // of doctors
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
  nameCounts = new Map();
  for (const name of next.doctors.flatMap((one) => [...new Set([one.name.en, one.name.zh])]))
    nameCounts.set(name, (nameCounts.get(name) ?? 0) + 1);
  redraw();
}

onPersonChange(() => setDirectory(noNames));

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
export const professionOf = (identity: string) => listedDoctor(identity)?.profession ?? "doctor";
// Decides only which buttons the user sees. The hospital enforces it.
export const mayPrescribe = () => professionOf(directory.identity) === "doctor";

const inLanguage = (text?: BilingualText) => (text ? text[language()] || text.en || text.zh : "");

// Returns "St Mary" of "st-mary".
const asWords = (id: string) => id.replace(/[.-]+/g, " ").replace(/\b[a-z]/g, (letter) => letter.toUpperCase());

const squeezed = (name: string) =>
  name
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, "");

// Two hospitals that publish one name are told apart by their accounts.
export function hospitalName(identity: string): string {
  const name = inLanguage(listedHospital(identity)?.name);
  const account = asWords(plainId(identity));
  if (!name) return identity && say("unnamed_hospital", { name: account });
  const isShared = directory.hospitals.some(
    (one) => plainId(one.hospital) !== plainId(identity) && squeezed(inLanguage(one.name)) === squeezed(name),
  );
  return isShared ? say("with_account", { name, account }) : name;
}

function accountOf(doctor: string): string {
  const id = plainId(doctor).replace(/\.([^.]+)$/, (ending, hospital: string) => (listedHospital(hospital) ? "" : ending));
  return asWords(id.replace(/^dr[.-]/, ""));
}

export function doctorName(identity: string): string {
  const published = inLanguage(listedDoctor(identity)?.name);
  const profession = professionOf(identity);
  if (profession !== "doctor")
    return say(profession === "nurse" ? "named_nurse" : "named_pharmacist", { name: published || accountOf(identity) });
  if (published || !identity) return published;
  if (/^(doctor:)?desk(#1)?$/.test(identity)) return say("notice_author"); // of a hospital's own notices
  return say("unnamed_doctor", { name: accountOf(identity) });
}

// A doctor who has published no name signs a record with their account, such as "dr-lee". Any other text stays as it is.
export const withDoctorName = (text: string) => (listedDoctor(text) ? doctorName(text) : text);

// Names a doctor in a log. A published name can be changed afterwards, and an account cannot: it is added if they differ.
export function loggedName(identity: string): string {
  const [name, account] = [doctorName(identity), accountOf(identity)];
  const published = squeezed(listedDoctor(identity)?.name.en || name);
  const bare = inLanguage(listedDoctor(identity)?.name) || name;
  const isShared = nameCounts.has(bare) && nameCounts.get(bare) !== 1;
  return isShared || account.split(" ").some((word) => !published.includes(squeezed(word))) ? say("with_account", { name, account }) : name;
}

// For a list that has both hospitals and doctors.
export const memberName = (identity: string) => (listedHospital(identity) ? hospitalName(identity) : doctorName(identity));

// These are empty where nothing is published.
export const doctorSpeciality = (identity: string) => inLanguage(listedDoctor(identity)?.speciality);
export const hospitalAddress = (identity: string) => inLanguage(listedHospital(identity)?.address);
export const hospitalTelephone = (identity: string) => listedHospital(identity)?.telephone ?? "";
