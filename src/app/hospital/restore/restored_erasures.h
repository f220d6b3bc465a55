// Shows the operator which erasures a restore has cancelled and which the node would repeat, and lets them reject the later ones before it starts.
#pragma once

#include "app/node/member_options.h"
#include "client/operation/report.h"

namespace caduceus {

// Reads the hospital's journal from the other members, and adds `erasures`, which is null if that fails, and
// `cancelled_erasures`. Changes no table.
void add_restored_erasures(const MemberOptions& options, const MemberSecrets& member, Report& report);

// Reads a time in ISO 8601, or as that list prints it: "2026-11-30 12:11:00 UTC".
[[nodiscard]] Result<Time> time_of_option(std::string text);

}  // namespace caduceus
