// Runs `caduceus-lab bench feed`: the import, a POST and a search, at a small and at a large hospital side by side.
#pragma once

#include <cstddef>
#include <iosfwd>

namespace caduceus::bench {

struct FeedOptions {
  std::size_t few_patients = 50;
  std::size_t patients = 5000;
  std::size_t copies = 50;  // of the patient of `bench store`; at most one for each patient counts
  std::size_t rounds = 20;  // of ten requests each
};

// Prints one JSON object for each row, and progress on standard error. docs/reference/measurements.md explains the rows.
void run_feed(const FeedOptions& options, std::ostream& out);
// Runs `bench journal`: two hospitals with `copies` patients each, of which one has a journal in a second directory.
void run_journal(const FeedOptions& options, std::ostream& out);

}  // namespace caduceus::bench
