// Queues the patients whose excerpts may be out of date (docs/protocol.md §7, "Excerpts"). A patient stays queued until an update has
// seen every change, so a crash loses none.
#pragma once

#include "core/base/identity.h"
#include "core/crypto/key_agreement.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

// New records are gathered for a while. Any other change may take something out of an excerpt, so it is urgent.
enum class ExcerptQueue : std::uint8_t { urgent, gathered };
constexpr bool is_known(ExcerptQueue queue) { return queue <= ExcerptQueue::gathered; }

struct DueExcerpt {
  std::uint64_t changes = 0;  // since the patient was queued
  std::optional<RecordPlace> from{};  // if the changes concern no record before this one

  static auto fields(auto& self, auto visit) { return visit(self.changes, self.from); }
  friend bool operator==(const DueExcerpt&, const DueExcerpt&) = default;
};
inline constexpr Table<std::pair<ExcerptQueue, Identity>, DueExcerpt> due_excerpts{hospital_table::due_excerpts};

void queue_excerpt(WriteSet& step, const Identity& patient, ExcerptQueue queue = ExcerptQueue::urgent,
                   const std::optional<RecordPlace>& from = {});

// Has a patient's rows in both queues.
struct ExcerptDues {
  std::optional<DueExcerpt> urgent{}, gathered{};
};
[[nodiscard]] ExcerptDues excerpt_dues(const WriteSet& step, const Identity& patient);
// Takes the patient out of each queue in which nothing has changed since `seen`.
void clear_excerpt_dues(WriteSet& step, const Identity& patient, const ExcerptDues& seen);

// Counts the rows of both queues, up to `most`.
[[nodiscard]] std::size_t count_due_excerpts(const WriteSet& step, std::size_t most);

}  // namespace caduceus::roles
