// Runs `caduceus-lab bench region`: what one person's work costs in a network, and in one that is ten times as large and old.
#pragma once

#include <filesystem>
#include <iosfwd>

#include "core/base/result.h"

namespace caduceus::bench {

struct RegionOptions {
  std::size_t records = 1'000'000, patients = 100'000, emergencies = 10'000;  // of the larger network; at least 10 each
  std::size_t rounds = 4;  // at most 9, since a doctor may unlock ten indexes a day
  std::filesystem::path keep;  // where the networks stay; by default they are temporary
};

// Prints one JSON object for each row, and progress on standard error. docs/reference/measurements.md explains the rows.
// REQUIRES: this process has one thread. Failure: a command failed, or gave a wrong result.
[[nodiscard]] Result<void> run_region(const RegionOptions& options, std::ostream& out);

}  // namespace caduceus::bench
