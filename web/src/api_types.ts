// Made by `caduceus api types`: what the operations take and return (POST /api/v1/PARTY/OPERATION).

export type PatientInputs = {
  /** what the wallet has, what waits for you, and how old its backup is */
  "status": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** list the hospitals and their doctors by name */
  "directory": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** the version of an earlier answer: list nothing if it is still current */
    "known"?: string;
  };
  /** you and the hospital agree on keys; later: it learns where your mail is kept, and writes to you of your records again */
  "visit": {
    /** its name */
    "hospital": string;
  };
  /** read your mail, and send what waits */
  "sync": {};
  /** your records: date, hospital, title, and whether they are on the chain */
  "records": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** fail if MED cannot be asked where each of them stands */
    "verify"?: boolean;
    /** at most so many, the newest first */
    "newest"?: number;
  };
  /** your records, as files */
  "read": {
    /** h2:1.2, or 1.2 if only one hospital has such a one */
    "record"?: string;
    /** all your records */
    "all"?: boolean;
    /** a new file; with --all, a folder */
    "out": string;
  };
  /** a file by which anybody can check that a record is unchanged */
  "receipt": {
    /** h2:1.2, or 1.2 if only one hospital has such a one */
    "record": string;
    /** a new file, for whoever is to check the record */
    "out": string;
  };
  /** sum up your records: alerts, allergies, medicines, problems, results */
  "summary": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** also write it to a new file for other hospitals, in any country: IPS, as FHIR R4 */
    "ips"?: string;
    /** leave out what you have excluded from emergency access */
    "emergency"?: boolean;
  };
  /** show one FHIR record in words, with its status */
  "show": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** which record: h2:1.2 */
    "record": string;
  };
  /** what doctors ask for, and wait for your word */
  "requests": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** see which records fit a request, and what each contains */
  "proposal": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** which request: its number in caduceus patient requests, or its id */
    "question"?: string;
  };
  /** say no to a request */
  "deny": {
    /** which request: its number in caduceus patient requests, or its id */
    "question"?: string;
    /** what the doctor is to read */
    "words"?: string;
  };
  /** let a doctor read some records, for a while */
  "grant": {
    /** the request that you answer: its number in caduceus patient requests, or its id */
    "question"?: string;
    /** without a request: the doctor's name, or their public file */
    "doctor"?: string;
    /** the same: what the doctor gave you, their public file or licence */
    "card"?: string;
    /** without a request: where the records lie */
    "hospital"?: string;
    /** without a request: what for */
    "purpose"?: string;
    /** which of your records, h1:1.1,h2:1.2; without it, those of caduceus patient proposal */
    "records"?: string;
    /** share these records as well */
    "add"?: string;
    /** do not share these records */
    "without"?: string;
    /** share records even without the later ones that stop or correct them */
    "without-updates"?: boolean;
    /** for how long; without it, as long as the doctor asked for */
    "hours"?: number;
    /** the same */
    "seconds"?: number;
    /** how often; without it, as often as the doctor asked for, or once */
    "uses"?: number;
    /** also to a doctor whose hospital has dismissed them */
    "yes"?: boolean;
  };
  /** what you granted, how often it was used, and what has ended */
  "grants": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** take a grant back; the hospital has it on disk when this ends */
  "revoke": {
    /** which one: its number in caduceus patient grants, or its id */
    "grant"?: string;
  };
  /** who read what, when and why: hospitals' logs, held against SUP */
  "accesses": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** at most so many, the newest first */
    "newest"?: number;
  };
  /** say on SUP that an emergency request was wrong */
  "dispute": {
    /** the emergency request: what caduceus patient accesses shows behind it */
    "htxu"?: string;
    /** what you have against it; the hospital that backed it gets them */
    "words": string;
  };
  /** lock your index by a scan, and give the keyslot to hospitals */
  "biometrics-enrol": {
    /** which finger it is: right-index, left-thumb, … */
    "finger"?: string;
    /** pictures of one finger's touches, or a folder of them; or scan files, in the order of enrolment */
    "scan": string[];
    /** a hospital that is to hold the keyslot; several */
    "holder"?: string[];
    /** drop all cards, fingers and scans that you set up before */
    "replace"?: boolean;
  };
  /** put your records into your index on MED */
  "publish": {
    /** how many seconds to wait for MED */
    "patience"?: number;
  };
  /** make or show the card whose code opens your records in an emergency */
  "emergency-card": {
    /** make a new card, which cancels the old one */
    "new"?: boolean;
    /** only show the card, if there is one */
    "offline"?: boolean;
    /** write the code to this file instead of showing it */
    "out"?: string;
    /** drop all cards, fingers and scans that you set up before */
    "replace"?: boolean;
    /** how many seconds to wait for MED */
    "patience"?: number;
  };
  /** enrol a finger that the front desk has scanned */
  "emergency-finger": {
    /** a file with the front desk's code */
    "code": string;
    /** drop all cards, fingers and scans that you set up before */
    "replace"?: boolean;
    /** how many seconds to wait for MED */
    "patience"?: number;
  };
  /** stop your card or a finger from opening your records */
  "emergency-remove": {
    /** card, scan, or a finger such as right-index */
    "lock": string;
    /** how many seconds to wait for MED */
    "patience"?: number;
  };
  /** let doctors find you without your card; your finger then confirms it */
  "emergency-lookup": {
    /** the number of an identity card, passport or insurance card */
    "id-number"?: string;
    /** the full name, as an identity document has it */
    "name"?: string;
    /** the birth date that goes with the name: 1948-01-31 */
    "born"?: string;
    /** let nobody find you any more */
    "off"?: boolean;
  };
  /** keep a record or a hospital out of emergency access */
  "exclude": {
    /** a record, with all its versions: h2:1.2 */
    "record"?: string;
    /** a hospital, with all that it has and will have */
    "hospital"?: string;
    /** you have read the warning */
    "yes"?: boolean;
  };
  /** let emergency access have an excluded record or hospital again */
  "include": {
    /** a record, with all its versions: h2:1.2 */
    "record"?: string;
    /** a hospital, with all that it has and will have */
    "hospital"?: string;
  };
  /** list what you have excluded from emergency access */
  "exclusions": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** also say what excluding this record would do: h2:1.2 */
    "record"?: string;
    /** the same for this hospital */
    "hospital"?: string;
  };
  /** the whole wallet in one file, under its passphrase */
  "backup": {
    /** a new file, outside the wallet's folder: best on another disk */
    "out": string;
  };
  /** the code that brings your wallet back on another phone or computer, and where it is kept for that */
  "recovery": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** another code, if somebody may have seen yours: the old one opens nothing any more */
    "new"?: boolean;
  };
};

export type PatientOperations = {
  "status": { input: PatientInputs["status"]; report: PatientStatusOutput; writes: false };
  "directory": { input: PatientInputs["directory"]; report: DirectoryOutput; writes: false };
  "visit": { input: PatientInputs["visit"]; report: PatientVisitOutput; writes: true };
  "sync": { input: PatientInputs["sync"]; report: PatientSyncOutput; writes: true };
  "records": { input: PatientInputs["records"]; report: PatientRecordsOutput; writes: false };
  "read": { input: PatientInputs["read"]; report: PatientReadOutput; writes: false };
  "receipt": { input: PatientInputs["receipt"]; report: PatientReceiptOutput; writes: false };
  "summary": { input: PatientInputs["summary"]; report: OwnChart; writes: false };
  "show": { input: PatientInputs["show"]; report: ViewedRecord; writes: false };
  "requests": { input: PatientInputs["requests"]; report: PatientRequests; writes: false };
  "proposal": { input: PatientInputs["proposal"]; report: RecordProposal; writes: false };
  "deny": { input: PatientInputs["deny"]; report: DeniedRequest; writes: true };
  "grant": { input: PatientInputs["grant"]; report: GivenConsent; writes: true };
  "grants": { input: PatientInputs["grants"]; report: PatientGrants; writes: false };
  "revoke": { input: PatientInputs["revoke"]; report: RevokedConsent; writes: true };
  "accesses": { input: PatientInputs["accesses"]; report: PatientAccessesOutput; writes: false };
  "dispute": { input: PatientInputs["dispute"]; report: PatientDisputeOutput; writes: true };
  "biometrics-enrol": { input: PatientInputs["biometrics-enrol"]; report: BiometricsOutput; writes: true };
  "publish": { input: PatientInputs["publish"]; report: PublishIndexOutput; writes: true };
  "emergency-card": { input: PatientInputs["emergency-card"]; report: EmergencyCardOutput; writes: true };
  "emergency-finger": { input: PatientInputs["emergency-finger"]; report: EmergencySetupOutput; writes: true };
  "emergency-remove": { input: PatientInputs["emergency-remove"]; report: EmergencySetupOutput; writes: true };
  "emergency-lookup": { input: PatientInputs["emergency-lookup"]; report: EmergencyChoicesOutput; writes: true };
  "exclude": { input: PatientInputs["exclude"]; report: ExclusionsOutput; writes: true };
  "include": { input: PatientInputs["include"]; report: ExclusionsOutput; writes: true };
  "exclusions": { input: PatientInputs["exclusions"]; report: ExclusionListOutput; writes: false };
  "backup": { input: PatientInputs["backup"]; report: WalletBackupOutput; writes: true };
  "recovery": { input: PatientInputs["recovery"]; report: RecoveryCodeOutput; writes: true };
};

