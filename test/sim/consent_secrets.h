// Plays a file in which a few problems, medicines and allergies come again and again at both hospitals, and checks that what the patient
// withholds stays hidden under a consent and in an emergency (docs/reference/testing.md, "The model of consent").
#pragma once

#include <array>
#include <string_view>

#include "test/sim/story.h"

namespace caduceus::sim::consent {

inline constexpr auto bugs_of_secrets =
    std::to_array<std::string_view>({"pass-any-allergy", "forget-move", "forget-pause", "drop-stop-tags"});

// Adds its events and checks to the report.
void play_secrets(std::uint64_t seed, std::string_view bug, StoryReport& report);

}  // namespace caduceus::sim::consent
