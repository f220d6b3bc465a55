#include "core/clinical/merge/source_state.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace caduceus::clinical {
namespace {

// A reason without an action is never a warning. In a sentence, {0} is the hospital, {1} the time and {2} the detail.
struct ReasonRule {
  SourceReason reason;
  SourceAction action;
  Wording sentence;
};

constexpr auto reason_rules = [] {
  using enum SourceReason;
  using Do = SourceAction;
  return std::to_array<ReasonRule>({
      {no_consent, Do::none, "Without consent you see only what you wrote."_t},
      {old_card, Do::ask_hospital,
       "This is an old card or entry: the patient has new keys at {0}, and all records there are missing. Use a newer card or another lookup result."_t},
      {emergency_ended, Do::unlock_again,
       "This emergency access no longer works at {0}, so records there are missing. An access ends when the patient changes their emergency card or fingerprints."_t},
      {emergency_barred, Do::ask_consent,
       "The patient has reported an emergency access, so this one has ended at {0}, and records there are missing. A colleague can open them with a new emergency access."_t},
      {added_later, Do::unlock_again,
       "The patient has added {0} since the original unlock, so this hand-over does not reach its records."_t},
      {urgent_missing, Do::retry,
       "{0} has not answered, so its urgent records are missing, such as any allergies, medicines and directives."_t},
      {not_listed, Do::retry, "{0} has not listed its records, so any of them may be missing."_t},
      {excerpt_partial, Do::retry, "Only some urgent records of {0} are here, as of {1}. Other urgent records are missing ({2})."_t},
      {excerpt_only, Do::retry, "Only the urgent records of {0} are here, as of {1}. Other records, and later ones, may be missing."_t},
      {earlier_keys, Do::ask_hospital, "{0} may have records under the patient's earlier keys, which are missing here."_t},
      {consent_paused, Do::ask_hospital,
       "The consent is paused at {0}, so its records are missing. If the patient is alive, tell its front desk. Emergency access still works."_t},
      {patient_left, Do::ask_patient, "The patient is leaving {0} or has left it, so its records are missing."_t},
      {consent_ended, Do::ask_consent, "A consent for {0} ended on or before {2}, so its records are missing."_t},
      {consent_missing, Do::ask_consent, "The consent for {0} has not fully arrived, so some records are missing."_t},
      {no_longer_shared, Do::ask_patient, "Some records are no longer shared with you."_t},
      {damaged, Do::ask_hospital, "Some records are damaged at {0} ({2})."_t},
      {hidden, Do::ask_hospital, "Some records at {0} are hidden pending erasure ({2})."_t},
      {own_unconfirmed, Do::ask_hospital, "Other doctors cannot get these records of yours: {2}. Repeat those that still apply, once."_t},
      {unconfirmed, Do::ask_hospital, "{0} no longer confirms some records ({2}), and may have lost data."_t},
      {not_provided, Do::retry, "{0} no longer provides some unread records ({2}). The list may be outdated, or they may be lost."_t},
      {restored, Do::ask_hospital, "{0} was restored from a backup. Records, corrections and withdrawals {2} may be missing."_t},
      {reader_restored, Do::retry, "Your data was restored on {1}. Records that you wrote between the backup and then may be missing."_t},
      {not_in_wallet, Do::ask_hospital, "Your emergency index names records that are missing here ({2})."_t},
      {correction_missing, Do::ask_hospital, "{0} has corrected a record, and the correction is missing here ({2})."_t},
      {not_given, Do::ask_hospital, "{0} has not given some records ({2}), which may have medicines or alerts."_t},
      {unreadable, Do::open_records, "Some records could not be read ({2})."_t},
      {unavailable, Do::retry, "Some records were not available ({2})."_t},
      {urgent_loading, Do::retry, "Allergies, medicines and critical results are not fully loaded yet."_t},
      {index_loading, Do::retry, "Only a part of the emergency index has been read."_t},
      {waiting_history, Do::ask_patient, "{0} has further records, and the patient has not yet said whether to share them."_t},
      {not_released, Do::ask_consent, "{0} had not released every record to the patient when this consent was given."_t},
      {too_many, Do::ask_hospital, "{0} has more records than one emergency can list, so the oldest are missing."_t},
      {loading, Do::none, "Records not loaded yet: {2}."_t},
      {unchecked, Do::none, "Records that their hospital has not confirmed as current: {2}."_t},
      {unread_parts, Do::none, "Parts of records that could not be interpreted: {2}."_t},
      {erased, Do::none, "Records that a hospital has erased are not in this summary ({2})."_t},
      {removed, Do::ask_hospital,
       "Records of care at {0} {2} may be missing, because they were not added to the patient's account then."_t},
      {inherited_feed, Do::none,
       "Some records come from the systems of a hospital that has left, and its later changes do not reach them."_t},
      {index_outdated, Do::none, "The emergency index may not name every hospital that has records."_t},
      {nothing_shared, Do::none, "The consent covers no records at {0}."_t},
      {without_allergies, Do::none, "The consent does not cover new allergies at {0}."_t},
      {chosen, Do::none,
       "The patient chose the records for this summary on {2}. It is not signed or updated, and other records may exist."_t},
      {not_answering, Do::retry, "{0} has not confirmed its records since {1}, so later ones may be missing."_t},
      {not_synced, Do::retry, "These records were last updated at {1}, so later ones may be missing."_t},
      {feed_silent, Do::ask_hospital, "A computer system at {0} has sent no records since {1}, so later ones may be missing."_t},
      {closed, Do::ask_consent, "{0} has closed, and {2} has its records. Later changes to them are not included."_t},
      {consent_fixed, Do::ask_consent, "Records after {1} are not included{2}."_t},
      {feed_idle, Do::none, "A computer system at {0} has sent no records since {1}."_t},
      {none, Do::none, "{0}: up to date at {1}."_t},
  });
}();
static_assert([] {
  std::size_t i = 0;
  return std::ranges::all_of(reason_rules, [&](const ReasonRule& one) { return static_cast<std::size_t>(one.reason) == i++; }) &&
         reason_rules.back().reason == SourceReason::none;
}());

const ReasonRule& rule_of(SourceReason reason) { return reason_rules.at(static_cast<std::size_t>(reason)); }

// Returns "2026-03-03 12:00:00 UTC", which the web apps show in the reader's zone.
std::string utc_text(Seconds moment) {
  const auto two_digits = [](Seconds number) { return std::to_string(100 + number).substr(1); };
  const Seconds of_day = moment % one_day;
  return day_at(moment) + " " + two_digits(of_day / 3600) + ":" + two_digits(of_day / 60 % 60) + ":" + two_digits(of_day % 60) + " UTC";
}

// The count for the whole chart includes the records that each hospital has listed.
void use_total_count(std::vector<SourceFinding>& findings) {
  using enum SourceReason;
  const auto total = std::ranges::find_if(findings, [](const SourceFinding& one) { return one.reason == loading && one.hospital.empty(); });
  for (SourceFinding& one : findings) {
    if (one.reason == loading && total != findings.end()) one.detail = total->detail;
  }
}

// A silent hospital cannot confirm its records, which is the same fault and needs no second sentence. Records that it listed earlier
// and cannot deliver now are still counted, because its own sentence speaks only of later ones.
void drop_consequences(std::vector<SourceFinding>& findings) {
  using enum SourceReason;
  constexpr std::array without_list{emergency_ended, emergency_barred, added_later, urgent_missing,
                                    not_listed,      excerpt_partial,  excerpt_only};
  std::set<std::string> silent, unlisted, explained;
  for (const SourceFinding& one : findings) {
    const bool is_unlisted = std::ranges::count(without_list, one.reason) > 0;
    if (is_unlisted || one.reason == not_answering) silent.insert(one.hospital);
    if (is_unlisted) unlisted.insert(one.hospital);
    if (is_unlisted && one.reason != not_listed) explained.insert(one.hospital);
  }
  const bool is_loading = std::ranges::count(findings, urgent_loading, &SourceFinding::reason) > 0;
  const bool has_emergency_ended = std::ranges::any_of(
      findings, [](const SourceFinding& one) { return one.reason == emergency_ended || one.reason == emergency_barred; });
  use_total_count(findings);
  std::erase_if(findings, [&](const SourceFinding& one) {
    if ((one.reason == loading && is_loading) || (one.reason == no_longer_shared && has_emergency_ended)) return true;
    if (one.reason == not_listed) return explained.contains(one.hospital);
    return (one.reason == unavailable && unlisted.contains(one.hospital)) || (one.reason == unchecked && silent.contains(one.hospital));
  });
}

// REQUIRES: the findings are in the order of their reasons.
std::vector<SourceFinding> shared_findings(const Formatter& format, const std::vector<SourceFinding>& findings) {
  std::vector<SourceFinding> all;
  for (const SourceFinding& one : findings) {
    // A sentence that has the hospital as its subject fits only one.
    const bool is_subject = rule_of(one.reason).sentence.english().starts_with("{0}");
    const auto same = std::ranges::find_if(all, [&](const SourceFinding& other) {
      return other.reason == one.reason && other.detail == one.detail && (!is_subject || other.name == one.name);
    });
    if (same == all.end()) {
      all.push_back(one);
      continue;
    }
    same->name = format.list({same->name, one.name});
    if (one.time && (!same->time || one.time < same->time)) same->time = one.time;
    same->is_expected = same->is_expected && one.is_expected;
  }
  return all;
}

// REQUIRES: the findings are in the order of their reasons.
std::vector<HospitalSource> hospital_sources(const Formatter& format, const std::vector<SourceFinding>& findings) {
  std::map<std::string, HospitalSource> by_hospital;
  for (const SourceFinding& one : findings) {
    if (one.hospital.empty()) continue;
    HospitalSource& row = by_hospital.try_emplace(one.hospital, HospitalSource{one, {}}).first->second;
    const bool is_scope = one.reason == SourceReason::none;
    const bool is_dated = one.time && state_of(row.deciding.reason) == SourceState::current;
    if (is_scope && is_dated) row.deciding.time = one.time;
    const std::string dated = is_dated ? format.say("Up to date at {0}."_t, {utc_text(one.time.value_or(0))}) : "";
    row.text = joined({row.text, is_scope ? joined({dated, one.detail}, " ") : sentence_of(format, one)}, " ");
  }
  std::vector<HospitalSource> all;
  all.reserve(by_hospital.size());
  for (auto& [hospital, row] : by_hospital) all.push_back(std::move(row));
  return all;
}

// Names the hospitals, and dates the chart if nothing is missing from it.
std::string line_opening(const Formatter& format, const WordedSources& sources) {
  Texts names;
  std::optional<Seconds> oldest;
  for (const HospitalSource& one : sources.hospitals) {
    names.push_back(one.deciding.name);
    if (one.deciding.time && (!oldest || one.deciding.time < oldest)) oldest = one.deciding.time;
  }
  if (names.empty()) return {};
  if (!oldest || !sources.gaps.empty()) return format.say("Sources: {0}."_t, {format.list(names)});
  return format.say("Sources: {0}, up to date at {1}."_t, {format.list(names), utc_text(*oldest)});
}

}  // namespace