export type DoctorInputs = {
  /** read the mail, and send what waits: letters, and records that were signed */
  "sync": {};
  /** the licence, what waits, and what to do now */
  "status": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** say what write would make of files, and whose they seem to be; nothing is written */
  "check": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** whose card it is; without it, the name that came with the first records written for it */
    "patient-name"?: string;
    /** write them although the names in the records speak against this card */
    "yes"?: boolean;
    /** what is to be written: texts, images, documents, FHIR; they are imported first */
    "files"?: string[];
    /** what it is, for a text, an image or another file that is no FHIR */
    "title"?: string;
    /** when it was, before the title: 2023, 2023-05 or 2023-05-17 */
    "date"?: string;
    /** what an emergency finds it by, such as an allergy; give it once for each keyword */
    "keyword"?: string[];
    /** instead of files, a folder that caduceus emr import made */
    "emr"?: string;
    /** of its records these, by their places in index.json, from 0: 0,3,4 */
    "only"?: number[];
  };
  /** write records for a patient who has been at your hospital */
  "write": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** whose card it is; without it, the name that came with the first records written for it */
    "patient-name"?: string;
    /** write them although the names in the records speak against this card */
    "yes"?: boolean;
    /** what is to be written: texts, images, documents, FHIR; they are imported first */
    "files"?: string[];
    /** what it is, for a text, an image or another file that is no FHIR */
    "title"?: string;
    /** when it was, before the title: 2023, 2023-05 or 2023-05-17 */
    "date"?: string;
    /** what an emergency finds it by, such as an allergy; give it once for each keyword */
    "keyword"?: string[];
    /** instead of files, a folder that caduceus emr import made */
    "emr"?: string;
    /** of its records these, by their places in index.json, from 0: 0,3,4 */
    "only"?: number[];
    /** write also what you have written for this patient before */
    "again"?: boolean;
  };
  /** what you have written for a patient */
  "written": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** write a record that takes the place of one of yours */
  "correct": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** whose card it is; without it, the name that came with the first records written for it */
    "patient-name"?: string;
    /** write them although the names in the records speak against this card */
    "yes"?: boolean;
    /** the record that is wrong: 1.2, as doctor written lists it */
    "record": string;
    /** what is to be written: texts, images, documents, FHIR; they are imported first */
    "files"?: string[];
    /** what it is, for a text, an image or another file that is no FHIR */
    "title"?: string;
    /** when it was, before the title: 2023, 2023-05 or 2023-05-17 */
    "date"?: string;
    /** what an emergency finds it by, such as an allergy; give it once for each keyword */
    "keyword"?: string[];
    /** instead of files, a folder that caduceus emr import made */
    "emr"?: string;
    /** of its records these, by their places in index.json, from 0: 0,3,4 */
    "only"?: number[];
  };
  /** say that one of your records does not hold, when nothing takes its place */
  "withdraw": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** whose card it is; without it, the name that came with the first records written for it */
    "patient-name"?: string;
    /** write them although the names in the records speak against this card */
    "yes"?: boolean;
    /** the record that is wrong: 1.2, as doctor written lists it */
    "record": string;
    /** why it does not hold, for the patient and their doctors */
    "reason": string;
  };
  /** ask a patient to let you read records */
  "ask": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** ask for one hospital's records only: h2; without it, for all of the patient's hospitals */
    "hospital"?: string;
    /** what you need; the default is what the summary needs, or all records of a period */
    "topics"?: ("summary" | "all" | "allergies" | "alerts" | "medicines" | "problems" | "results" | "vitals" | "procedures" | "immunizations" | "documents" | "other")[];
    /** the period's first year, month or day: 2020-03 */
    "from"?: string;
    /** the period's last year, month or day */
    "to"?: string;
    /** pass the request on to this doctor, who gets the answer: dr-chen.h2 */
    "colleague"?: string;
    /** what for, in a word or two */
    "purpose": string;
    /** what you would like to read, and why: for the patient */
    "words"?: string;
    /** for how long */
    "hours"?: number;
    /** how often */
    "uses"?: number;
    /** with --wait: the folder that the records go to */
    "out"?: string;
    /** wait for the answer, and fetch the records when the patient says yes */
    "wait"?: boolean;
    /** with --wait: give up after so many; without it when the request ends */
    "minutes"?: number;
  };
  /** what patients granted you, denied, or have not answered yet */
  "grants": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** read records by a grant, and hold them against the chain */
  "fetch": {
    /** the grant's id; its beginning is enough */
    "grant": string;
    /** of the grant's records these: 1.1,1.3 */
    "records"?: string[];
    /** the folder that the records go to */
    "out": string;
    /** send the newest request by this grant once more, byte for byte */
    "again"?: boolean;
    /** ask the hospital although the records lie in the folder already: it counts as a use */
    "new"?: boolean;
  };
  /** open a patient's index by their emergency card, or by a finger */
  "emergency-open": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** which finger it is: right-index, left-thumb, … */
    "finger"?: string;
    /** pictures of one finger's touches, or a folder of them; or scan files, in the order of enrolment */
    "scan"?: string[];
    /** a file with the code of the emergency card, which also names the patient */
    "card"?: string;
    /** why, by number or word; the patient sees it: 1 unconscious, 2 injury, 3 heart, 4 stroke, 5 breathing, 6 allergy, 7 poisoning, 8 confused, 9 other */
    "reason": string;
    /** your PIN for emergencies */
    "pin"?: string;
  };
  /** the indexes that are open, and which records they name */
  "emergency-cases": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** ask the patient's hospitals again for records that the index lacks */
  "emergency-refresh": {
    /** what emergency open gave; its beginning is enough */
    "case": string;
  };
  /** read records that the index names: a summary first, then the files */
  "emergency-read": {
    /** what emergency open gave; its beginning is enough */
    "case": string;
    /** which records: h2:1.1,h3:2.4 */
    "records"?: string[];
    /** all records with a keyword that has one of these in it */
    "keyword"?: string[];
    /** all records of the index */
    "all"?: boolean;
    /** the folder that the records go to */
    "out": string;
    /** your PIN for emergencies */
    "pin"?: string;
  };
  /** check one touch of a finger, from a picture or from this computer's reader */
  "finger-touch": {
    /** a picture of the touch; without it the reader is used */
    "picture"?: string;
  };
  /** find a patient without a card; the search is recorded, and the patient sees it */
  "emergency-find": {
    /** the number of an identity card, passport or insurance card */
    "id-number"?: string;
    /** the full name, as an identity document has it */
    "name"?: string;
    /** the birth date that goes with the name: 1948-01-31 */
    "born"?: string;
    /** why, by number or word; the patient sees it: 1 unconscious, 2 injury, 3 heart, 4 stroke, 5 breathing, 6 allergy, 7 poisoning, 8 confused, 9 other */
    "reason": string;
    /** your PIN for emergencies */
    "pin"?: string;
  };
  /** show which fingers a patient has enrolled, and whether they have an emergency card */
  "emergency-locks": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
  };
  /** sum up the records that you have fetched of a patient: alerts, allergies, medicines, problems, results */
  "chart": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** instead of a patient: an emergency, as emergency open gave it */
    "case"?: string;
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** only what holds now, without the history and the list of records */
    "brief"?: boolean;
  };
  /** show one FHIR record in words, with its status */
  "show": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** which record: h2:1.2 */
    "record": string;
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** the patients whose cards you were shown, by name */
  "patients": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** add a patient to your list by their card */
  "meet": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** what your list calls the patient until records give a name */
    "name"?: string;
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** sign a note */
  "note": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** when, with the time zone: 2026-11-30T14:05:00+08:00; without it now, in UTC */
    "time"?: string;
    /** the note */
    "text": string;
    /** the note's title, which the hospital's front desk sees, too */
    "title"?: string;
  };
  /** record an allergy */
  "allergy": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** when, with the time zone: 2026-11-30T14:05:00+08:00; without it now, in UTC */
    "time"?: string;
    /** what the patient is allergic to */
    "substance": string;
    /** what happens */
    "reaction"?: string;
    /** high if it can threaten life; leave it out if that is not known */
    "criticality"?: "high" | "low";
    /** the allergy is not confirmed */
    "suspected"?: boolean;
  };
  /** record that a medicine is started; nothing goes to a pharmacy */
  "prescribe": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** when, with the time zone: 2026-11-30T14:05:00+08:00; without it now, in UTC */
    "time"?: string;
    /** its name and strength */
    "medicine": string;
    /** how much, how often, and by which route */
    "dosage": string;
    /** for so many days; without it until it is stopped */
    "days"?: number;
    /** why, for the patient and their other doctors */
    "reason"?: string;
  };
  /** stop a medicine of the chart, whichever hospital started it */
  "stop": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** when, with the time zone: 2026-11-30T14:05:00+08:00; without it now, in UTC */
    "time"?: string;
    /** the line of the chart: its id, or a part of its name that no other line has */
    "entry": string;
    /** why, for the patient and their other doctors */
    "reason"?: string;
  };
  /** end a problem of the chart */
  "resolve": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** when, with the time zone: 2026-11-30T14:05:00+08:00; without it now, in UTC */
    "time"?: string;
    /** the line of the chart: its id, or a part of its name that no other line has */
    "entry": string;
    /** why, for the patient and their other doctors */
    "reason"?: string;
  };
  /** keep or delete a draft of the web app */
  "draft-save": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** the form that the draft is of */
    "form": "note" | "allergy" | "prescribe" | "stop" | "resolve";
    /** the draft; without it the draft is deleted */
    "text"?: string;
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** list your unsigned drafts */
  "draft-list": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** list a patient's results and vital signs over time, with their ranges */
  "results": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** instead of a patient: an emergency, as emergency open gave it */
    "case"?: string;
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** only the tests with this in their name */
    "test"?: string;
  };
  /** list a patient's records from all hospitals, or search their contents */
  "timeline": {
    /** the patient's card */
    "patient"?: string;
    /** instead of a card: a patient whose card you were shown, by name or id, as doctor patients lists them */
    "known"?: string;
    /** instead of a patient: an emergency, as emergency open gave it */
    "case"?: string;
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** only the records that contain all of these words */
    "search"?: string;
  };
  /** list the hospitals and their doctors by name */
  "directory": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** the version of an earlier answer: list nothing if it is still current */
    "known"?: string;
  };
  /** choose the PIN that confirms emergencies to your hospital */
  "pin": {
    /** your PIN for emergencies */
    "pin"?: string;
  };
  /** let another program ask your agent by FHIR: the token is shown once */
  "token-make": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** the program that gets it, as you will know it again */
    "name": string;
    /** what it may do: read, write records, ask patients; several with commas between them */
    "may": ("read" | "write" | "ask")[];
    /** only for this patient, by name or id, as doctor patients lists them; give it once for each */
    "known"?: string[];
  };
  /** which programs have a token, what for, and when it was used */
  "token-list": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
  };
  /** end a token: the next request with it is refused */
  "token-revoke": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** the token's id, as token list shows it; its beginning is enough */
    "token": string;
  };
  /** your whole folder in one file, under its passphrase */
  "backup": {
    /** a new file, outside the doctor's folder: best on another disk */
    "out": string;
  };
};

