// Tells the patient which records repeat what is hidden from emergencies, and what a further choice would hide (docs/protocol.md §7,
// "Exclusions").
#pragma once

#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "client/patient/emergency/hidden_repeats.h"

namespace caduceus {

struct RepeatRow {
  std::string hospital;
  std::string record, title;
  std::string cause;  // the hidden record; empty if this device cannot read it
  std::vector<std::string> names{}, dangers{};  // as in FoundRepeat
  OneOf<"hidden", "left_out", "visible"> state{};  // by the wallet's choice, or by its hospital alone
  bool needs_answer = false;
  bool is_confirmed = false;  // Its hospital has the wallet's choice.
  CADUCEUS_KEYS(RepeatRow, hospital, record, title, cause, names, dangers, state, needs_answer, is_confirmed);
};

// Has the records that are neither replaced nor erased, each with the htxM of its first version.
using CurrentRecords = std::vector<std::pair<TransactionHash, roles::patient::HeldRecord>>;
[[nodiscard]] CurrentRecords current_records(const roles::WriteSet& step);
// Lists the repeats as the wallet has last found them, without making a chart.
[[nodiscard]] std::vector<RepeatRow> repeat_rows(const roles::WriteSet& step, const CurrentRecords& current);
void say_repeats(const Wallet& wallet, std::span<const RepeatRow> rows, Report& report);

// Returns the hidden names of the record with this first version, or nothing if it is no repeat.
[[nodiscard]] std::optional<clinical::Texts> repeated_names(const roles::WriteSet& step, const RepeatFinder& finder,
                                                            const TransactionHash& first_version);

// Names a record that emergencies show, and that keeps some names of a hidden one open.
struct OpenRecordRow {
  std::string record, title;
  std::vector<std::string> names;
  CADUCEUS_KEYS(OpenRecordRow, record, title, names);
};

struct HidingEffects {
  std::vector<std::string> effects{};  // in sentences
  std::vector<RepeatRow> new_repeats{};
  std::vector<OpenRecordRow> open_records{};
  std::vector<std::string> other_hospitals{};  // that the patient can tell what to look for
  CADUCEUS_KEYS(HidingEffects, effects, new_repeats, open_records, other_hospitals);
};
// Compares emergencies as they are with what they would be after the step, in which the patient hides a hospital or the record with this
// first version.
[[nodiscard]] HidingEffects effects_of_hiding(const Wallet& wallet, const RepeatFinder& finder, roles::WriteSet after,
                                              const std::optional<TransactionHash>& first_version);

}  // namespace caduceus