std::string Coverage::key() const {
  std::string all = joined(remarks, "\n") + joined(notes, "\n");
  for (const SourceFinding& one : findings) {
    all += std::to_string(static_cast<int>(one.reason)) + (one.is_expected ? "+" : "-") + one.hospital + one.name + one.detail;
    all += std::to_string(one.time.value_or(0)) + "\n";
  }
  return all;
}

SourceState state_of(SourceReason reason) {
  if (reason >= SourceReason::feed_idle) return SourceState::current;
  return reason >= SourceReason::not_answering ? SourceState::until : SourceState::partial;
}

Wording advice_for(SourceAction action) {
  switch (action) {
    case SourceAction::retry: return "Try again in a moment. If it is urgent, phone the hospital."_t;
    case SourceAction::ask_consent: return "Ask the patient to share their records."_t;
    case SourceAction::ask_patient: return "Ask the patient what you need to know."_t;
    case SourceAction::ask_hospital: return "Ask the hospital before you rely on this."_t;
    case SourceAction::open_records: return "Open these records to read them."_t;
    case SourceAction::unlock_again:
      return "Open the records again with the patient's current card or a fingerprint, or ask the patient for consent."_t;
    case SourceAction::none: break;
  }
  return {};
}

std::string sentence_of(const Formatter& format, const SourceFinding& finding) {
  return format.say(rule_of(finding.reason).sentence, {finding.name, utc_text(finding.time.value_or(0)), finding.detail});
}