export type DoctorOperations = {
  "sync": { input: DoctorInputs["sync"]; report: DoctorRound; writes: true };
  "status": { input: DoctorInputs["status"]; report: DoctorStatus; writes: false };
  "check": { input: DoctorInputs["check"]; report: CheckedFiles; writes: false };
  "write": { input: DoctorInputs["write"]; report: WriteOutput; writes: true };
  "written": { input: DoctorInputs["written"]; report: WrittenRows; writes: false };
  "correct": { input: DoctorInputs["correct"]; report: WriteOutput; writes: true };
  "withdraw": { input: DoctorInputs["withdraw"]; report: WriteOutput; writes: true };
  "ask": { input: DoctorInputs["ask"]; report: SentRequest; writes: true };
  "grants": { input: DoctorInputs["grants"]; report: DoctorGrants; writes: false };
  "fetch": { input: DoctorInputs["fetch"]; report: FetchOutput; writes: true };
  "emergency-open": { input: DoctorInputs["emergency-open"]; report: OpenedCase; writes: true };
  "emergency-cases": { input: DoctorInputs["emergency-cases"]; report: CaseRows; writes: false };
  "emergency-refresh": { input: DoctorInputs["emergency-refresh"]; report: OpenedCase; writes: true };
  "emergency-read": { input: DoctorInputs["emergency-read"]; report: CaseReading; writes: true };
  "finger-touch": { input: DoctorInputs["finger-touch"]; report: GoodTouch; writes: false };
  "emergency-find": { input: DoctorInputs["emergency-find"]; report: FoundPatients; writes: true };
  "emergency-locks": { input: DoctorInputs["emergency-locks"]; report: PatientLocks; writes: false };
  "chart": { input: DoctorInputs["chart"]; report: HeldChart; writes: false };
  "show": { input: DoctorInputs["show"]; report: ViewedRecord; writes: false };
  "patients": { input: DoctorInputs["patients"]; report: MetPatients; writes: false };
  "meet": { input: DoctorInputs["meet"]; report: MetPatient; writes: true };
  "note": { input: DoctorInputs["note"]; report: WriteOutput; writes: true };
  "allergy": { input: DoctorInputs["allergy"]; report: WriteOutput; writes: true };
  "prescribe": { input: DoctorInputs["prescribe"]; report: WriteOutput; writes: true };
  "stop": { input: DoctorInputs["stop"]; report: WriteOutput; writes: true };
  "resolve": { input: DoctorInputs["resolve"]; report: WriteOutput; writes: true };
  "draft-save": { input: DoctorInputs["draft-save"]; report: NoOutput; writes: true };
  "draft-list": { input: DoctorInputs["draft-list"]; report: DraftRows; writes: false };
  "results": { input: DoctorInputs["results"]; report: ChartResults; writes: false };
  "timeline": { input: DoctorInputs["timeline"]; report: Timeline; writes: false };
  "directory": { input: DoctorInputs["directory"]; report: DirectoryOutput; writes: false };
  "pin": { input: DoctorInputs["pin"]; report: ChosenPinOutput; writes: true };
  "token-make": { input: DoctorInputs["token-make"]; report: MadeToken; writes: true };
  "token-list": { input: DoctorInputs["token-list"]; report: TokenRows; writes: false };
  "token-revoke": { input: DoctorInputs["token-revoke"]; report: RevokedToken; writes: true };
  "backup": { input: DoctorInputs["backup"]; report: DoctorBackup; writes: true };
};

