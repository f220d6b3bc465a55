// Declares what programs get of a chart, and of the view of one record. docs/reference/chart.md explains the keys.
#pragma once

#include "client/operation/origin_output.h"
#include "client/operation/output.h"

namespace caduceus {

// The choices of each OneOf here are in the order of an enumeration of core/clinical.
using RecordStatusName = OneOf<"current", "corrected", "withdrawn", "unknown">;
using FlagName = OneOf<"", "low", "high", "abnormal", "critical-low", "critical-high", "critical">;
using SectionKey = OneOf<"alerts", "directives", "implants", "pregnancy", "allergies", "medicines", "paused_medicines", "stopped_medicines",
                         "problems", "results", "not_understood", "vital_signs", "planned_medicines", "past_medicines", "past_allergies",
                         "past_problems", "immunizations", "procedures", "documents", "other_entries">;
using SourceReasonName =
    OneOf<"no_consent", "old_card", "emergency_ended", "emergency_barred", "added_later", "urgent_missing", "not_listed", "excerpt_partial",
          "excerpt_only", "earlier_keys", "consent_paused", "patient_left", "consent_ended", "consent_missing", "no_longer_shared",
          "damaged", "hidden", "own_unconfirmed", "unconfirmed", "not_provided", "restored", "reader_restored", "not_in_wallet",
          "correction_missing", "not_given", "unreadable", "unavailable", "urgent_loading", "index_loading", "waiting_history",
          "not_released", "too_many", "loading", "unchecked", "unread_parts", "erased", "removed", "inherited_feed", "index_outdated",
          "nothing_shared", "without_allergies", "chosen", "not_answering", "not_synced", "feed_silent", "closed", "consent_fixed",
          "feed_idle", "">;
using FactPairs = std::vector<std::array<std::string, 2>>;  // label and value

struct ChartCode {
  std::string system;
  std::string code;
  CADUCEUS_KEYS(ChartCode, system, code);
};

struct EarlierEntry {
  std::string text;
  std::string when;
  std::string record;
  CADUCEUS_KEYS(EarlierEntry, text, when, record);
};

struct ChartLine {
  std::string id;  // what `doctor stop` and `doctor resolve` take; empty if they cannot end it
  std::string record;
  std::string hospital;
  std::string place;
  std::string title;
  std::string text;
  std::string headline;
  std::string name;
  std::string type;
  std::vector<ChartCode> codes;
  OneOf<"current", "paused", "planned", "stopped", "past", "forbidden", "not-done", "refuted", "cancelled", "entered-in-error"> status;
  OneOf<"", "confirmed", "unconfirmed", "provisional", "differential", "preliminary", "corrected"> certainty;
  OneOf<"low", "", "high"> criticality;
  FlagName flag;
  OneOf<"", "warning", "danger", "ended"> tone;
  std::string value;
  std::string unit;
  std::string range;
  std::vector<std::string> labels;
  std::vector<std::string> warnings;
  std::vector<FactPairs> doses;
  FactPairs facts;
  std::vector<std::string> notes;
  std::string date;
  std::string when;
  std::vector<EarlierEntry> earlier;
  std::string plain_name;  // what patients call a common test; otherwise empty
  std::string specimen;  // or the site or organism
  bool is_normal = false;  // a result that its laboratory or its range calls normal
  bool is_on_summary = false;
  Omittable<bool> from_patient{};
  std::string detail{};  // the doses and the form, as a row shows them
  bool is_running_text = false;  // It is old, so it has no row of its own on the Summary.
  bool is_in_banner = false;
  std::string wrong_patient_id{};  // what `doctor resolve --wrong-patient` takes; empty if it cannot name the line
  CADUCEUS_KEYS(ChartLine, id, record, hospital, place, title, text, headline, name, type, codes, status, certainty, criticality, flag,
                tone, value, unit, range, labels, warnings, doses, facts, notes, date, when, earlier, plain_name, specimen, is_normal,
                is_on_summary, from_patient, detail, is_running_text, is_in_banner, wrong_patient_id);
};

struct ChartPatient {
  std::string name;
  std::string birth_date;
  std::string age;
  std::string sex;
  std::string line;
  std::vector<std::string> warnings;
  FactPairs record_numbers{};  // hospital and medical record number
  CADUCEUS_KEYS(ChartPatient, name, birth_date, age, sex, line, warnings, record_numbers);
};

struct StayLetter {
  std::string record;
  std::string title;
  CADUCEUS_KEYS(StayLetter, record, title);
};

// A stay in a hospital, or another visit.
struct ChartStay {
  std::string record;
  std::string hospital;
  std::string title;
  std::string start;
  std::string end;
  std::string when;
  std::string id;  // No other stay or visit of the chart has it.
  bool is_admission = false;
  std::vector<std::string> diagnoses;
  std::vector<StayLetter> letters;  // the newest first
  CADUCEUS_KEYS(ChartStay, record, hospital, title, start, end, when, id, is_admission, diagnoses, letters);
};

struct ChartSection {
  SectionKey key;
  std::string title;
  OneOf<"urgent", "main", "more"> rank;
  std::string empty;
  CADUCEUS_KEYS(ChartSection, key, title, rank, empty);
};

struct SetAsideEntries {
  std::string record;
  std::string type;
  std::uint64_t count = 0;
  OneOf<"superseded", "entered-in-error", "outweighed"> reason;
  CADUCEUS_KEYS(SetAsideEntries, record, type, count, reason);
};

struct LeftOutRecord {
  std::string text;
  std::string date;
  std::string record;
  OneOf<"document", "not_fetched", "unreadable"> reason;
  RecordOriginName origin;
  CADUCEUS_KEYS(LeftOutRecord, text, date, record, reason, origin);
};

// In the order of clinical::Section.
struct ChartLines {
  std::vector<ChartLine> alerts;
  std::vector<ChartLine> directives;
  std::vector<ChartLine> implants;
  std::vector<ChartLine> pregnancy;
  std::vector<ChartLine> allergies;
  std::vector<ChartLine> medicines;
  std::vector<ChartLine> paused_medicines;
  std::vector<ChartLine> stopped_medicines;
  std::vector<ChartLine> problems;
  std::vector<ChartLine> results;
  std::vector<ChartLine> not_understood;
  std::vector<ChartLine> vital_signs;
  std::vector<ChartLine> planned_medicines;
  std::vector<ChartLine> past_medicines;
  std::vector<ChartLine> past_allergies;
  std::vector<ChartLine> past_problems;
  std::vector<ChartLine> immunizations;
  std::vector<ChartLine> procedures;
  std::vector<ChartLine> documents;
  std::vector<ChartLine> other_entries;
  CADUCEUS_KEYS(ChartLines, alerts, directives, implants, pregnancy, allergies, medicines, paused_medicines, stopped_medicines, problems,
                results, not_understood, vital_signs, planned_medicines, past_medicines, past_allergies, past_problems, immunizations,
                procedures, documents, other_entries);
};

// The warning of a chart that rests on consent: records after this time are not included.
struct ChartCutoff {
  Time time;
  std::string text;
  CADUCEUS_KEYS(ChartCutoff, time, text);
};

struct ChartSourceHospital {
  std::string hospital;
  std::string name;
  OneOf<"current", "until", "partial"> state;
  SourceReasonName reason;
  std::optional<Time> time;  // up to which its records are here
  std::string text;
  CADUCEUS_KEYS(ChartSourceHospital, hospital, name, state, reason, time, text);
};

// The one warning of a chart whose sources have failed.
struct ChartAlert {
  std::string text;
  OneOf<"", "retry", "ask_consent", "ask_patient", "ask_hospital", "open_records", "unlock_again"> action;
  std::string advice;  // the action as a sentence
  CADUCEUS_KEYS(ChartAlert, text, action, advice);
};

struct ChartSources {
  std::string line;
  std::optional<ChartAlert> alert;
  std::vector<ChartSourceHospital> hospitals;
  std::vector<std::string> notes;
  CADUCEUS_KEYS(ChartSources, line, alert, hospitals, notes);
};

struct ChartSummary {
  ChartPatient patient;
  std::vector<std::string> completeness;
  std::vector<std::string> gaps;
  bool is_complete = false;
  std::optional<ChartCutoff> cutoff;
  std::vector<std::string> unread_allergies, unread_keywords;
  std::vector<SetAsideEntries> set_aside;
  std::vector<LeftOutRecord> left_out;
  std::vector<ChartSection> sections;
  Flattened<ChartLines> lines;
  std::vector<ChartStay> stays{};
  std::vector<std::string> before_prescribing{};
  std::vector<std::string> footnotes{};
  ChartSources sources{};
  std::vector<ChartStay> visits{};  // the stays and visits of the last 15 months, the newest first
  CADUCEUS_KEYS(ChartSummary, patient, completeness, gaps, is_complete, cutoff, unread_allergies, unread_keywords, set_aside, left_out,
                sections, lines, stays, before_prescribing, footnotes, sources, visits);
};

struct ViewAttachment {
  std::string title;
  std::string type;
  std::string data;  // base64; empty if the file is elsewhere
  std::string file_name;  // for a download
  CADUCEUS_KEYS(ViewAttachment, title, type, data, file_name);
};

struct ViewEntry {
  Flattened<ChartLine> line;
  std::vector<ViewEntry> parts;
  std::vector<ViewAttachment> attachments;
  FactPairs elements;  // those that no rule used
  CADUCEUS_KEYS(ViewEntry, line, parts, attachments, elements);
};

struct ViewedSection {
  std::string key;
  std::string title;
  bool is_folded = false;
  std::vector<ViewEntry> entries;
  CADUCEUS_KEYS(ViewedSection, key, title, is_folded, entries);
};

struct ViewedContent {
  FactPairs facts;
  std::vector<ViewedSection> sections;
  FactPairs elements;  // of people, products, specimens and visits
  CADUCEUS_KEYS(ViewedContent, facts, sections, elements);
};

struct ViewedRecord {
  std::string record;
  RecordStatusName status;
  std::string status_text;
  ViewedContent view;
  std::vector<std::string> footnotes{};  // such as that the wallet has not been updated lately
  CADUCEUS_KEYS(ViewedRecord, record, status, status_text, view, footnotes);
};

}  // namespace caduceus