WordedSources word_sources(const Formatter& format, std::vector<SourceFinding> findings, const Texts& remarks) {
  drop_consequences(findings);
  std::ranges::stable_sort(findings, {}, &SourceFinding::reason);
  WordedSources all;
  all.hospitals = hospital_sources(format, findings);
  const bool has_current =
      std::ranges::any_of(all.hospitals, [](const HospitalSource& one) { return state_of(one.deciding.reason) == SourceState::current; });
  Texts quiet;
  for (const SourceFinding& one : shared_findings(format, findings)) {
    std::string text = sentence_of(format, one);
    if (one.reason == SourceReason::feed_idle) all.footnotes.push_back(text);
    if (state_of(one.reason) == SourceState::current) continue;
    if (one.reason == SourceReason::consent_fixed) {
      if (has_current) text = format.labelled(one.name, text);
      all.cutoff = one.time;
      all.cutoff_text = text;
    }
    const SourceAction action = one.is_expected ? SourceAction::none : rule_of(one.reason).action;
    if (all.action == SourceAction::none) all.action = action;
    if (action != SourceAction::none) all.alert.push_back(text);
    if (action == SourceAction::none || one.reason == SourceReason::consent_fixed) quiet.push_back(text);
    all.gaps.push_back(std::move(text));
  }
  all.advice = format.say(advice_for(all.action));
  all.line = joined({line_opening(format, all), joined(quiet, " "), joined(remarks, " ")}, " ");
  return all;
}

}  // namespace caduceus::clinical