export type HospitalInputs = {
  /** give a doctor a licence */
  "hire": {
    /** the doctor's public file */
    "doctor": string;
    /** which of the doctor's computers it is for, 0 to 15; no two may have the same number. 0 by default, for the first */
    "device"?: number;
    /** for how long it is valid */
    "days"?: number;
    /** the licence */
    "out": string;
    /** the doctor's name as patients see it, in English */
    "full-name"?: string;
    /** the doctor's name as patients see it, in Chinese */
    "full-name-zh"?: string;
    /** the doctor's speciality in English */
    "speciality"?: string;
    /** the doctor's speciality in Chinese */
    "speciality-zh"?: string;
  };
  /** list its doctors: until when they have a licence, and who is revoked */
  "doctors": {
    /** the consortium's genesis; by default the folder's */
    "genesis"?: string;
    /** a node to be asked, h2=HOST:PORT; several are tried in turn. By default the hospital's own first */
    "node"?: string[];
  };
  /** renew a doctor's licence; the doctor's agent collects it by itself */
  "renew": {
    /** the doctor's name, as hospital doctors lists it */
    "doctor": string;
    /** for how long the new licence is valid, from today */
    "days"?: number;
  };
  /** put a doctor on the revocation list */
  "revoke": {
    /** the consortium's genesis; by default the folder's */
    "genesis"?: string;
    /** a node to be asked, h2=HOST:PORT; several are tried in turn. By default the hospital's own first */
    "node"?: string[];
    /** the doctor's name, as hospital doctors lists it */
    "doctor"?: string;
    /** a licence of the doctor, in place of the name; one that ends later counts nevertheless */
    "licence"?: string;
  };
  /** take a doctor off the revocation list */
  "reinstate": {
    /** the consortium's genesis; by default the folder's */
    "genesis"?: string;
    /** a node to be asked, h2=HOST:PORT; several are tried in turn. By default the hospital's own first */
    "node"?: string[];
    /** the doctor's name, as hospital doctors lists it */
    "doctor"?: string;
    /** a licence of the doctor, in place of the name; one that ends later counts nevertheless */
    "licence"?: string;
  };
  /** check one touch of a finger, from a picture or from this computer's reader */
  "finger-touch": {
    /** a picture of the touch; without it the reader is used */
    "picture"?: string;
  };
  /** turn four touches into the code with which a patient enrols the finger */
  "finger-code": {
    /** which finger it is: right-index, left-thumb, … */
    "finger"?: string;
    /** pictures of one finger's touches, or a folder of them; or scan files, in the order of enrolment */
    "scan": string[];
  };
  /** invite a patient or a doctor: one text to hand over */
  "invite": {
    /** HOST:PORT of the enrolment authority; by default as the network file has it */
    "authority"?: string;
    /** doctor or patient; after the hand-over also miner or hospital */
    "role": "doctor" | "patient" | "miner" | "hospital";
    /** the newcomer's, of a-z 0-9 . - ; a patient's is drawn at random */
    "name"?: string;
    /** the doctor's name as patients see it, in English */
    "full-name"?: string;
    /** the doctor's name as patients see it, in Chinese */
    "full-name-zh"?: string;
    /** the doctor's speciality in English */
    "speciality"?: string;
    /** the doctor's speciality in Chinese */
    "speciality-zh"?: string;
    /** the version of the keys: one more than before, for somebody who enrols again */
    "version"?: number;
    /** for how long a doctor's licence is valid; 365 by default */
    "days"?: number;
    /** a patient's name, for this hospital's own lists: nobody else learns it */
    "known-as"?: string;
    /** the patient's date of birth, for the same lists: 1950-03-02 */
    "born"?: string;
    /** a file for the invitation, which the newcomer gets by a safe way */
    "out"?: string;
  };
  /** what its node keeps, where it is on both chains, and what needs attention */
  "status": {};
  /** check its access log, against SUP too */
  "audit": {};
  /** its access log: who was given what, and by what right */
  "log": {
    /** entries after this number */
    "after"?: number;
    /** only so many: the newest ones, the newest first */
    "newest"?: number;
    /** list the records that were sent to their own patients instead */
    "to-patients"?: boolean;
    /** the first day, in local time: 2026-12-01; or milliseconds since 1970 */
    "from"?: string;
    /** the last day, in local time; or milliseconds since 1970 */
    "to"?: string;
    /** only this doctor: the account name, or its beginning */
    "doctor"?: string;
    /** only this patient: the patient number, or its beginning */
    "patient"?: string;
    /** only this kind of access; emergency stands for looked_up, opened and read */
    "kind"?: "consented" | "emergency" | "looked_up" | "opened" | "read" | "handed_over" | "sent_to_patient";
    /** print CSV for a spreadsheet */
    "csv"?: boolean;
  };
  /** list the doctors, of any hospital, in the access log and the emergencies */
  "logged-doctors": {};
  /** list emergency access to this hospital's records or by its doctors */
  "emergencies": {
    /** the first day, in local time: 2026-12-01; or milliseconds since 1970 */
    "from"?: string;
    /** the last day, in local time; or milliseconds since 1970 */
    "to"?: string;
    /** only this doctor: the account name, or its beginning */
    "doctor"?: string;
    /** only this patient: the patient number, or its beginning */
    "patient"?: string;
    /** only those that are not reviewed, or are to be looked into */
    "open"?: boolean;
  };
  /** mark an emergency as justified, or as one to look into */
  "review": {
    /** which, as hospital emergencies lists it */
    "emergency": string;
    /** justified, or investigate if it is to be looked into */
    "verdict": "justified" | "investigate";
    /** what you checked or found */
    "note"?: string;
    /** your name; the staff portal takes that of the person who is signed in */
    "reviewer"?: string;
    /** how many requests you saw in it; the review is refused if that has changed */
    "requests"?: number;
  };
  /** list the invitations of patients and doctors that were not used */
  "invitations": {};
  /** find registered patients with the same name and birth date */
  "namesakes": {
    /** the name to look for; case, accents and word order do not count */
    "known-as": string;
    /** the birth date to look for: 1950-03-02 */
    "born": string;
  };
  /** let a doctor choose the PIN anew that confirms emergencies */
  "reset-pin": {
    /** the doctor's name, as hospital doctors lists it */
    "doctor": string;
  };
  /** say as whom this hospital knows a patient */
  "name-patient": {
    /** the patient's whole name in the network, as their card has it */
    "patient": string;
    /** the patient's name, for this hospital's staff */
    "known-as": string;
    /** the patient's date of birth: 1950-03-02 */
    "born"?: string;
  };
  /** find records by patient, doctor, day or title */
  "records": {
    /** only of this patient: the beginning of their name */
    "patient"?: string;
    /** only by this doctor: the beginning of their name */
    "doctor"?: string;
    /** only what was written from this day on: 2026-12-01 */
    "since"?: string;
    /** only with this word in the title */
    "title"?: string;
    /** only so many: the newest ones, the newest first */
    "newest"?: number;
  };
  /** the patients who are known here, and what the hospital has of each */
  "patients": {};
  /** destroy a record's key and salt */
  "erase": {
    /** its place, like 1.24, with --patient; or its htxM, of which the beginning is enough */
    "record"?: string;
    /** whose record it is: the beginning of the patient's name */
    "patient"?: string;
    /** on whose order, and why: it stands in the receipt that the patient gets */
    "reason": string;
  };
  /** show or name the identifier systems that tell this hospital's patients apart */
  "identifiers": {
    /** the URI of a system of record numbers; these replace those named before */
    "system"?: string[];
    /** name no system any more */
    "none"?: boolean;
  };
  /** list the hospitals and their doctors by name */
  "directory": {
    /** ask nobody: show what this computer has */
    "offline"?: boolean;
    /** the version of an earlier answer: list nothing if it is still current */
    "known"?: string;
  };
  /** publish the hospital's name, address and telephone, in place of the earlier ones */
  "profile": {
    /** the hospital's name in English */
    "name"?: string;
    /** the hospital's name in Chinese */
    "name-zh"?: string;
    /** its street address in English */
    "address"?: string;
    /** its street address in Chinese */
    "address-zh"?: string;
    /** the number that patients and other hospitals call */
    "telephone"?: string;
  };
  /** publish a doctor's name and speciality, in place of the earlier ones */
  "name-doctor": {
    /** the doctor's name, as hospital doctors lists it */
    "doctor": string;
    /** the doctor's name as patients see it, in English */
    "full-name"?: string;
    /** the doctor's name as patients see it, in Chinese */
    "full-name-zh"?: string;
    /** the doctor's speciality in English */
    "speciality"?: string;
    /** the doctor's speciality in Chinese */
    "speciality-zh"?: string;
  };
  /** what patients dispute of emergency requests that it backed */
  "disputes": {};
  /** answer a dispute, on SUP */
  "answer": {
    /** which, in hexadecimal: the beginning is enough */
    "dispute": string;
    /** the answer: the patient gets it, and SUP its hash */
    "words": string;
  };
  /** let a patient in again who lost their keys, and is at the front desk */
  "readmit": {
    /** the patient's identity from now on, as their card has it */
    "patient": string;
    /** the earlier identity of a patient who has enrolled anew: its beginning is enough */
    "before"?: string;
    /** how you identified the patient, and what happened: it appears in their notice */
    "reason": string;
  };
  /** who belongs to the consortium, who is about to, and what has changed */
  "members": {};
  /** ask for a seat in the consortium, or for a lost key of it to be replaced */
  "apply": {
    /** the application, for a member */
    "out": string;
  };
  /** approve of a hospital that has applied; it joins when a quorum has */
  "admit": {
    /** what the newcomer made by hospital apply */
    "application"?: string;
    /** the newcomer's name, if another member has approved of it already */
    "hospital"?: string;
    /** of the enrolment or the application, as the newcomer's operator reads it out to you */
    "fingerprint"?: string;
    /** take this hospital's approval back */
    "withdraw"?: boolean;
  };
  /** approve of shutting a member out for good; it is when a quorum has */
  "expel": {
    /** whose keys were stolen, or who lies */
    "hospital": string;
    /** take this hospital's approval back */
    "withdraw"?: boolean;
  };
  /** replace the key by which this hospital votes, now or on a day */
  "rotate": {
    /** the day, 2027-01-31, at whose beginning in UTC the node does it; now by default */
    "on"?: string;
    /** call a rotation off that is planned */
    "cancel"?: boolean;
  };
  /** which hospitals hold the master secrets together */
  "shares": {};
  /** agree to keep the records of a member that closes */
  "take-over": {
    /** the member that closes */
    "hospital": string;
  };
  /** hand all records over to a successor, tell each patient, and leave the consortium */
  "close": {
    /** the member that has agreed to keep the records, by hospital take-over */
    "successor": string;
    /** your word that the hospital leaves: it cannot come back under this name */
    "for-good"?: boolean;
  };
};

