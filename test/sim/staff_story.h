// Draws from a seed what a hospital's clerks and patients do, plays it on the product's core, and compares who has each record
// with staff_model.h (docs/reference/testing.md, "The model of staff"). It then plays staff_rights_story.h.
#pragma once

#include <array>
#include <string_view>

#include "test/sim/story.h"

namespace caduceus::sim::staff {

inline constexpr auto injected_bugs = std::to_array<std::string_view>(
    {"approve-own-order", "readmit-alone", "lose-order-notice", "ignore-objection", "keep-removed-account", "erase-early", "forget-undo",
     "bind-alone", "rename-alone", "revive-orders", "readmit-without-withdrawal", "believe-any-signer", "ignore-licence-date",
     "ignore-majority", "never-resume"});

// `bug` is one of injected_bugs, or empty.
[[nodiscard]] StoryReport play_story(std::uint64_t seed, std::string_view bug);

}  // namespace caduceus::sim::staff
