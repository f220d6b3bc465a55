// Decides when MED stands still, for the warnings to operators and patients.
#pragma once

#include <algorithm>

#include "core/sup/genesis.h"

namespace caduceus {

// `newest` is the time of the newest block, or final block. While the miners keep their pace, it is that old less than once in
// 100,000 blocks.
[[nodiscard]] inline bool is_med_stalled(const sup::Genesis& genesis, Time newest, Time now) {
  constexpr std::uint64_t least = 60'000;  // ms; clocks differ, and SUP needs time to anchor a block
  const std::uint64_t intervals = 15 + (2 * std::uint64_t{genesis.anchoring.depth});
  return now > newest + std::max(least, intervals * genesis.med.interval);
}

}  // namespace caduceus
