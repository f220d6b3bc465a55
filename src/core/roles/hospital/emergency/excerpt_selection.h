// Selects the urgent part of an emergency's catalogue for a patient's excerpt (docs/protocol.md §7, "Excerpts"). It works from the
// records' facts, and reads no record.
#pragma once

#include <set>

#include "core/roles/excerpt.h"
#include "core/roles/hospital/records/patient_file.h"

namespace caduceus::roles {

struct ExcerptDraft {
  struct Body {
    Bytes32 name{};  // in the record store
    std::uint64_t size = 0;
  };

  Excerpt excerpt{};  // its records have only their htxM
  std::vector<Body> bodies{};  // beside the records
  std::uint32_t unanalysed = 0;  // records of which nobody knows yet whether they are urgent; `left_out` does not count them
  bool is_unjudged = false;  // The page's gap has records that are left out only until the file is analysed.

  [[nodiscard]] bool awaits_analysis() const { return unanalysed > 0 || is_unjudged; }
  // Changes whenever the excerpt does, because each item has the hash of its record.
  [[nodiscard]] Bytes32 digest() const;
};
// `unreadable` has the records that count as damaged although the tables do not say so. With its records, the excerpt fits excerpt_room.
[[nodiscard]] ExcerptDraft select_excerpt(const WriteSet& step, const Identity& hospital, const Identity& patient,
                                          const std::set<TransactionHash>& unreadable = {});

enum class LaterRecords : std::uint8_t { irrelevant, relevant, unanalysed };
// Says whether any record from this one on can matter to an excerpt. Its work follows these records, and not the file.
[[nodiscard]] LaterRecords judge_later_records(const WriteSet& step, const Identity& patient, const RecordPlace& from);

}  // namespace caduceus::roles
