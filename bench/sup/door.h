// Runs `bench sup --mode door`: a hospital shows long chains at its public door, and strangers ask for pages as fast as
// they come, while SUP commits. The strangers are the program wrk.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "bench/sup/cluster.h"

namespace caduceus::bench {

// Measures each kind of page alone, and then SUP's requests before and during a flood of so many seconds. Tells each row
// as it comes. Errors: wrk is not installed. REQUIRES: as Cluster's.
[[nodiscard]] Result<void> run_door(Consortium& consortium, Cluster::Options where, double seconds,
                                    const std::function<void(const std::string& row, const nlohmann::ordered_json& figures)>& tell);

}  // namespace caduceus::bench
