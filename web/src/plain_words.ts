// Rewords a message of the program for a page. The program writes for a terminal, too, so its messages have identities,
// paths and commands in them.
import { inBrowser } from "./api.ts";
import { doctorName, hospitalName, listedDoctor, listedHospital, memberName } from "./names.ts";
import { say } from "./words/common.ts";

const clauses = /.*?(?:[.:;]\s+|[。：；\n]\s*|$)/gs;
const forTerminal = /\bcaduceus [a-z]|\B--[a-z]|^(?!\d+:)\S+:\d{2,5}(?::\s|：)/;
const repeatedSubject = /^([^:：]+)[:：] ?(?=\1)/;
// A path, or a word that may be an identity, a record's number or a hash.
const terms =
  /(^|[\s(（：“"])(?:\.{0,2}\/[\w.@+-]*\w){2,}|(?:(hospital|doctor|patient|pn-med):)?(\w(?:[\w.-]*\w)?(?:#\d+)?)(?::(\d+\.\d+))?/g;

// "Chain" and 链 are medical words, too, so only the program's own uses of them are replaced.
const forPatients: [RegExp, string][] = [
  [/ ?[(（](?=[a-z]+_)[a-z_]*(?:wallet|chain|keyslot|sealed|passphrase)[a-z_]*[)）]/g, ""],
  [/\bwallet(?=s?\b)/g, "app"],
  [/\ba app\b/g, "an app"],
  [/\bon (?:the )?(?:hospitals' )?chain\b/g, "in the hospitals' register"],
  [/\b([Tt]he) (?:hospitals' )?chain\b/g, "$1 hospitals' register"],
  [/\bkeyslot\b/g, "emergency key"],
  [/\bsealed\b/g, "encrypted"],
  [/\bpassphrase\b/g, "password"],
  [/钱包/g, "应用"],
  [/口令/g, "密码"],
  [/上链/g, "登记"],
  [/(?:区块|联盟|医院|医院的|共同的|共用的?)链|链(?=上|确认|尚未)/g, "医院登记簿"],
];

let isPatientsApp = false;
export function speakToPatient(): void {
  isPatientsApp = true;
}
export const isForPatient = () => isPatientsApp || !!inBrowser;

function inPlainWords(term: string, before: string | undefined, role: string | undefined, id: string, place?: string): string {
  if (before !== undefined) return `${before}“${term.split("/").pop()}”`;
  if (role === "hospital") return hospitalName(id);
  if (role) return role === "doctor" ? doctorName(id) : say("the_patient");
  if (place && /^[a-z]/.test(id)) return say("numbered_at", { place, hospital: hospitalName(id) });
  if (id === "SUP" || id === "MED") return say(id === "SUP" ? "shared_log" : "record_register");
  if (/^(?=.*[a-f])[0-9a-f]{8,}$/.test(id)) return "…";
  // An identity of letters alone, such as "central", reads well as it is, and may be an ordinary word here.
  return /[^a-z]/.test(id) && (listedHospital(id) || listedDoctor(id)) ? memberName(id) : term;
}

// Returns the message with names for identities, and without its clauses about commands and network addresses.
export function plainWords(message: string): string {
  const all = message.match(clauses) ?? [];
  const kept = all.filter((clause) => !forTerminal.test(clause));
  const text = kept.length === all.length ? message : kept.join("").replace(/[\s:;：；]+$/, "");
  const plain = text.replace(terms, inPlainWords).replace(repeatedSubject, "");
  return isForPatient() ? forPatients.reduce((words, [term, usual]) => words.replace(term, usual), plain) : plain;
}
