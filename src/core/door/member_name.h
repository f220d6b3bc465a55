// Writes and reads a member's name as certificates have it: "caduceus:hospital:st-mary:1".
#pragma once

#include "core/base/identity.h"

namespace caduceus::door {

[[nodiscard]] std::string member_name(const Identity& member);
// Errors: Reject::certificate_name for every text that member_name() does not make.
[[nodiscard]] Checked<Identity> parse_member_name(std::string_view text);

}  // namespace caduceus::door
