// Remembers which hospitals have gone, and who keeps their records (docs/protocol.md §14, "A hospital closes").
#pragma once

#include "core/base/identity.h"
#include "core/roles/tables.h"

namespace caduceus::roles::patient {

struct Departure {
  std::optional<Identity> successor;
  bool had_mail = false;     // the hospital was her relay, so the others have to learn of her new card
  bool is_followed = false;  // all is done that the wallet has to do about it

  static auto fields(auto& self) { return std::tie(self.successor, self.had_mail, self.is_followed); }
};
// Table 92 has each hospital that has gone. No backup has it: SUP says it again.
inline constexpr Table<Identity, Departure> departures{92};

// Says whether `keeper` has the records of this hospital: as that hospital, its successor, or that one's.
[[nodiscard]] inline bool keeps_records_of(const WriteSet& step, const Identity& keeper, Identity hospital) {
  while (hospital != keeper) {
    const auto gone = step.get(departures, hospital);
    if (!gone || !gone->successor) return false;
    hospital = *gone->successor;
  }
  return true;
}

}  // namespace caduceus::roles::patient
