// Runs `caduceus-lab bench sup`: hospitals as real processes that order or execute what a client sends
// (docs/reference/measurements.md).
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>

#include "core/base/result.h"

namespace caduceus::bench {

struct SupBenchOptions {
  std::uint16_t replicas = 4;
  std::string mode = "order";  // or "real", "abuse", "door", "votes"
  double seconds = 10;         // of load, after a warm-up of two seconds
  std::uint64_t outstanding = 6400;  // under way: commands in "order", transactions in "real", where it is 256
  unsigned depth = 2;
  bool bls = false;  // BLS certificates, also where a new network would have lists
  std::string votes;  // "linear" or "all"; empty: as a new network of this size
  bool json = false;
};

// Prints one object or line for each measurement, as it comes. Errors: as run_door().
[[nodiscard]] Result<void> run_sup_bench(const SupBenchOptions& options, std::ostream& out);

}  // namespace caduceus::bench
