// Draws one patient's history from a seed, plays it on the product's core, and compares each reader's chart and the patient's
// access history with consent_model.h (docs/reference/testing.md, "The model of consent").
#pragma once

#include <array>
#include <string_view>

#include "test/sim/story.h"

namespace caduceus::sim::consent {

inline constexpr auto injected_bugs = std::to_array<std::string_view>(
    {"overlook-label",   "follow-import",         "forget-unticked",    "stale-catalogue",     "restore-without-endings",
     "keep-gone-record", "drop-earlier-versions", "drop-outdated-tags", "hide-outage",         "unlogged-read",
     "admit-any-staff",  "unnamed-damage",        "deliver-held",       "miss-late-release",   "tell-representative",
     "outlast-majority", "keep-suspended-copies", "never-leave",        "feed-overrules-desk", "widen-older-grant",
     "unnamed-history",  "judge-own-guess",       "trust-unseen",       "unkeyed-stop-tag",    "tag-own-guess",
     "pass-any-allergy", "forget-move",           "forget-pause",       "drop-stop-tags"});

// `bug` is one of injected_bugs, or empty.
[[nodiscard]] StoryReport play_story(std::uint64_t seed, std::string_view bug);

}  // namespace caduceus::sim::consent
