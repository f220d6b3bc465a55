// Made by `caduceus api types`: what the operations take and return (POST /api/v1/PARTY/OPERATION).

export type PatientInputs = {
  /** Show the wallet's contents, pending work and the age of its backup */
  "status": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** List the hospitals and their doctors by name */
  "directory": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** The version of an earlier answer: list nothing if it is still current */
    "known"?: string;
  };
  /** Link to a hospital; if already linked, update your mailbox address there and have your records resent */
  "visit": {
    /** The hospital's account name, such as h2 */
    "hospital": string;
  };
  /** Show whom a front desk's code is for, without using it */
  "check-code": {
    /** The invitation from your hospital, as text, a link or a file */
    "invitation": string;
  };
  /** Use a front desk's code to link to its hospital, or to get your records there back */
  "use-code": {
    /** The invitation from your hospital, as text, a link or a file */
    "invitation": string;
    /** Confirm that the code and the wallet are the same person's, although the names do not show it */
    "yes"?: boolean;
  };
  /** Receive and send pending messages */
  "sync": {
    /** This device's name in the list of your devices */
    "device"?: string;
  };
  /** Show where your notifications are sent */
  "notifications": {};
  /** Turn notifications on or off */
  "notify": {
    /** Send a confirmation code to this e-mail address */
    "email"?: string;
    /** The code from that message; turns on notifications by e-mail */
    "code"?: string;
    /** For the web app: the endpoint of a browser's push subscription */
    "push"?: string;
    /** For the web app: its p256dh key and then its auth value, in hex */
    "push-keys"?: string;
    /** What to turn off: email, push, or one browser's id */
    "off"?: string;
    /** Send a test notification */
    "test"?: boolean;
  };
  /** List the phones and computers that can open your records */
  "devices": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** List your records, with date, hospital, title and status on the chain */
  "records": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Fail if the records' status cannot be checked on MED */
    "verify"?: boolean;
    /** Show at most this many, newest first */
    "newest"?: number;
    /** Only the records that contain all of these words */
    "search"?: string;
    /** Only these records, such as h1:1.1,h2:1.2 */
    "only"?: string[];
    /** Only recent records that you have not marked as seen */
    "new"?: boolean;
    /** Also say what each record contains */
    "describe"?: boolean;
  };
  /** Mark new records, emergency accesses or answers as seen */
  "seen": {
    /** Record numbers, such as h1:1.1,h2:1.2 */
    "records"?: string[];
    /** The ids of emergency accesses, from caduceus patient accesses */
    "emergencies"?: string[];
    /** The ids of disputed accesses whose answers you have read */
    "answers"?: string[];
  };
  /** Set the name on your emergency card, if no hospital has registered one */
  "name": {
    /** Your name; without it, the name is removed */
    "name"?: string;
  };
  /** Save your records as files */
  "read": {
    /** The record number, such as h2:1.2, or 1.2 if that is unambiguous */
    "record"?: string;
    /** Save all your records */
    "all"?: boolean;
    /** The file to create; with --all, a directory */
    "out": string;
  };
  /** Save a receipt with which anyone can verify that a record is unchanged */
  "receipt": {
    /** The record number, such as h2:1.2, or 1.2 if that is unambiguous */
    "record": string;
    /** The receipt file to create */
    "out": string;
  };
  /** Summarise your records: alerts, allergies, medicines, problems and results */
  "summary": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Also export an International Patient Summary (IPS, FHIR R4) to this new file */
    "ips"?: string;
    /** Leave out what you have excluded from emergency access */
    "emergency"?: boolean;
  };
  /** List your results and vital signs over time, with their ranges */
  "results": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Only tests whose name contains this text */
    "test"?: string;
  };
  /** Show one FHIR record as readable text, with its status */
  "show": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** The record number, such as h2:1.2 */
    "record": string;
  };
  /** List the consent requests that are waiting for your answer */
  "requests": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Show which records match a consent request, and what each contains */
  "proposal": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** The request's id, or its number in caduceus patient requests */
    "question"?: string;
    /** Without a request: show what each of your records contains */
    "all"?: boolean;
  };
  /** Decline a consent request */
  "deny": {
    /** The request's id, or its number in caduceus patient requests */
    "question"?: string;
    /** A message for the doctor */
    "words"?: string;
  };
  /** Let a doctor read selected records for a limited time */
  "grant": {
    /** The request's id, or its number in caduceus patient requests */
    "question"?: string;
    /** Without a request: the doctor's account name or public file */
    "doctor"?: string;
    /** Without a request: the public file or licence that the doctor gave you */
    "card"?: string;
    /** Without a request: the hospital that stores the records */
    "hospital"?: string;
    /** Without a request: the purpose of the access */
    "purpose"?: string;
    /** The records to share, such as h1:1.1,h2:1.2; by default those from caduceus patient proposal */
    "records"?: string;
    /** Share these records as well */
    "add"?: string;
    /** Do not share these records */
    "without"?: string;
    /** Share records even without the later ones that stop or correct them */
    "without-updates"?: boolean;
    /** How many hours the access lasts; by default as long as the doctor requested */
    "hours"?: number;
    /** How many seconds the access lasts */
    "seconds"?: number;
    /** How many times the records may be fetched; by default as requested, or once */
    "uses"?: number;
    /** Share even if the doctor's hospital has dismissed them */
    "yes"?: boolean;
  };
  /** List the access that you have granted, with its use and status */
  "grants": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Revoke a grant, and wait for the hospital to confirm it */
  "revoke": {
    /** The grant's id, or its number in caduceus patient grants */
    "grant"?: string;
  };
  /** See who opened your records, when and why; the hospitals' audit logs are checked against SUP */
  "accesses": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Show at most this many, newest first */
    "newest"?: number;
  };
  /** Dispute an emergency access to your records */
  "dispute": {
    /** The id of the emergency access, from caduceus patient accesses */
    "htxu"?: string;
    /** Your objection, which is sent to the hospital that endorsed the access */
    "words": string;
  };
  /** Tell a record's hospital that the record is wrong */
  "error-report": {
    /** The record's number, such as h1:1.2 */
    "record": string;
    /** What is wrong, and what it should say */
    "words": string;
  };
  /** List your error reports and the hospitals' answers */
  "error-list": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Mark a hospital's answer as read */
  "error-seen": {
    /** The report's id or its prefix */
    "report": string;
  };
  /** Add a photo or PDF to your records, marked as provided by you */
  "document-add": {
    /** A JPEG, PNG or PDF file of up to 25 MiB */
    "file": string;
    /** Which of your hospitals is to store it */
    "hospital": string;
    /** What it is, in a few words */
    "title": string;
    /** The day that it is about, such as 2024-03-15; today by default */
    "date"?: string;
  };
  /** Have the hospital erase a document that you added */
  "document-withdraw": {
    /** The record's number, such as h1:1.2 */
    "record": string;
  };
  /** Enrol a finger or scan that unlocks your records in an emergency */
  "biometrics-enrol": {
    /** Which finger, such as right-index or left-thumb */
    "finger"?: string;
    /** Images of one finger, or a directory of them; or scan files, in the order of enrolment */
    "scan": string[];
    /** A hospital that will store your protected emergency key (keyslot) */
    "holder"?: string[];
    /** Remove all cards, fingers and scans that you set up before */
    "replace"?: boolean;
  };
  /** Add your records to your encrypted emergency index on MED */
  "publish": {
    /** How many seconds to wait for the public chain (MED) */
    "patience"?: number;
  };
  /** Create or show the card that unlocks your records in an emergency */
  "emergency-card": {
    /** Create a new card, which cancels the old one */
    "new"?: boolean;
    /** Only show the card, if there is one */
    "offline"?: boolean;
    /** Write the code to this file instead of showing it */
    "out"?: string;
    /** Remove all cards, fingers and scans that you set up before */
    "replace"?: boolean;
    /** How many seconds to wait for the public chain (MED) */
    "patience"?: number;
  };
  /** Enrol a finger that the front desk has scanned */
  "emergency-finger": {
    /** A file with the front desk's code */
    "code": string;
    /** Remove all cards, fingers and scans that you set up before */
    "replace"?: boolean;
    /** How many seconds to wait for the public chain (MED) */
    "patience"?: number;
  };
  /** Stop a card or finger from unlocking your records */
  "emergency-remove": {
    /** What to remove: card, scan, or a finger such as right-index */
    "lock": string;
    /** How many seconds to wait for the public chain (MED) */
    "patience"?: number;
  };
  /** Let doctors find you without your card; your fingerprint then confirms who you are */
  "emergency-lookup": {
    /** The number of an identity card, passport or insurance card */
    "id-number"?: string;
    /** The full name, as on an identity document */
    "name"?: string;
    /** The birth date that goes with the name: 1948-01-31 */
    "born"?: string;
    /** Turn the lookup off */
    "off"?: boolean;
  };
  /** Exclude a record or a hospital from emergency access */
  "exclude": {
    /** A record, with all its versions: h2:1.2 */
    "record"?: string;
    /** A hospital, with all your current and future records there */
    "hospital"?: string;
    /** Confirm that you have read the warning */
    "yes"?: boolean;
  };
  /** Allow emergency access to an excluded record or hospital again */
  "include": {
    /** A record, with all its versions: h2:1.2 */
    "record"?: string;
    /** A hospital, with all your current and future records there */
    "hospital"?: string;
  };
  /** List what you have excluded from emergency access */
  "exclusions": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Also show the effect of excluding this record: h2:1.2 */
    "record"?: string;
    /** Also show the effect of excluding this hospital */
    "hospital"?: string;
  };
  /** Back up the wallet to one file, encrypted with its passphrase */
  "backup": {
    /** The file to create, outside the data directory and preferably on another disk */
    "out": string;
  };
  /** Show your recovery code, and which hospitals store your recovery backup */
  "recovery": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Create a new code and cancel the old one, for example if someone has seen it */
    "new"?: boolean;
  };
};

