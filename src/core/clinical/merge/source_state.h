// Gives each source hospital of a chart one state, and words these states for the web apps, commands, print and FHIR
// (docs/reference/chart.md, "Sources"). Whoever builds a chart reports findings, and never writes a sentence about missing records.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/clinical/text/dates.h"
#include "core/clinical/text/format.h"

namespace caduceus::clinical {

enum class SourceState : std::uint8_t {
  current,
  until,    // Records after a known time may be missing.
  partial,  // Records of any time may be missing.
};

// The most serious reason comes first, and decides the state of a hospital that has several.
enum class SourceReason : std::uint8_t {
  // partial
  no_consent,
  old_card,
  emergency_ended,
  emergency_barred,
  added_later,      // The emergency was handed over, and its keys do not open a hospital that the patient has added since the unlock.
  urgent_missing,   // In an emergency, the hospital has not answered, and no holder has given its excerpt.
  not_listed,
  excerpt_partial,  // As `excerpt_only`, but the excerpt leaves out as many urgent records as the detail says.
  excerpt_only,     // The chart has only the hospital's excerpt, which was current at the finding's time.
  earlier_keys,
  consent_paused,
  patient_left,
  consent_ended,
  consent_missing,
  no_longer_shared,
  damaged,
  hidden,
  own_unconfirmed,
  unconfirmed,
  not_provided,
  restored,
  reader_restored,
  not_in_wallet,
  correction_missing,
  not_given,  // An emergency's list lacks as many records as the detail says, and they may be urgent.
  unreadable,
  unavailable,
  urgent_loading,
  index_loading,
  waiting_history,
  not_released,
  too_many,
  loading,
  unchecked,
  unread_parts,
  erased,
  removed,  // The patient had removed the hospital, or had not added it yet, or was treated there under a temporary number.
  inherited_feed,
  index_outdated,
  nothing_shared,
  without_allergies,
  chosen,
  // until
  not_answering,
  not_synced,
  feed_silent,
  closed,
  consent_fixed,
  // current
  feed_idle,
  none,
};

// What the reader of a warning can do about it.
enum class SourceAction : std::uint8_t { none, retry, ask_consent, ask_patient, ask_hospital, open_records, unlock_again };

// One fact about the records of one hospital.
struct SourceFinding {
  SourceReason reason = SourceReason::none;
  std::string hospital{};  // its short name; empty if the fact is about the whole chart
  std::string name{};      // for people
  std::optional<Seconds> time{};  // up to which its records are here
  std::string detail{};    // the count, titles or period that the reason's sentence names; for `none`, a sentence on its scope
  bool is_expected = false;  // Nothing has failed, and the reader knows of this limit, so it is stated without a warning.

  friend bool operator==(const SourceFinding&, const SourceFinding&) = default;
};

// What the builder of a chart knows beyond its records.
struct Coverage {
  std::vector<SourceFinding> findings{};
  Texts remarks{};  // end the Sources line
  Texts notes{};    // stand below the table

  // Returns a text that changes whenever the coverage does.
  [[nodiscard]] std::string key() const;
};

struct HospitalSource {
  SourceFinding deciding;
  std::string text;  // has all of the hospital's findings
};

struct WordedSources {
  std::string line;  // is always shown, in grey
  std::vector<HospitalSource> hospitals;
  Texts alert;  // the sentences of the one amber box; empty unless something has failed
  SourceAction action = SourceAction::none;
  std::string advice;  // the action as a sentence
  Texts gaps;  // every sentence that says that something is missing, with or without a warning
  Texts footnotes;
  std::optional<Seconds> cutoff;  // of the consents that do not follow
  std::string cutoff_text;
};

[[nodiscard]] SourceState state_of(SourceReason reason);
// Returns the action as a sentence.
[[nodiscard]] Wording advice_for(SourceAction action);
[[nodiscard]] std::string sentence_of(const Formatter& format, const SourceFinding& finding);
// Hospitals with the same finding share a sentence where its grammar allows, which has the earliest of their times.
[[nodiscard]] WordedSources word_sources(const Formatter& format, std::vector<SourceFinding> findings, const Texts& remarks);

}  // namespace caduceus::clinical