export type HospitalOperations = {
  "hire": { input: HospitalInputs["hire"]; report: HireOutput; writes: true };
  "doctors": { input: HospitalInputs["doctors"]; report: LicensedDoctorsOutput; writes: false };
  "renew": { input: HospitalInputs["renew"]; report: RenewOutput; writes: true };
  "revoke": { input: HospitalInputs["revoke"]; report: DoctorRevocationOutput; writes: true };
  "reinstate": { input: HospitalInputs["reinstate"]; report: DoctorRevocationOutput; writes: true };
  "finger-touch": { input: HospitalInputs["finger-touch"]; report: GoodTouch; writes: false };
  "finger-code": { input: HospitalInputs["finger-code"]; report: DeskFingerCode; writes: false };
  "invite": { input: HospitalInputs["invite"]; report: MadeInvitation; writes: true };
  "status": { input: HospitalInputs["status"]; report: HospitalStatus; writes: false };
  "audit": { input: HospitalInputs["audit"]; report: LogCheck; writes: false };
  "log": { input: HospitalInputs["log"]; report: AuditLog; writes: false };
  "logged-doctors": { input: HospitalInputs["logged-doctors"]; report: LoggedDoctors; writes: false };
  "emergencies": { input: HospitalInputs["emergencies"]; report: HospitalEmergencies; writes: false };
  "review": { input: HospitalInputs["review"]; report: KeptReview; writes: true };
  "invitations": { input: HospitalInputs["invitations"]; report: UnusedInvitations; writes: false };
  "namesakes": { input: HospitalInputs["namesakes"]; report: HospitalNamesakes; writes: false };
  "reset-pin": { input: HospitalInputs["reset-pin"]; report: ResetPinOutput; writes: true };
  "name-patient": { input: HospitalInputs["name-patient"]; report: RegisteredPatientName; writes: true };
  "records": { input: HospitalInputs["records"]; report: HospitalRecords; writes: false };
  "patients": { input: HospitalInputs["patients"]; report: HospitalPatients; writes: false };
  "erase": { input: HospitalInputs["erase"]; report: HospitalErasure; writes: true };
  "identifiers": { input: HospitalInputs["identifiers"]; report: HospitalIdentifierSystems; writes: true };
  "directory": { input: HospitalInputs["directory"]; report: DirectoryOutput; writes: false };
  "profile": { input: HospitalInputs["profile"]; report: PublishedNameOutput; writes: true };
  "name-doctor": { input: HospitalInputs["name-doctor"]; report: PublishedNameOutput; writes: true };
  "disputes": { input: HospitalInputs["disputes"]; report: HospitalDisputes; writes: false };
  "answer": { input: HospitalInputs["answer"]; report: AnsweredDispute; writes: true };
  "readmit": { input: HospitalInputs["readmit"]; report: ReadmittedPatient; writes: true };
  "members": { input: HospitalInputs["members"]; report: ConsortiumMembers; writes: false };
  "apply": { input: HospitalInputs["apply"]; report: MemberApplication; writes: true };
  "admit": { input: HospitalInputs["admit"]; report: MemberVote; writes: true };
  "expel": { input: HospitalInputs["expel"]; report: MemberVote; writes: true };
  "rotate": { input: HospitalInputs["rotate"]; report: MemberKeyRotation; writes: true };
  "shares": { input: HospitalInputs["shares"]; report: MasterShares; writes: false };
  "take-over": { input: HospitalInputs["take-over"]; report: AgreedTakeOver; writes: true };
  "close": { input: HospitalInputs["close"]; report: HospitalClosure; writes: true };
};

export type WelcomeInputs = {
  /** begin by an invitation */
  "start": {
    /** the invitation; or the recovery code, and a hospital's address */
    "text": string;
    /** under which the keys are kept from now on */
    "passphrase": string;
  };
  /** where the keys are kept; once you have begun, the link to your pages */
  "status": {};
  /** once you have begun, let your pages take the place of this one */
  "open": {};
  /** a lost wallet, by its code */
  "recover": {
    /** the invitation; or the recovery code, and a hospital's address */
    "text": string;
    /** under which the keys are kept from now on */
    "passphrase": string;
  };
};

export type WelcomeOperations = {
  "start": { input: WelcomeInputs["start"]; report: StartOutput; writes: true };
  "status": { input: WelcomeInputs["status"]; report: WelcomeStatusOutput; writes: false };
  "open": { input: WelcomeInputs["open"]; report: NoOutput; writes: true };
  "recover": { input: WelcomeInputs["recover"]; report: RecoveredWalletOutput; writes: true };
};

export type AgreedTakeOver = {
  hospital: string;
  agreed: boolean;
};

export type AnsweredDispute = {
  dispute: string;
  answered: boolean;
  first_answer_stands: boolean;
};

export type AuditLog = {
  entries: AuditLogRow[];
  csv?: string;
};

export type AuditLogRow = {
  number: number;
  time: number;
  kind: "consented" | "looked_up" | "opened" | "read" | "handed_over" | "sent_to_patient";
  patient: string;
  doctor: string;
  doctor_hospital: string;
  reason: string;
  sentence: string;
  records: string[];
  record_details?: AuditedRecordRow[];
  purpose?: string;
  grant?: string;
  htxm?: string;
  htxu?: string;
};

export type AuditedRecordRow = {
  place: string;
  title: string;
  erased: boolean;
};

export type AwaitedAnswer = {
  state: "waits" | "granted" | "denied";
  words: string;
  grant: string | null;
  grants: string[];
  records: FetchedRow[];
  missing: MissingRow[];
};

export type BilingualText = {
  en: string;
  zh: string;
};

export type BiometricsOutput = {
  slot: string;
  version: number;
  holders: string[];
  locks: ("card" | "scan" | "finger" | "right-thumb" | "right-index" | "right-middle" | "right-ring" | "right-little" | "left-thumb" | "left-index" | "left-middle" | "left-ring" | "left-little")[];
  locks_pending: boolean;
  locks_changed: number;
  found_by_number: boolean;
  found_by_name: boolean;
  unconfirmed_choices: string[];
};

export type CaseEndedRow = {
  hospital: string;
  place: string;
  status: "current" | "corrected" | "withdrawn" | "unknown";
};

export type CaseEntryRow = {
  hospital: string;
  place: string;
  htxm: string;
  title: string;
  date: string;
  keywords: string[];
  for_summary: boolean;
  is_newer: boolean;
};

export type CaseHospitalRow = {
  hospital: string;
  state: "answered" | "no_answer" | "older_release" | "not_asked";
  as_of: number | null;
  text: string;
};

export type CaseLists = {
  case: string;
  entries: CaseEntryRow[];
  ended: CaseEndedRow[];
  hospitals: CaseHospitalRow[];
};

export type CaseReading = {
  records: FetchedRow[];
  missing: MissingRow[];
  hospitals: CaseHospitalRow[];
  htxu: string[];
  summary: DoctorSummary;
};

export type CaseRow = {
  case: string;
  entries: CaseEntryRow[];
  ended: CaseEndedRow[];
  hospitals: CaseHospitalRow[];
  patient: string;
  patient_name: string | null;
  reason: number;
  opened: number;
  until: number;
};

export type CaseRows = {
  cases: CaseRow[];
};

export type ChartCode = {
  system: string;
  code: string;
};

export type ChartLine = {
  id: string;
  record: string;
  hospital: string;
  place: string;
  title: string;
  text: string;
  headline: string;
  name: string;
  type: string;
  codes: ChartCode[];
  status: "current" | "paused" | "planned" | "stopped" | "past" | "forbidden" | "not-done" | "refuted" | "cancelled" | "entered-in-error";
  certainty: "" | "confirmed" | "unconfirmed" | "provisional" | "differential" | "preliminary" | "corrected";
  criticality: "low" | "" | "high";
  flag: "" | "low" | "high" | "abnormal" | "critical-low" | "critical-high" | "critical";
  tone: "" | "warning" | "danger" | "ended";
  value: string;
  unit: string;
  range: string;
  labels: string[];
  warnings: string[];
  doses: [string, string][][];
  facts: [string, string][];
  notes: string[];
  date: string;
  when: string;
  earlier: EarlierEntry[];
};

export type ChartLines = {
  alerts: ChartLine[];
  directives: ChartLine[];
  implants: ChartLine[];
  pregnancy: ChartLine[];
  allergies: ChartLine[];
  medicines: ChartLine[];
  paused_medicines: ChartLine[];
  stopped_medicines: ChartLine[];
  problems: ChartLine[];
  results: ChartLine[];
  not_understood: ChartLine[];
  vital_signs: ChartLine[];
  planned_medicines: ChartLine[];
  past_medicines: ChartLine[];
  past_allergies: ChartLine[];
  past_problems: ChartLine[];
  immunizations: ChartLine[];
  procedures: ChartLine[];
  documents: ChartLine[];
  other_entries: ChartLine[];
};

export type ChartPatient = {
  name: string;
  birth_date: string;
  age: string;
  sex: string;
  line: string;
  warnings: string[];
};

export type ChartResults = {
  series: ResultSeries[];
};

export type ChartSection = {
  key: "alerts" | "directives" | "implants" | "pregnancy" | "allergies" | "medicines" | "paused_medicines" | "stopped_medicines" | "problems" | "results" | "not_understood" | "vital_signs" | "planned_medicines" | "past_medicines" | "past_allergies" | "past_problems" | "immunizations" | "procedures" | "documents" | "other_entries";
  title: string;
  rank: "urgent" | "main" | "more";
  empty: string;
};

