// Runs `caduceus-lab bench selfish`. docs/paper/evaluation.md says what is measured, and what came out.
#pragma once

#include <algorithm>
#include <cstdint>
#include <iosfwd>
#include <string>
#include <thread>

namespace caduceus::bench {

struct SelfishOptions {
  enum class Form : std::uint8_t { table, json, csv };
  Form form = Form::table;
  bool quick = false;            // a dozen and a half cells, and not all
  std::string filter;            // names rules; a cell's figures do not depend on it
  bool progress = false;         // on standard error
  std::uint64_t blocks = 100'000;  // for each cell
  std::uint64_t trial = 6'000;   // for each attack, to find the best one
  std::uint64_t seed = 1;
  unsigned jobs = std::max(1U, std::thread::hardware_concurrency());
};

// Prints a line for each cell, in the same order whatever the jobs.
void run_selfish(const SelfishOptions& options, std::ostream& out);

}  // namespace caduceus::bench
