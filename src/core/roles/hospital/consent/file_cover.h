// Says what one right covers of a patient's records at this hospital (docs/protocol.md §17). coverage.h decides that.
#pragma once

#include <set>

#include "core/roles/hospital/records/file_ranking.h"
#include "core/roles/messages/consent.h"

namespace caduceus::roles {

struct RecordCover {
  bool is_in = false;
  std::optional<HeldBackReason> held_back{};
  std::set<std::uint32_t> outdated{};  // as CatalogueItem::outdated
  bool may_tag_stops = false;  // The reader lacks this record, and may be told by stop tags which medicines it ends.
  bool may_be_guess = false;  // The reader wrote this record, so its medicines get no stop tags.
};

struct FileCover {
  std::vector<RecordCover> records{};  // beside PatientFile::records()
  std::set<std::uint16_t> outdated_tags{};
  bool awaits_analysis = false;  // Some record is out, or lacks a mark, only until a FileAnalysis has found the facts.
  RankedUpdates ranked_updates = RankedUpdates::all;
  bool has_marks = false;  // The reader is told which entries may be outdated, also by stop tags.
};

}  // namespace caduceus::roles