export type ChartSummary = {
  patient: ChartPatient;
  completeness: string[];
  gaps: string[];
  is_complete: boolean;
  unread_allergies: string[];
  unread_keywords: string[];
  set_aside: SetAsideEntries[];
  left_out: LeftOutRecord[];
  sections: ChartSection[];
  alerts: ChartLine[];
  directives: ChartLine[];
  implants: ChartLine[];
  pregnancy: ChartLine[];
  allergies: ChartLine[];
  medicines: ChartLine[];
  paused_medicines: ChartLine[];
  stopped_medicines: ChartLine[];
  problems: ChartLine[];
  results: ChartLine[];
  not_understood: ChartLine[];
  vital_signs: ChartLine[];
  planned_medicines: ChartLine[];
  past_medicines: ChartLine[];
  past_allergies: ChartLine[];
  past_problems: ChartLine[];
  immunizations: ChartLine[];
  procedures: ChartLine[];
  documents: ChartLine[];
  other_entries: ChartLine[];
};

export type CheckedFiles = {
  patient: string;
  name: string;
  names: string[];
  person: string;
  fits: boolean;
  why: string;
  warnings: string[];
  records: PlannedRow[];
  refused: UnusedSource[];
  failed: UnusedSource[];
};

export type ChosenPinOutput = {
  hospital: string;
  pin: boolean;
};

export type ConsortiumMembers = {
  epoch: number;
  quorum: number;
  faults: number;
  level: number;
  members: string[];
  versions: Record<string, string | null>;
  self: string;
  votes: boolean;
  warning: string;
  rotates: number | null;
  changes: MemberChangeRow[];
  motions: MemberMotionRow[];
};

export type ContradictionRow = {
  hospital: string;
  view: number;
};

export type DeniedRequest = {
  denied: string;
  sent: boolean;
};

export type DeskFingerCode = {
  code: string;
};

export type DirectoryDoctor = {
  doctor: string;
  hospital: string;
  name: BilingualText;
  speciality: BilingualText;
  licensed_until: number;
};

export type DirectoryHospital = {
  hospital: string;
  name: BilingualText;
  address: BilingualText;
  telephone: string;
  is_member: boolean;
};

export type DirectoryOutput = {
  identity: string;
  version: string;
  hospitals: DirectoryHospital[];
  doctors: DirectoryDoctor[];
};

export type DisputedAccess = {
  patient: string;
  doctor: string;
  time: number;
  kind: "read" | "opened";
  records: DisputedRecordRow[];
};

export type DisputedRecordRow = {
  record: string;
  title: string;
};

export type DoctorBackup = {
  backup: string;
  entries: number;
  bytes: number;
};

export type DoctorGrantRow = {
  grant: string;
  patient: string;
  patient_name: string | null;
  hospital: string;
  records: string[];
  titles: string[];
  purpose: string;
  expires: number;
  uses: number;
  uses_left: number;
  state: "not_yet" | "in_force" | "expired" | "used_up" | "revoked";
  question: string;
  sentence: string;
};

export type DoctorGrants = {
  grants: DoctorGrantRow[];
  questions: DoctorRequestRow[];
  requests: DoctorRequestRow[];
  passed_on: ReferralRow[];
  as_of: number | null;
};

export type DoctorRequestRow = {
  question: string;
  patient: string;
  patient_name: string | null;
  hospital: string;
  scope: string | null;
  passed_by: string | null;
  purpose: string;
  wanted: string;
  uses: number;
  until: number;
  asked: number;
  state: "waits" | "granted" | "denied";
  words: string;
  grant: string | null;
  gap: string;
  sentence: string;
};

export type DoctorRevocationOutput = {
  doctor: string;
  revoked: boolean;
  expires?: number;
  height?: number;
};

export type DoctorRound = {
  letters: number;
  grants: number;
  deliveries: number;
  unsent: number;
  ended: number;
  expires: number;
  directory: string;
};

export type DoctorStatus = {
  identity: string;
  hospital: string;
  expires: number;
  revoked: boolean | null;
  sup: number | null;
  patients: number;
  questions: number;
  grants: number;
  cases: number;
  deliveries: number;
  letters: number;
  hospitals: string[];
  has_pin: boolean;
  warnings: string[];
};

export type DoctorSummary = {
  patient: ChartPatient;
  completeness: string[];
  gaps: string[];
  is_complete: boolean;
  unread_allergies: string[];
  unread_keywords: string[];
  set_aside: SetAsideEntries[];
  left_out: LeftOutRecord[];
  sections: ChartSection[];
  alerts: ChartLine[];
  directives: ChartLine[];
  implants: ChartLine[];
  pregnancy: ChartLine[];
  allergies: ChartLine[];
  medicines: ChartLine[];
  paused_medicines: ChartLine[];
  stopped_medicines: ChartLine[];
  problems: ChartLine[];
  results: ChartLine[];
  not_understood: ChartLine[];
  vital_signs: ChartLine[];
  planned_medicines: ChartLine[];
  past_medicines: ChartLine[];
  past_allergies: ChartLine[];
  past_problems: ChartLine[];
  immunizations: ChartLine[];
  procedures: ChartLine[];
  documents: ChartLine[];
  other_entries: ChartLine[];
  read: number;
  other: number;
  own: number;
};

export type DraftRow = {
  patient: string;
  form: string;
  text: string;
};

export type DraftRows = {
  drafts: DraftRow[];
};

export type EarlierEntry = {
  text: string;
  when: string;
  record: string;
};

export type EmergenciesOfDoctor = {
  doctor: string;
  emergencies: number;
  open: number;
};

export type EmergencyCardOutput = {
  locks: ("card" | "scan" | "finger" | "right-thumb" | "right-index" | "right-middle" | "right-ring" | "right-little" | "left-thumb" | "left-index" | "left-middle" | "left-ring" | "left-little")[];
  locks_pending: boolean;
  locks_changed: number;
  found_by_number: boolean;
  found_by_name: boolean;
  unconfirmed_choices: string[];
  made?: number;
  code?: string;
};

export type EmergencyChoicesOutput = {
  found_by_number: boolean;
  found_by_name: boolean;
  unconfirmed_choices: string[];
};

export type EmergencyReviewRow = {
  justified: boolean;
  reviewer: string;
  note: string;
  time: number;
};

export type EmergencySetupOutput = {
  locks: ("card" | "scan" | "finger" | "right-thumb" | "right-index" | "right-middle" | "right-ring" | "right-little" | "left-thumb" | "left-index" | "left-middle" | "left-ring" | "left-little")[];
  locks_pending: boolean;
  locks_changed: number;
  found_by_number: boolean;
  found_by_name: boolean;
  unconfirmed_choices: string[];
};

export type EndingLicenceRow = {
  doctor: string;
  expires: number;
};

export type ExclusionListOutput = {
  exclusions: ExclusionRow[];
  warning: string;
  effects: string[];
  as_of: number | null;
};

export type ExclusionRow = {
  hospital: string;
  record: string;
  title: string;
  is_confirmed: boolean;
};

export type ExclusionsOutput = {
  exclusions: ExclusionRow[];
  warning: string;
};

export type FetchOutput = {
  records: FetchedRow[];
  missing: MissingRow[];
  kept?: boolean;
  repeated?: boolean;
};

export type FetchedRow = {
  place: string;
  hospital: string;
  htxm: string;
  title: string;
  file: string;
  verified: boolean;
  height: number | null;
  state: "not on chain" | "in a block" | "anchored";
  doctor: string | null;
  status: "current" | "corrected" | "withdrawn" | "unknown";
  status_text: string;
  status_as_of: number | null;
  corrected_by: string | null;
};

export type FoundPatients = {
  candidates: PatientLocks[];
};

export type GivenConsent = {
  number: number;
  grant: string;
  question: string | null;
  doctor: string;
  hospital: string;
  records: string[];
  purpose: string;
  expires: number;
  uses: number;
  sentence: string;
  policy: string;
  grants: GivenGrant[];
  sent: boolean;
};

export type GivenGrant = {
  number: number;
  grant: string;
  question: string | null;
  doctor: string;
  hospital: string;
  records: string[];
  purpose: string;
  expires: number;
  uses: number;
  sentence: string;
};

export type GoodTouch = {
  png: string;
};

export type HeldChart = {
  summary: DoctorSummary;
  records: FetchedRow[];
};

export type HireOutput = {
  licence: string;
  kept: string;
  doctor: string;
  device: number;
  expires: number;
};

export type HospitalClosure = {
  successor: string;
  records: number;
  patients: number;
};

export type HospitalDisputeRow = {
  dispute: string;
  htxu: string;
  words: string;
  answered: boolean;
  sentence: string;
  raised: number | null;
  patient?: string;
  doctor?: string;
  time?: number;
  kind?: "read" | "opened";
  records?: DisputedRecordRow[];
};

export type HospitalDisputes = {
  disputes: HospitalDisputeRow[];
};

export type HospitalEmergencies = {
  emergencies: HospitalEmergencyRow[];
  by_doctor: EmergenciesOfDoctor[];
};

