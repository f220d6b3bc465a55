// Decides which of a patient's records a doctor may read under one right: a grant, an emergency or authorship (docs/protocol.md §17,
// "What a grant covers").
#pragma once

#include <set>

#include "core/roles/grant_messages.h"
#include "core/roles/hospital/records/file_ranking.h"
#include "core/roles/hospital/state/known_rights.h"
#include "core/roles/messages/consent.h"

namespace caduceus::roles {

struct RecordCover {
  bool is_in = false;
  std::optional<HeldBackReason> held_back{};
  std::set<std::uint32_t> outdated{};  // as CatalogueItem::outdated
  bool may_tag_stops = false;  // The reader lacks this record, and may be told by stop tags which medicines it ends.
};

struct FileCover {
  std::vector<RecordCover> records{};  // beside PatientFile::records()
  std::vector<std::uint16_t> outdated_tags{};
  bool awaits_analysis = false;  // Some record is out only until a FileAnalysis has found its facts.
  RankedUpdates ranked_updates = RankedUpdates::all;
};
[[nodiscard]] FileCover cover_file(const WriteSet& step, const PatientFile& file, const KnownRight& right);
[[nodiscard]] HoldGaps hold_gaps_of(const WriteSet& step, const PatientFile& file, const FileCover& cover, const Policy& policy);

// Returns what a catalogue grant adds to the patient's choice, and what it holds back. The terms are left empty.
// Errors: right_unknown; hospital_busy until the file is analysed; those of check_in_force().
[[nodiscard]] Checked<HeldBack> held_back(const WriteSet& step, const Policy& policy, Time now);

}  // namespace caduceus::roles
