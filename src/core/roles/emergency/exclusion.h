// Defines a patient's choice to leave a record or a hospital out of emergencies (docs/protocol.md §7). Other choices, such as taking a
// record back from a grant, have the same form (grant_messages.h).
#pragma once

#include "core/roles/records/record_status.h"

namespace caduceus::roles {

// A patient's choice that emergencies leave something out, or no longer do. Of two with one subject the later counts.
struct Exclusion {
  static constexpr std::size_t most = 4096;  // of one patient at a hospital
  static constexpr std::size_t most_daily = 1024;  // changes that a hospital takes from one patient

  Bytes32 subject{};  // the htxM of a record's first version, or subject_of() a hospital
  bool is_excluded = true;
  Time time;

  // A choice that is dated further ahead is refused, so that a later one can always be made.
  [[nodiscard]] bool is_in_reach(Time now) const { return time <= now + 366ULL * 86'400'000; }

  static auto fields(auto& self, auto visit) { return visit(self.subject, self.is_excluded, self.time); }
  friend bool operator==(const Exclusion&, const Exclusion&) = default;
};
[[nodiscard]] Bytes32 subject_of(const Identity& hospital);
// Returns all subjects by which a record is excluded: itself with all its versions, its keeper, and the hospital where it was written.
[[nodiscard]] std::array<Bytes32, 3> subjects_of(const RecordTerms& record, const Identity& keeper, const Revisions& revisions);

}  // namespace caduceus::roles
