// Defines a patient's choice to bar a doctor from emergency access, or to lift that bar (docs/protocol.md §7, "Ending an access").
#pragma once

#include "core/roles/emergency/emergency_right.h"

namespace caduceus::roles {

// Of two choices about one doctor, the later counts.
struct Bar {
  static constexpr std::size_t most = 256;  // of one patient
  static constexpr std::uint64_t length = 30ULL * 86'400'000;  // ms
  static constexpr std::uint64_t most_ahead = 600'000;  // ms by which `time` may be ahead of a hospital's clock

  Text<1, 64> doctor{};  // the account's name, whatever its key version
  Time time{};
  bool is_lifted = false;

  // No emergency counts that the doctor unlocked before this time, so lifting a bar revives none.
  [[nodiscard]] Time end() const { return is_lifted ? time : time + length; }
  // From this time on, every emergency that the choice could affect is over, and it is forgotten.
  [[nodiscard]] Time kept_until() const { return time + length + emergency_right_life; }
  // Says whether this choice takes the place of another about the same doctor. At equal times, a bar beats its lifting.
  [[nodiscard]] bool replaces(const Bar& other) const { return time != other.time ? time > other.time : other.is_lifted && !is_lifted; }

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.time, self.is_lifted); }
  friend bool operator==(const Bar&, const Bar&) = default;
};
using Bars = List<Bar, Bar::most>;

}  // namespace caduceus::roles