export type PatientOperations = {
  "status": { input: PatientInputs["status"]; report: PatientStatusOutput; writes: false };
  "directory": { input: PatientInputs["directory"]; report: DirectoryOutput; writes: false };
  "visit": { input: PatientInputs["visit"]; report: PatientVisitOutput; writes: true };
  "check-code": { input: PatientInputs["check-code"]; report: CheckedDeskCode; writes: false };
  "use-code": { input: PatientInputs["use-code"]; report: UsedDeskCode; writes: true };
  "sync": { input: PatientInputs["sync"]; report: PatientSyncOutput; writes: true };
  "notifications": { input: PatientInputs["notifications"]; report: NotificationsOutput; writes: false };
  "notify": { input: PatientInputs["notify"]; report: NotificationsOutput; writes: true };
  "devices": { input: PatientInputs["devices"]; report: PatientDevices; writes: false };
  "records": { input: PatientInputs["records"]; report: PatientRecordsOutput; writes: false };
  "seen": { input: PatientInputs["seen"]; report: SeenMarks; writes: true };
  "name": { input: PatientInputs["name"]; report: TypedOwnName; writes: true };
  "read": { input: PatientInputs["read"]; report: PatientReadOutput; writes: false };
  "receipt": { input: PatientInputs["receipt"]; report: PatientReceiptOutput; writes: false };
  "summary": { input: PatientInputs["summary"]; report: OwnChart; writes: false };
  "results": { input: PatientInputs["results"]; report: OwnResults; writes: false };
  "show": { input: PatientInputs["show"]; report: ViewedRecord; writes: false };
  "requests": { input: PatientInputs["requests"]; report: PatientRequests; writes: false };
  "proposal": { input: PatientInputs["proposal"]; report: RecordProposal; writes: false };
  "deny": { input: PatientInputs["deny"]; report: DeniedRequest; writes: true };
  "grant": { input: PatientInputs["grant"]; report: GivenConsent; writes: true };
  "grants": { input: PatientInputs["grants"]; report: PatientGrants; writes: false };
  "revoke": { input: PatientInputs["revoke"]; report: RevokedConsent; writes: true };
  "accesses": { input: PatientInputs["accesses"]; report: PatientAccessesOutput; writes: false };
  "dispute": { input: PatientInputs["dispute"]; report: PatientDisputeOutput; writes: true };
  "error-report": { input: PatientInputs["error-report"]; report: ReportedError; writes: true };
  "error-list": { input: PatientInputs["error-list"]; report: OwnErrorReportList; writes: false };
  "error-seen": { input: PatientInputs["error-seen"]; report: NoOutput; writes: true };
  "document-add": { input: PatientInputs["document-add"]; report: AddedDocument; writes: true };
  "document-withdraw": { input: PatientInputs["document-withdraw"]; report: NoOutput; writes: true };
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
  /** Receive messages, and send pending messages and signed records */
  "sync": {};
  /** Show your licence, pending work and any warnings */
  "status": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Preview the records that files would produce, and check the patient match; nothing is written */
  "check": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The patient's name; by default taken from the first records written for this card */
    "patient-name"?: string;
    /** Write the records even if they appear to belong to another patient */
    "yes"?: boolean;
    /** The files to import and write: text, images, documents or FHIR */
    "files"?: string[];
    /** The title of a file that is not FHIR, such as a text or an image */
    "title"?: string;
    /** The date to put before the title: 2023, 2023-05 or 2023-05-17 */
    "date"?: string;
    /** A keyword by which emergency doctors can find the record, such as an allergy */
    "keyword"?: string[];
    /** Instead of files: a directory created by caduceus emr import */
    "emr"?: string;
    /** Only these records, by position in index.json, counting from 0: 0,3,4 */
    "only"?: number[];
  };
  /** Write records for a patient who is linked to your hospital */
  "write": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The patient's name; by default taken from the first records written for this card */
    "patient-name"?: string;
    /** Write the records even if they appear to belong to another patient */
    "yes"?: boolean;
    /** The files to import and write: text, images, documents or FHIR */
    "files"?: string[];
    /** The title of a file that is not FHIR, such as a text or an image */
    "title"?: string;
    /** The date to put before the title: 2023, 2023-05 or 2023-05-17 */
    "date"?: string;
    /** A keyword by which emergency doctors can find the record, such as an allergy */
    "keyword"?: string[];
    /** Instead of files: a directory created by caduceus emr import */
    "emr"?: string;
    /** Only these records, by position in index.json, counting from 0: 0,3,4 */
    "only"?: number[];
    /** Also write files that you have already written for this patient */
    "again"?: boolean;
  };
  /** List the records that you have written for a patient */
  "written": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Replace one of your records with a corrected version */
  "correct": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The patient's name; by default taken from the first records written for this card */
    "patient-name"?: string;
    /** Write the records even if they appear to belong to another patient */
    "yes"?: boolean;
    /** The number of the incorrect record, such as 1.2, from caduceus doctor written */
    "record": string;
    /** The files to import and write: text, images, documents or FHIR */
    "files"?: string[];
    /** The title of a file that is not FHIR, such as a text or an image */
    "title"?: string;
    /** The date to put before the title: 2023, 2023-05 or 2023-05-17 */
    "date"?: string;
    /** A keyword by which emergency doctors can find the record, such as an allergy */
    "keyword"?: string[];
    /** Instead of files: a directory created by caduceus emr import */
    "emr"?: string;
    /** Only these records, by position in index.json, counting from 0: 0,3,4 */
    "only"?: number[];
  };
  /** Withdraw one of your records without replacing it */
  "withdraw": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The patient's name; by default taken from the first records written for this card */
    "patient-name"?: string;
    /** Write the records even if they appear to belong to another patient */
    "yes"?: boolean;
    /** The number of the incorrect record, such as 1.2, from caduceus doctor written */
    "record": string;
    /** The reason for the withdrawal, shown to the patient and their doctors */
    "reason": string;
  };
  /** Request a patient's consent to read records */
  "ask": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** Request only this hospital's records, such as h2; by default those of all the patient's hospitals */
    "hospital"?: string;
    /** The topics that you need; by default the summary, or all records if you give a period */
    "topics"?: ("summary" | "all" | "allergies" | "alerts" | "medicines" | "problems" | "results" | "vitals" | "procedures" | "immunizations" | "documents" | "other")[];
    /** The period's first year, month or day: 2020-03 */
    "from"?: string;
    /** The period's last year, month or day */
    "to"?: string;
    /** Pass the request on to this doctor, who gets the answer: dr-chen.h2 */
    "colleague"?: string;
    /** The purpose, in a word or two */
    "purpose": string;
    /** A message for the patient: what you would like to read, and why */
    "words"?: string;
    /** How many hours of access to request */
    "hours"?: number;
    /** How many times you need to fetch the records */
    "uses"?: number;
    /** The directory in which to save the records */
    "out"?: string;
    /** Wait for the answer, and fetch the records if the patient consents */
    "wait"?: boolean;
    /** Stop waiting after this many minutes; by default when the request expires */
    "minutes"?: number;
  };
  /** List your granted, declined and unanswered consent requests */
  "grants": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Fetch the records of a grant, and verify them against the chain */
  "fetch": {
    /** The grant's id or its prefix */
    "grant": string;
    /** Only these records of the grant: 1.1,1.3 */
    "records"?: string[];
    /** The directory in which to save the records */
    "out": string;
    /** Resend this grant's latest request unchanged */
    "again"?: boolean;
    /** Fetch the records even if they are already in the directory; this counts as a use */
    "new"?: boolean;
  };
  /** Unlock a patient's emergency index with their emergency card or fingerprint */
  "emergency-open": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** Which finger, such as right-index or left-thumb */
    "finger"?: string;
    /** Images of one finger, or a directory of them; or scan files, in the order of enrolment */
    "scan"?: string[];
    /** A file with the emergency card's code, which also identifies the patient */
    "card"?: string;
    /** The reason that the patient sees, as a number or name: 1 unconscious, 2 injury, 3 heart, 4 stroke, 5 breathing, 6 allergy, 7 poisoning, 8 confused, 9 other */
    "reason": string;
    /** your PIN for emergencies */
    "pin"?: string;
  };
  /** List your open emergency accesses and their records */
  "emergency-cases": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Ask the patient's hospitals again for records that the index lacks */
  "emergency-refresh": {
    /** The id from caduceus doctor emergency open, or its prefix */
    "case": string;
  };
  /** Fetch records from an unlocked index, and show a summary and the files */
  "emergency-read": {
    /** The id from caduceus doctor emergency open, or its prefix */
    "case": string;
    /** The records to fetch, such as h2:1.1,h3:2.4 */
    "records"?: string[];
    /** Fetch all records with a keyword that contains this text */
    "keyword"?: string[];
    /** Fetch all records in the index */
    "all"?: boolean;
    /** The directory in which to save the records */
    "out": string;
    /** your PIN for emergencies */
    "pin"?: string;
  };
  /** Check the quality of one fingerprint image, from a file or this computer's reader */
  "finger-touch": {
    /** The fingerprint image; by default the reader is used */
    "picture"?: string;
  };
  /** Find a patient without a card; the search is recorded, and the patient sees it */
  "emergency-find": {
    /** The number of an identity card, passport or insurance card */
    "id-number"?: string;
    /** The full name, as on an identity document */
    "name"?: string;
    /** The birth date that goes with the name: 1948-01-31 */
    "born"?: string;
    /** The reason that the patient sees, as a number or name: 1 unconscious, 2 injury, 3 heart, 4 stroke, 5 breathing, 6 allergy, 7 poisoning, 8 confused, 9 other */
    "reason": string;
    /** your PIN for emergencies */
    "pin"?: string;
  };
  /** Show which fingers a patient has enrolled, and whether they have an emergency card */
  "emergency-locks": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
  };
  /** Summarise a patient's fetched records: alerts, allergies, medicines, problems and results */
  "chart": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** Instead of a patient: the id from caduceus doctor emergency open */
    "case"?: string;
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Show only current entries, without the history or the list of records */
    "brief"?: boolean;
  };
  /** Show one FHIR record as readable text, with its status */
  "show": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The record number, such as h2:1.2 */
    "record": string;
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** List the patients whose cards you have seen */
  "patients": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Add a patient to your list from their card */
  "meet": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The name to show until the patient's records provide one */
    "name"?: string;
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Write and sign a clinical note */
  "note": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The time with its zone, such as 2026-11-30T14:05:00+08:00; by default now, in UTC */
    "time"?: string;
    /** The note's text */
    "text": string;
    /** The note's title, which the hospital's front desk can also see */
    "title"?: string;
  };
  /** Record an allergy */
  "allergy": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The time with its zone, such as 2026-11-30T14:05:00+08:00; by default now, in UTC */
    "time"?: string;
    /** What the patient is allergic to */
    "substance": string;
    /** The allergic reaction */
    "reaction"?: string;
    /** Use high if the allergy can be life-threatening; omit this if unknown */
    "criticality"?: "high" | "low";
    /** Mark the allergy as unconfirmed */
    "suspected"?: boolean;
  };
  /** Record the start of a medicine; nothing is sent to a pharmacy */
  "prescribe": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The time with its zone, such as 2026-11-30T14:05:00+08:00; by default now, in UTC */
    "time"?: string;
    /** The medicine's name and strength */
    "medicine": string;
    /** The dose, frequency and route */
    "dosage": string;
    /** The duration in days; by default until it is stopped */
    "days"?: number;
    /** The reason, shown to the patient and their other doctors */
    "reason"?: string;
  };
  /** Stop a medicine in the chart, whichever hospital started it */
  "stop": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The time with its zone, such as 2026-11-30T14:05:00+08:00; by default now, in UTC */
    "time"?: string;
    /** The chart entry's id, or a unique part of its name */
    "entry": string;
    /** The reason, shown to the patient and their other doctors */
    "reason"?: string;
  };
  /** Mark a problem in the chart as resolved */
  "resolve": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The time with its zone, such as 2026-11-30T14:05:00+08:00; by default now, in UTC */
    "time"?: string;
    /** The chart entry's id, or a unique part of its name */
    "entry": string;
    /** The reason, shown to the patient and their other doctors */
    "reason"?: string;
  };
  /** Save or delete a draft */
  "draft-save": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** The form that the draft belongs to */
    "form": "note" | "allergy" | "prescribe" | "stop" | "resolve";
    /** The draft's contents; omit this to delete the draft */
    "text"?: string;
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** List your unsigned drafts */
  "draft-list": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** List a patient's results and vital signs over time, with their ranges */
  "results": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** Instead of a patient: the id from caduceus doctor emergency open */
    "case"?: string;
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Only tests whose name contains this text */
    "test"?: string;
  };
  /** List a patient's records from all hospitals, or search their contents */
  "timeline": {
    /** The file with the patient's card */
    "patient"?: string;
    /** Instead of a card: the patient's name or id, from caduceus doctor patients */
    "known"?: string;
    /** Instead of a patient: the id from caduceus doctor emergency open */
    "case"?: string;
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** Only the records that contain all of these words */
    "search"?: string;
  };
  /** List the hospitals and their doctors by name */
  "directory": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** The version of an earlier answer: list nothing if it is still current */
    "known"?: string;
  };
  /** Set the PIN with which you confirm emergency access */
  "pin": {
    /** your PIN for emergencies */
    "pin"?: string;
  };
  /** Create a FHIR API token, which is shown only once */
  "token-make": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** A name for the program that will use the token */
    "name": string;
    /** The token's permissions: read records, write records, or ask for consent */
    "may": ("read" | "write" | "ask")[];
    /** Limit the token to this patient: a name or id from caduceus doctor patients */
    "known"?: string[];
  };
  /** List the tokens, with their permissions and last use */
  "token-list": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
  };
  /** Revoke a token immediately */
  "token-revoke": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** The token's id or its prefix, from caduceus doctor token list */
    "token": string;
  };
  /** Back up your data directory to one file, encrypted with its passphrase */
  "backup": {
    /** The file to create, outside the data directory and preferably on another disk */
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
  /** Issue a licence to a doctor */
  "hire": {
    /** The doctor's public file */
    "doctor": string;
    /** The number of the doctor's device; each device needs its own. 0 by default */
    "device"?: number;
    /** How many days the licence is valid */
    "days"?: number;
    /** The licence file to create */
    "out": string;
    /** The doctor's name as patients see it, in English */
    "full-name"?: string;
    /** The doctor's name as patients see it, in Chinese */
    "full-name-zh"?: string;
    /** The doctor's speciality in English */
    "speciality"?: string;
    /** The doctor's speciality in Chinese */
    "speciality-zh"?: string;
  };
  /** List the hospital's doctors, with licence expiry and revocation status */
  "doctors": {
    /** The consortium's genesis file; by default the one in the data directory */
    "genesis"?: string;
    /** A node to query, as h2=HOST:PORT; several are tried in turn. By default the hospital's own comes first */
    "node"?: string[];
  };
  /** Renew a doctor's licence; the doctor's app collects it automatically */
  "renew": {
    /** The doctor's account name, from caduceus hospital doctors */
    "doctor": string;
    /** How many days the new licence is valid, from today */
    "days"?: number;
  };
  /** Dismiss a doctor, ending their access at every hospital */
  "revoke": {
    /** The consortium's genesis file; by default the one in the data directory */
    "genesis"?: string;
    /** A node to query, as h2=HOST:PORT; several are tried in turn. By default the hospital's own comes first */
    "node"?: string[];
    /** The doctor's account name, from caduceus hospital doctors */
    "doctor"?: string;
    /** Identify the doctor by a licence file; licences that expire later are also affected */
    "licence"?: string;
  };
  /** Take a doctor off the revocation list */
  "reinstate": {
    /** The consortium's genesis file; by default the one in the data directory */
    "genesis"?: string;
    /** A node to query, as h2=HOST:PORT; several are tried in turn. By default the hospital's own comes first */
    "node"?: string[];
    /** The doctor's account name, from caduceus hospital doctors */
    "doctor"?: string;
    /** Identify the doctor by a licence file; licences that expire later are also affected */
    "licence"?: string;
  };
  /** Check the quality of one fingerprint image, from a file or this computer's reader */
  "finger-touch": {
    /** The fingerprint image; by default the reader is used */
    "picture"?: string;
  };
  /** Turn four fingerprint images into a code with which the patient enrols the finger */
  "finger-code": {
    /** Which finger, such as right-index or left-thumb */
    "finger"?: string;
    /** Images of one finger, or a directory of them; or scan files, in the order of enrolment */
    "scan": string[];
  };
  /** Create an invitation for a patient or a doctor */
  "invite": {
    /** The enrolment authority's HOST:PORT; by default taken from the network file */
    "authority"?: string;
    /** The new member's role; miners and hospitals can be invited only after the hand-over */
    "role": "doctor" | "patient" | "miner" | "hospital";
    /** The account name (a-z, 0-9, dots and hyphens); a patient gets a random one */
    "name"?: string;
    /** The doctor's name as patients see it, in English */
    "full-name"?: string;
    /** The doctor's name as patients see it, in Chinese */
    "full-name-zh"?: string;
    /** The doctor's speciality in English */
    "speciality"?: string;
    /** The doctor's speciality in Chinese */
    "speciality-zh"?: string;
    /** The key version; increase it by one when someone enrols again */
    "version"?: number;
    /** How many days a doctor's licence is valid; 365 by default */
    "days"?: number;
    /** The patient's name, which only this hospital sees */
    "known-as"?: string;
    /** The patient's date of birth, such as 1950-03-02, which only this hospital sees */
    "born"?: string;
    /** The full id of a registered patient: the code gives their records here to the app that uses it */
    "patient"?: string;
    /** How you identified the patient, and what happened: it appears in their notice */
    "reason"?: string;
    /** The patient's medical record number: SYSTEM|VALUE, or VALUE in the first declared system */
    "number"?: string[];
    /** The name of the person who holds the app and acts for the patient */
    "representative"?: string;
    /** The representative's relationship to the patient */
    "relationship"?: "parent" | "guardian" | "carer" | "spouse" | "relative" | "other";
    /** The day on which the representation ends, such as 2030-01-31; for a child, majority at the latest */
    "until"?: string;
    /** The age at which a child takes over; 18 by default */
    "majority"?: number;
    /** Save the invitation to this file; deliver it over a private channel */
    "out"?: string;
  };
  /** Show the node's storage, its progress on both chains, and any warnings */
  "status": {};
  /** Verify the audit log, and check it against SUP */
  "audit": {
    /** Verify every entry again, not only the new ones */
    "all"?: boolean;
  };
  /** Show the audit log: who accessed which records, and on what basis */
  "log": {
    /** Only entries after this number */
    "after"?: number;
    /** Show at most this many, newest first */
    "newest"?: number;
    /** Continue the same search where it stopped */
    "cursor"?: string;
    /** Stop after a few thousand rows were searched, and print a cursor */
    "quick"?: boolean;
    /** List the records that were sent to their own patients instead */
    "to-patients"?: boolean;
    /** The first day, in local time: 2026-12-01; or milliseconds since 1970 */
    "from"?: string;
    /** The last day, in local time; or milliseconds since 1970 */
    "to"?: string;
    /** Only this doctor: an account name or its prefix */
    "doctor"?: string;
    /** Only this patient: a patient id or its prefix */
    "patient"?: string;
    /** Only this kind of access; emergency covers looked_up, opened and read */
    "kind"?: "consented" | "emergency" | "looked_up" | "opened" | "read" | "handed_over" | "sent_to_patient";
    /** Print CSV for a spreadsheet */
    "csv"?: boolean;
  };
  /** List the doctors, from any hospital, who appear in the audit log or in emergency accesses */
  "logged-doctors": {};
  /** List emergency accesses to this hospital's records or by its doctors */
  "emergencies": {
    /** The first day, in local time: 2026-12-01; or milliseconds since 1970 */
    "from"?: string;
    /** The last day, in local time; or milliseconds since 1970 */
    "to"?: string;
    /** Only this doctor: an account name or its prefix */
    "doctor"?: string;
    /** Only this patient: a patient id or its prefix */
    "patient"?: string;
    /** Only those that are unreviewed or need investigation */
    "open"?: boolean;
    /** Show at most this many, newest first */
    "newest"?: number;
    /** Continue the same search where it stopped */
    "cursor"?: string;
    /** Stop after a few thousand rows were searched, and print a cursor */
    "quick"?: boolean;
  };
  /** Mark an emergency access as justified or as needing investigation */
  "review": {
    /** The id of the access, from caduceus hospital emergencies */
    "emergency": string;
    /** The outcome of the review */
    "verdict": "justified" | "investigate";
    /** What you checked or found */
    "note"?: string;
    /** Your name; the staff portal uses the name of the signed-in user */
    "reviewer"?: string;
    /** How many requests the access had when you checked; the review is refused if that has changed */
    "requests"?: number;
  };
  /** List unused invitations for patients and doctors */
  "invitations": {};
  /** Find registered patients with the same name and birth date */
  "namesakes": {
    /** The name to look for; case, accents and word order are ignored */
    "known-as": string;
    /** The birth date to look for: 1950-03-02 */
    "born": string;
  };
  /** Reset a doctor's emergency access PIN, so that they can choose a new one */
  "reset-pin": {
    /** The doctor's account name, from caduceus hospital doctors */
    "doctor": string;
  };
  /** Set a patient's name and date of birth in this hospital's register */
  "name-patient": {
    /** The full patient id, as on the patient's card */
    "patient": string;
    /** The patient's name, for this hospital's staff */
    "known-as": string;
    /** The patient's date of birth: 1950-03-02 */
    "born"?: string;
  };
  /** Record who acts for a patient, or end the representation */
  "represent": {
    /** The full patient id, as on the patient's card */
    "patient": string;
    /** The name of the person who holds the app and acts for the patient */
    "representative"?: string;
    /** The representative's relationship to the patient */
    "relationship"?: "parent" | "guardian" | "carer" | "spouse" | "relative" | "other";
    /** The day on which the representation ends, such as 2030-01-31; for a child, majority at the latest */
    "until"?: string;
    /** The age at which a child takes over; 18 by default */
    "majority"?: number;
    /** End the representation now: the representative's keys and grants stop working */
    "end"?: boolean;
    /** Withdraw an entry made by mistake: the keys count as the patient's own */
    "withdraw"?: boolean;
  };
  /** Find records by patient, doctor, date or title */
  "records": {
    /** Only this patient: a patient id or its prefix */
    "patient"?: string;
    /** Only this author: an account name or its prefix */
    "doctor"?: string;
    /** Only records written on or after this date: 2026-12-01 */
    "since"?: string;
    /** Only records with this word in the title */
    "title"?: string;
    /** Show at most this many, newest first */
    "newest"?: number;
    /** Continue the same search where it stopped */
    "cursor"?: string;
    /** Stop after a few thousand rows were searched, and print a cursor */
    "quick"?: boolean;
  };
  /** List the registered patients and their record counts */
  "patients": {
    /** Only this patient: a patient id or its prefix */
    "patient"?: string;
    /** The beginnings of a name's words or of a birth date: lee ann 1950-03 */
    "name"?: string;
    /** Show at most this many patients */
    "most"?: number;
    /** Continue the same search where it stopped */
    "cursor"?: string;
    /** Stop after a few thousand rows were searched, and print a cursor */
    "quick"?: boolean;
    /** Only the patients with these whole ids */
    "id"?: string[];
  };
  /** Permanently erase a record by destroying its key and salt */
  "erase": {
    /** The record number, such as 1.24, with --patient; or the record's id on MED (htxM) or its prefix */
    "record"?: string;
    /** The record's patient: a patient id or its prefix */
    "patient"?: string;
    /** Who ordered the erasure, and why; this appears in the patient's receipt */
    "reason": string;
  };
  /** Show or set the identifier (MRN) systems used to match this hospital's patients */
  "identifiers": {
    /** A system's URI, then its other spellings: URI|OID|AUTHORITY|(none). The given systems replace the current list */
    "system"?: string[];
    /** Clear the list */
    "none"?: boolean;
  };
  /** List or find patients' medical record numbers */
  "numbers": {
    /** The full patient id, as on the patient's card */
    "patient"?: string;
    /** Find who has this number: SYSTEM|VALUE, or VALUE in any system */
    "number"?: string;
    /** Show only the declared systems */
    "systems"?: boolean;
  };
  /** Bind a medical record number to a registered patient */
  "bind-number": {
    /** The full patient id, as on the patient's card */
    "patient": string;
    /** The patient's medical record number: SYSTEM|VALUE, or VALUE in the first declared system */
    "number": string;
  };
  /** Remove a medical record number from a patient; their records stay */
  "unbind-number": {
    /** The full patient id, as on the patient's card */
    "patient": string;
    /** The patient's medical record number: SYSTEM|VALUE, or VALUE in the first declared system */
    "number"?: string;
    /** Remove all of the patient's numbers */
    "all"?: boolean;
  };
  /** List the EHR's patient merges that staff must check */
  "refused-merges": {};
  /** Take a refused merge off the list once it is dealt with */
  "dismiss-merge": {
    /** The merge's id, as refused-merges shows it */
    "merge": string;
  };
  /** List the hospitals and their doctors by name */
  "directory": {
    /** Use only local data, without contacting the network */
    "offline"?: boolean;
    /** The version of an earlier answer: list nothing if it is still current */
    "known"?: string;
  };
  /** Publish or replace the hospital's name, address and telephone number */
  "profile": {
    /** The hospital's name in English */
    "name"?: string;
    /** The hospital's name in Chinese */
    "name-zh"?: string;
    /** The street address in English */
    "address"?: string;
    /** The street address in Chinese */
    "address-zh"?: string;
    /** The number that patients and other hospitals call */
    "telephone"?: string;
  };
  /** Publish or replace a doctor's name and speciality */
  "name-doctor": {
    /** The doctor's account name, from caduceus hospital doctors */
    "doctor": string;
    /** The doctor's name as patients see it, in English */
    "full-name"?: string;
    /** The doctor's name as patients see it, in Chinese */
    "full-name-zh"?: string;
    /** The doctor's speciality in English */
    "speciality"?: string;
    /** The doctor's speciality in Chinese */
    "speciality-zh"?: string;
  };
  /** List patients' disputes of emergency accesses that this hospital endorsed */
  "disputes": {};
  /** Answer a patient's dispute */
  "answer": {
    /** The dispute's id or its prefix */
    "dispute": string;
    /** The answer; the patient receives the text, and SUP records its hash */
    "words": string;
  };
  /** Count what each of the hospital's systems has sent, by outcome */
  "feeds": {};
  /** List the unanswered errors that patients have reported in their records */
  "error-reports": {
    /** List the answered reports instead, the newest first */
    "answered"?: boolean;
    /** List at most this many reports */
    "limit"?: number;
  };
  /** Answer a patient's error report */
  "answer-report": {
    /** The report's id or its prefix */
    "report": string;
    /** What was corrected, or why the record stays as it is */
    "words": string;
  };
  /** Readmit a patient who has lost their keys and come to the front desk */
  "readmit": {
    /** The patient's current id, as on their card */
    "patient": string;
    /** The previous id or its prefix, if the patient has enrolled again */
    "before"?: string;
    /** How you identified the patient, and what happened: it appears in their notice */
    "reason": string;
  };
  /** List current and pending members, and past membership changes */
  "members": {};
  /** Apply to join the consortium, or to replace a lost consensus key */
  "apply": {
    /** The application file to create; send it to a member */
    "out": string;
  };
  /** Vote to admit a hospital; it joins when a quorum has voted */
  "admit": {
    /** The applicant's file, from caduceus hospital apply */
    "application"?: string;
    /** The applicant's name, if another member has already voted for it */
    "hospital"?: string;
    /** The fingerprint of the enrolment or application, as read to you by the applicant's operator */
    "fingerprint"?: string;
    /** Withdraw this hospital's vote */
    "withdraw"?: boolean;
  };
  /** Vote to expel a member permanently; it takes effect when a quorum has voted */
  "expel": {
    /** The member to expel, for example because its keys were stolen */
    "hospital": string;
    /** Withdraw this hospital's vote */
    "withdraw"?: boolean;
  };
  /** Rotate this hospital's consensus key, now or on a given date */
  "rotate": {
    /** Rotate at 00:00 UTC on this date, such as 2027-01-31; by default now */
    "on"?: string;
    /** Cancel a scheduled rotation */
    "cancel"?: boolean;
  };
  /** Show which hospitals hold shares of the master secrets */
  "shares": {};
  /** Show the rules that a quorum of members sets, or vote to change one */
  "rules": {
    /** Vote for this limit on each hospital's enrolments per day */
    "admissions"?: number;
    /** Vote for this routing of consensus votes, from the next epoch on */
    "votes"?: "linear" | "all";
  };
  /** Agree to take over the records of a member that is closing */
  "take-over": {
    /** The member that is closing */
    "hospital": string;
  };
  /** Transfer all records to a successor, notify the patients, and leave the consortium */
  "close": {
    /** The member that agreed to keep the records, with caduceus hospital take-over */
    "successor": string;
    /** Confirm that the hospital is leaving; it cannot rejoin under this name */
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
  "represent": { input: HospitalInputs["represent"]; report: RecordedRepresentative; writes: true };
  "records": { input: HospitalInputs["records"]; report: HospitalRecords; writes: false };
  "patients": { input: HospitalInputs["patients"]; report: HospitalPatients; writes: false };
  "erase": { input: HospitalInputs["erase"]; report: HospitalErasure; writes: true };
  "identifiers": { input: HospitalInputs["identifiers"]; report: HospitalIdentifierSystems; writes: true };
  "numbers": { input: HospitalInputs["numbers"]; report: HospitalNumbers; writes: false };
  "bind-number": { input: HospitalInputs["bind-number"]; report: HospitalNumbers; writes: true };
  "unbind-number": { input: HospitalInputs["unbind-number"]; report: HospitalNumbers; writes: true };
  "refused-merges": { input: HospitalInputs["refused-merges"]; report: RefusedMerges; writes: false };
  "dismiss-merge": { input: HospitalInputs["dismiss-merge"]; report: RefusedMerges; writes: true };
  "directory": { input: HospitalInputs["directory"]; report: DirectoryOutput; writes: false };
  "profile": { input: HospitalInputs["profile"]; report: PublishedNameOutput; writes: true };
  "name-doctor": { input: HospitalInputs["name-doctor"]; report: PublishedNameOutput; writes: true };
  "disputes": { input: HospitalInputs["disputes"]; report: HospitalDisputes; writes: false };
  "answer": { input: HospitalInputs["answer"]; report: AnsweredDispute; writes: true };
  "feeds": { input: HospitalInputs["feeds"]; report: FeedRows; writes: false };
  "error-reports": { input: HospitalInputs["error-reports"]; report: ErrorWorkList; writes: false };
  "answer-report": { input: HospitalInputs["answer-report"]; report: AnsweredErrorReport; writes: true };
  "readmit": { input: HospitalInputs["readmit"]; report: ReadmittedPatient; writes: true };
  "members": { input: HospitalInputs["members"]; report: ConsortiumMembers; writes: false };
  "apply": { input: HospitalInputs["apply"]; report: MemberApplication; writes: true };
  "admit": { input: HospitalInputs["admit"]; report: MemberVote; writes: true };
  "expel": { input: HospitalInputs["expel"]; report: MemberVote; writes: true };
  "rotate": { input: HospitalInputs["rotate"]; report: MemberKeyRotation; writes: true };
  "shares": { input: HospitalInputs["shares"]; report: MasterShares; writes: false };
  "rules": { input: HospitalInputs["rules"]; report: ConsortiumRules; writes: true };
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

export type AddedDocument = {
  hospital: string;
  htxm: string;
  place: string | null;
  is_new: boolean;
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

export type AnsweredErrorReport = {
  report: string;
  answered: number;
};

export type AuditLog = {
  entries: AuditLogRow[];
  csv?: string;
  next?: string;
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
  plain_name: string;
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

export type CheckedDeskCode = {
  code: InvitationPreview;
  match: "same" | "unsure" | "other";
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

export type ConsortiumRules = {
  admissions: number;
  quorum: number;
  votes: "linear" | "all";
  next_votes: "linear" | "all";
  motions: RuleMotionRow[];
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
  given_by: RepresentativeName | null;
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
  notification: "waiting" | "sent" | "failed" | "off" | null;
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
  notifications: number;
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

export type ErrorWorkList = {
  reports: ErrorWorkRow[];
};

export type ErrorWorkRow = {
  report: string;
  patient: string;
  known_as: string;
  born: string;
  place: string;
  htxm: string;
  title: string;
  doctor: string;
  origin: "doctor" | "patient" | "system";
  erased: boolean;
  words: string;
  time: number;
  answer: string | null;
  answered: number | null;
  answered_by: string;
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

export type FeedRow = {
  source: string;
  written: number;
  repeated: number;
  not_member: number;
  refused: number;
  last: number;
};

export type FeedRows = {
  feeds: FeedRow[];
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
  origin: "doctor" | "patient" | "system";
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
  given_by: RepresentativeName | null;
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
  given_by: RepresentativeName | null;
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
  next?: string;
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

export type HospitalNumbers = {
  systems: string[];
  patients: NumberedPatientRow[];
};

export type HospitalPatientRow = {
  patient: string;
  records: number;
  last: number | null;
  known_as: string | null;
  born?: string;
  representative?: RepresentativeOutput;
  replaced_by?: string;
  former?: string[];
};

export type HospitalPatients = {
  patients: HospitalPatientRow[];
  next?: string;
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
  origin: "doctor" | "patient" | "system";
  erased_at?: number;
  erased_because?: string;
};

export type HospitalRecords = {
  records: HospitalRecordRow[];
  next?: string;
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

export type InvitationPreview = {
  state: "unused" | "used" | "expired" | "unknown";
  hospital: string;
  hospital_name: string;
  telephone: string;
  name: string;
  born: string;
  returning: boolean;
  representative: RepresentativeOutput | null;
};

export type KeptReview = {
  reviewer: string;
};

export type LeftOutRecord = {
  text: string;
  date: string;
  record: string;
  reason: "document" | "not_fetched" | "unreadable";
  origin: "doctor" | "patient" | "system";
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
  verified_earlier: number;
  compared: number;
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
  representative?: RepresentativeOutput;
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

export type NotificationsOutput = {
  patient: string;
  hospital: string;
  push_key: string | null;
  browsers: PushChannelRow[];
  offers_email: boolean;
  email: string | null;
  unconfirmed_email: string | null;
  has_email_failed: boolean;
};

export type NumberedPatientRow = {
  patient: string;
  known_as: string;
  born: string;
  joined: boolean;
  numbers: RecordNumberRow[];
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

export type OwnEntryOutput = {
  name: string;
  born: string;
  representative: RepresentativeOutput | null;
};

export type OwnErrorReportList = {
  reports: OwnErrorReportRow[];
  as_of: number | null;
};

export type OwnErrorReportRow = {
  report: string;
  hospital: string;
  place: string;
  htxm: string;
  title: string;
  words: string;
  time: number;
  state: "unsent" | "refused" | "sent" | "answered";
  state_text: string;
  answer: string | null;
  answered: number | null;
  unread: boolean;
};

export type OwnResults = {
  series: ResultSeries[];
  as_of: number | null;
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
  emergencies: PatientEmergencyRow[];
  complete: boolean;
  as_of?: number | null;
};

export type PatientDeviceRow = {
  device: string;
  name: string;
  added: number;
  used: number;
  current: boolean;
};

export type PatientDevices = {
  devices: PatientDeviceRow[];
  as_of: number | null;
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
  is_reply_new: boolean;
};

export type PatientEmergencyRow = {
  htxu: string | null;
  is_seen: boolean;
  accesses: PatientAccessRow[];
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
  given_by: RepresentativeName | null;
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
  origin: "doctor" | "patient" | "system";
  written: number;
  state: "not on chain" | "in a block" | "anchored" | "erased";
  height: number | null;
  replaced_by: string | null;
  withdrawn: boolean;
  status: "current" | "corrected" | "withdrawn" | "unknown";
  excluded: boolean;
  indexed: boolean;
  is_new: boolean;
  contents: string;
  excerpts: string[];
};

export type PatientRecordsOutput = {
  records: PatientRecordRow[];
  as_of: number | null;
  not_searched: number;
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
  own_name: string;
  enrol_again: boolean;
  name: string;
  born: string;
  representative: RepresentativeOutput | null;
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
  replica: number;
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
  topics: string[];
};

export type PublishIndexOutput = {
  published: number;
  waiting: number;
};

export type PublishedNameOutput = {
  identity: string;
  name: string;
};

export type PushChannelRow = {
  id: string;
  has_failed: boolean;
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

export type RecordNumberRow = {
  system: string;
  value: string;
  merged: boolean;
};

export type RecordProposal = {
  records: ProposedRecord[];
};

export type RecordedRepresentative = {
  patient: string;
  representative: RepresentativeOutput | null;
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

export type RefusedMergeRow = {
  merge: string;
  time: number;
  prior: string;
  surviving: string;
  sentence: string;
  patients: string[];
};

export type RefusedMerges = {
  merges: RefusedMergeRow[];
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

export type ReportedError = {
  report: string;
  sent: boolean;
};

export type RepresentativeName = {
  name: string;
  relationship: "parent" | "guardian" | "carer" | "spouse" | "relative" | "other";
};

export type RepresentativeOutput = {
  name: string;
  relationship: "parent" | "guardian" | "carer" | "spouse" | "relative" | "other";
  until: string | null;
  at_majority: boolean;
  ended: boolean;
  recorded_by: string;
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
  plain_name: string;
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

export type RuleMotionRow = {
  rule: "admissions" | "votes";
  value: string;
  approvers: string[];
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

export type SeenMarks = {
  marked: number;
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
  origin: "doctor" | "patient" | "system";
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

export type TypedOwnName = {
  own_name: string;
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

export type UsedDeskCode = {
  hospital: string;
  first: boolean;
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
  plain_name: string;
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
  lost?: boolean;
};

export type WrittenRows = {
  records: WrittenRow[];
};