export type HospitalEmergencyRow = {
  emergency: string;
  time: number;
  doctor: string;
  doctor_hospital: string;
  state: "justified" | "unreviewed" | "investigate";
  patients: string[];
  reasons: string[];
  records_here: number;
  records_elsewhere: number;
  requests: ReviewedRequestRow[];
  reviews: EmergencyReviewRow[];
  disputed: boolean;
};

export type HospitalErasure = {
  record: string;
  erased: boolean;
  time: number;
  reason: string;
};

export type HospitalIdentifierSystems = {
  systems: string[];
};

export type HospitalNamesakes = {
  namesakes: NamesakeRow[];
};

export type HospitalNodeFigures = {
  patients: number;
  records: number;
  bytes: number;
  unpublished: number;
  letters: number;
  log: number;
  sup: number;
  med: number;
  med_final: number;
  sup_time: number;
  publishes_again: number;
  votes_again: number;
  another_votes: boolean;
};

export type HospitalPatientRow = {
  patient: string;
  records: number;
  last: number | null;
  known_as: string | null;
  born?: string;
};

export type HospitalPatients = {
  patients: HospitalPatientRow[];
};

export type HospitalRecordRow = {
  place: string;
  htxm: string;
  patient: string;
  doctor: string;
  written: number;
  title: string;
  size: number;
  erased: boolean;
  erased_at?: number;
  erased_because?: string;
};

export type HospitalRecords = {
  records: HospitalRecordRow[];
};

export type HospitalStatus = {
  identity: string;
  patients: number;
  records: number;
  bytes: number;
  unpublished: number;
  letters: number;
  log: number;
  sup: number;
  med: number;
  med_final: number;
  sup_time: number;
  publishes_again: number;
  votes_again: number;
  another_votes: boolean;
  needs_resume: boolean;
  clock_jump: number;
  blobs: string;
  last_backup: number | null;
  certificate_expires: number | null;
  next_licence?: string;
  next_licence_expires?: number;
  ending_licences: EndingLicenceRow[];
  warnings: string[];
  licence_warning: string | null;
  contradictions: ContradictionRow[] | null;
};

export type KeptReview = {
  reviewer: string;
};

export type LeftOutRecord = {
  text: string;
  date: string;
  record: string;
  reason: "document" | "not_fetched" | "unreadable";
};

export type LicensedDoctorRow = {
  doctor: string;
  name: string;
  expires: number;
  devices: number[];
  revoked: boolean;
  state: "in_force" | "expired" | "revoked";
  revoked_until?: number;
};

export type LicensedDoctorsOutput = {
  doctors: LicensedDoctorRow[];
};

export type LogCheck = {
  ok: boolean;
  entries: number;
  consented: number;
  emergencies: number;
  handed_over: number;
  lost: LostPeriodRow[];
};

export type LoggedDoctors = {
  doctors: string[];
};

export type LostPeriodRow = {
  from: number;
  until: number;
};

export type MadeInvitation = {
  token: string;
  identity: string;
  expires: number;
  invitation?: string;
  link?: string;
  namesakes: NamesakeRow[];
};

export type MadeToken = {
  token: string;
  name: string;
  may: ("read" | "write" | "ask")[];
};

export type MasterShares = {
  handed_over: boolean;
  holders: string[];
  lacking: string[];
  phase: string;
  threshold: number;
  round: number;
  current: boolean;
};

export type MemberApplication = {
  file: string;
  fingerprint: string;
};

export type MemberChangeRow = {
  epoch: number;
  action: "join" | "rotate" | "leave" | "expel";
  hospital: string;
  time: number;
  height: number;
  sentence: string;
};

export type MemberKeyRotation = {
  rotates: number | null;
  done: boolean;
};

export type MemberMotionRow = {
  action: "join" | "rotate" | "leave" | "expel";
  hospital: string;
  approvers: string[];
  sentence: string;
};

export type MemberVote = {
  hospital: string;
  approvers: string[];
  quorum: number;
  done: boolean;
};

export type MetPatient = {
  patient: string;
  name: string | null;
  birth_date: string;
  records: number;
};

export type MetPatients = {
  patients: MetPatient[];
};

export type MissingRow = {
  hospital: string;
  place: string;
  title: string;
  why: string;
  reason: string;
};

export type NamesakeRow = {
  patient: string;
  known_as: string;
  born: string;
};

export type NoOutput = {
};

export type OfferedRecord = {
  place: string;
  title: string;
  date: string;
};

export type OpenedCase = {
  case: string;
  entries: CaseEntryRow[];
  ended: CaseEndedRow[];
  hospitals: CaseHospitalRow[];
  htxu: string;
  comparison?: ScanComparison;
};

export type OwnChart = {
  patient: ChartPatient;
  completeness: string[];
  gaps: string[];
  is_complete: boolean;
  unread_allergies: string[];
  unread_keywords: string[];
  set_aside: SetAsideEntries[];
  left_out: LeftOutRecord[];
  sections: ChartSection[];
  alerts: ChartLine[];
  directives: ChartLine[];
  implants: ChartLine[];
  pregnancy: ChartLine[];
  allergies: ChartLine[];
  medicines: ChartLine[];
  paused_medicines: ChartLine[];
  stopped_medicines: ChartLine[];
  problems: ChartLine[];
  results: ChartLine[];
  not_understood: ChartLine[];
  vital_signs: ChartLine[];
  planned_medicines: ChartLine[];
  past_medicines: ChartLine[];
  past_allergies: ChartLine[];
  past_problems: ChartLine[];
  immunizations: ChartLine[];
  procedures: ChartLine[];
  documents: ChartLine[];
  other_entries: ChartLine[];
  as_of: number | null;
  ips?: string;
};

export type PatientAccessRow = {
  time: number;
  sentence: string;
  doctor: string;
  doctor_of: string;
  hospital: string;
  purpose: string;
  kind: "consented" | "looked_up" | "opened" | "read";
  records: string[];
  titles: string[];
  reason: number;
  signed: boolean;
  on_sup: boolean;
  in_log: boolean;
  disputed: boolean;
  concern: "" | "not_answered" | "not_on_sup" | "not_granted" | "after_revocation" | "not_signed" | "other_log" | "other_records" | "not_in_force" | "too_many_uses" | "not_logged";
  grant?: string;
  htxu?: string;
  opened_by?: "card" | "scan" | "finger" | "right-thumb" | "right-index" | "right-middle" | "right-ring" | "right-little" | "left-thumb" | "left-index" | "left-middle" | "left-ring" | "left-little";
};

export type PatientAccessesOutput = {
  accesses: PatientAccessRow[];
  disputes: PatientDisputeRow[];
  complete: boolean;
  as_of?: number | null;
};

export type PatientDisputeOutput = {
  dispute: string;
  height: number;
  told: boolean;
};

export type PatientDisputeRow = {
  dispute: string;
  htxu: string;
  hospital: string;
  words: string;
  reply: string | null;
  answered: boolean;
};

export type PatientGrantRow = {
  number: number;
  grant: string;
  question: string | null;
  doctor: string;
  hospital: string;
  records: string[];
  purpose: string;
  expires: number;
  uses: number;
  sentence: string;
  used: number;
  state: "in_force" | "used_up" | "ended" | "being_revoked" | "revoked";
  revoked: boolean;
  dismissed: boolean | null;
};

export type PatientGrants = {
  grants: PatientGrantRow[];
  as_of: number | null;
};

export type PatientLocks = {
  patient: string;
  locks: ("card" | "scan" | "finger" | "right-thumb" | "right-index" | "right-middle" | "right-ring" | "right-little" | "left-thumb" | "left-index" | "left-middle" | "left-ring" | "left-little")[] | null;
};

export type PatientReadOutput = {
  file?: string;
  bytes?: number;
  media_type?: string;
  state?: "not on chain" | "in a block" | "anchored" | "erased";
  files?: string[];
  there_before?: number;
  erased?: number;
  missing?: number;
};

export type PatientReceiptOutput = {
  file: string;
  record: string;
  standing: "confirmed" | "open" | "lost";
  height: number;
};

export type PatientRecordRow = {
  place: string;
  hospital: string;
  htxm: string;
  title: string;
  date: string;
  heading: string;
  kind: string | null;
  media_type: string;
  size: number;
  doctor: string;
  written: number;
  state: "not on chain" | "in a block" | "anchored" | "erased";
  height: number | null;
  replaced_by: string | null;
  withdrawn: boolean;
  status: "current" | "corrected" | "withdrawn" | "unknown";
  excluded: boolean;
  indexed: boolean;
};

export type PatientRecordsOutput = {
  records: PatientRecordRow[];
  as_of: number | null;
};

export type PatientRequestRow = {
  number: number;
  question: string;
  sentence: string;
  doctor: string;
  works_at: string;
  dismissed: boolean | null;
  hospital: string;
  scope: string | null;
  passed_by: string | null;
  passed_by_works_at: string | null;
  purpose: string;
  words: string;
  hours: number;
  uses: number;
  records_there: OfferedRecord[];
};

