// Declares the modes of `bench sup` that see whether SUP goes on while a hospital is abused.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "bench/sup/cluster.h"
#include "bench/sup/load.h"

namespace caduceus::bench {

struct AbuseRow {
  std::string_view mode;
  Latencies latencies;   // of one request under way at a time
  // Until the first request was committed, from the start of the hospital that the row starts.
  double first_ms = 0;
  double most_mib = 0;   // the most memory that one hospital had
};

// Runs `bench sup --mode abuse`: sees whether SUP goes on while somebody has one hospital's keys, and does what is not
// forbidden.
// Measures first without any abuse, while the hospital whose keys are lost is off. REQUIRES: the cluster's hospitals
// are real ones, none runs yet, and each keeps `kept_blocks`.
constexpr std::uint64_t kept_blocks = 64;
void run_abuse(Consortium& consortium, Cluster& cluster, const std::function<void(AbuseRow)>& report);

// Runs `bench sup --mode door`: a hospital shows long chains at its public door, and strangers ask for pages as fast as
// they come, while SUP commits. The strangers are the program wrk.
// Measures each kind of page alone, and then SUP's requests before and during a flood of so many seconds. Tells each row
// as it comes. Errors: wrk is not installed. REQUIRES: as Cluster's.
[[nodiscard]] Result<void> run_door(Consortium& consortium, Cluster::Options where, double seconds,
                                    const std::function<void(const std::string& row, const nlohmann::ordered_json& figures)>& tell);

}  // namespace caduceus::bench