export type PatientRequests = {
  requests: PatientRequestRow[];
  agreeing: string[];
  as_of: number | null;
};

export type PatientStatusOutput = {
  identity: string;
  relay: string;
  hospitals: string[];
  doctors: string[];
  records: number;
  anchored: number;
  questions: number;
  grants: number;
  unsent: number;
  slot: string;
  has_biometrics: boolean;
  not_in_index: number;
  last_backup: number | null;
  not_in_backup: string[];
  has_recovery_code: boolean;
  recoverable: boolean;
  sealed_backup: number | null;
  card_code: string;
  last_sync: number | null;
  warnings: string[];
  guarded_together: boolean;
  locks: ("card" | "scan" | "finger" | "right-thumb" | "right-index" | "right-middle" | "right-ring" | "right-little" | "left-thumb" | "left-index" | "left-middle" | "left-ring" | "left-little")[];
  locks_pending: boolean;
  locks_changed: number;
  found_by_number: boolean;
  found_by_name: boolean;
  unconfirmed_choices: string[];
  enrol_again: boolean;
  as_of: number | null;
};

export type PatientSyncOutput = {
  letters: number;
  refused: number;
  records: number;
  accesses: number;
  replies: number;
  questions: number;
  anchored: number;
  unconfirmed_exclusions: number;
  not_in_index: number;
  unsent: number;
  being_revoked: number;
  locks?: ("card" | "scan" | "finger" | "right-thumb" | "right-index" | "right-middle" | "right-ring" | "right-little" | "left-thumb" | "left-index" | "left-middle" | "left-ring" | "left-little")[];
  locks_pending?: boolean;
  locks_changed?: number;
  found_by_number?: boolean;
  found_by_name?: boolean;
  unconfirmed_choices?: string[];
  enrol_again: boolean;
  directory: string;
};

export type PatientVisitOutput = {
  hospital: string;
  state: "active";
  first: boolean;
  backed_up: boolean;
};

export type PlannedRow = {
  title: string;
  date: string;
  media_type: string;
  size: number;
  patient: string;
  resources: number;
  before: boolean;
  place?: string | null;
};

export type ProposedRecord = {
  record: string;
  hospital: string;
  title: string;
  date: string;
  contents: string;
  fits: boolean;
  proposed: boolean;
  sensitive: boolean;
  unread: boolean;
  note: string;
  updated_by: string[];
  problems: string[];
  dangers: string[];
};

export type PublishIndexOutput = {
  published: number;
  waiting: number;
};

export type PublishedNameOutput = {
  identity: string;
  name: string;
};

export type ReadmittedPatient = {
  patient: string;
  before: string;
  readmitted: boolean;
};

export type ReceivedRows = {
  records: FetchedRow[];
  missing: MissingRow[];
};

export type RecordProposal = {
  records: ProposedRecord[];
};

export type RecoveredWalletOutput = {
  recovered: string;
  entries: number;
  identity?: string;
};

export type RecoveryCodeOutput = {
  code: string;
  qr: string;
  left: number | null;
  places: string[];
  has_all: boolean;
};

export type ReferralRow = {
  question: string;
  patient: string;
  colleague: string;
  scope: string;
  purpose: string;
  asked: number;
  received: boolean;
  sentence: string;
};

export type RegisteredPatientName = {
  patient: string;
  known_as: string;
  born: string;
};

export type RenewOutput = {
  doctor: string;
  devices: number[];
  expires: number;
};

export type ResetPinOutput = {
  doctor: string;
  reset: boolean;
};

export type ResultMeasure = {
  part: string;
  amount: number;
  unit: string;
  low: number | null;
  high: number | null;
  comparator: string;
};

export type ResultSeries = {
  id: string;
  name: string;
  is_vital_sign: boolean;
  warnings: string[];
  latest: ResultValue;
  values: ResultValue[];
  other_names: string[];
  search_words: string;
};

export type ResultValue = {
  record: string;
  hospital: string;
  date: string;
  when: string;
  seconds: number | null;
  value: string;
  range: string;
  flag: "" | "low" | "high" | "abnormal" | "critical-low" | "critical-high" | "critical";
  labels: string[];
  remarks: string[];
  measures: ResultMeasure[];
};

export type ReviewedRequestRow = {
  htxu: string;
  time: number;
  kind: "consented" | "looked_up" | "opened" | "read" | "handed_over" | "sent_to_patient";
  here: boolean;
  patients: string[];
  records: AuditedRecordRow[];
  records_elsewhere: number;
};

export type RevokedConsent = {
  revoked: boolean;
  grant: string;
  grants: string[];
};

export type RevokedToken = {
  revoked: string;
};

export type SavedRecord = {
  file: string;
  bytes: number;
  media_type: string;
  state: "not on chain" | "in a block" | "anchored" | "erased";
};

export type SavedRecords = {
  files: string[];
  there_before: number;
  erased: number;
  missing: number;
};

export type ScanComparison = {
  holders: string[];
  sent: number;
  received: number;
  ms: number;
};

export type SentRequest = {
  question: string;
  patient: string;
  state?: "waits" | "granted" | "denied";
  words?: string;
  grant?: string | null;
  grants?: string[];
  records?: FetchedRow[];
  missing?: MissingRow[];
};

export type SetAsideEntries = {
  record: string;
  type: string;
  count: number;
  reason: "superseded" | "entered-in-error" | "outweighed";
};

export type StartOutput = {
  identity: string;
  hospital: string;
  folder: string;
  card?: string;
  device?: number;
  expires?: number;
};

export type Timeline = {
  records: TimelineRecord[];
  not_searched: number;
};

export type TimelineRecord = {
  record: string;
  hospital: string;
  date: string;
  title: string;
  contents: string;
  excerpts: string[];
  content: "fhir" | "document" | "notice" | "not_fetched" | "unreadable";
  file: string;
  doctor: string | null;
  written: number | null;
  is_own: boolean;
  is_delivered: boolean;
  verified: boolean;
  status: "current" | "corrected" | "withdrawn" | "unknown";
  status_text: string;
  corrected_by: string | null;
};

export type TokenRow = {
  id: string;
  name: string;
  may: ("read" | "write" | "ask")[];
  patients: string[];
  for: string;
  made: number;
  used: number | null;
};

export type TokenRows = {
  tokens: TokenRow[];
};

export type UnusedInvitationRow = {
  identity: string;
  known_as: string;
  expires: number;
  expired: boolean;
};

export type UnusedInvitations = {
  invitations: UnusedInvitationRow[];
};

export type UnusedSource = {
  source: string;
  why: string;
  entry?: number;
  resource?: string;
};

export type ViewAttachment = {
  title: string;
  type: string;
  data: string;
};

export type ViewEntry = {
  id: string;
  record: string;
  hospital: string;
  place: string;
  title: string;
  text: string;
  headline: string;
  name: string;
  type: string;
  codes: ChartCode[];
  status: "current" | "paused" | "planned" | "stopped" | "past" | "forbidden" | "not-done" | "refuted" | "cancelled" | "entered-in-error";
  certainty: "" | "confirmed" | "unconfirmed" | "provisional" | "differential" | "preliminary" | "corrected";
  criticality: "low" | "" | "high";
  flag: "" | "low" | "high" | "abnormal" | "critical-low" | "critical-high" | "critical";
  tone: "" | "warning" | "danger" | "ended";
  value: string;
  unit: string;
  range: string;
  labels: string[];
  warnings: string[];
  doses: [string, string][][];
  facts: [string, string][];
  notes: string[];
  date: string;
  when: string;
  earlier: EarlierEntry[];
  parts: ViewEntry[];
  attachments: ViewAttachment[];
};

export type ViewedContent = {
  facts: [string, string][];
  sections: ViewedSection[];
};

export type ViewedRecord = {
  record: string;
  status: "current" | "corrected" | "withdrawn" | "unknown";
  status_text: string;
  view: ViewedContent;
};

export type ViewedSection = {
  key: string;
  title: string;
  is_folded: boolean;
  entries: ViewEntry[];
};

export type WalletBackupOutput = {
  backup: string;
  entries: number;
  bytes: number;
};

export type WalletCounts = {
  records: number;
  anchored: number;
  questions: number;
  grants: number;
  unsent: number;
};

export type WelcomeStatusOutput = {
  folder: string;
  interrupted: boolean;
  link: string;
};

export type WriteOutput = {
  batch: number | null;
  patient: string;
  name: string;
  warnings: string[];
  records: WrittenRow[];
};

export type WrittenRow = {
  place: string | null;
  htxm: string;
  title: string;
  written?: number;
  before?: boolean;
  replaces?: string;
  replaced_by?: string;
  withdraws?: string;
  withdrawn_by?: string;
};

export type WrittenRows = {
  records: WrittenRow[];
};
