// Plays a dishonest reader, who writes guesses into a patient's file to learn what the patient has withheld. Each seed is played twice, with
// different withheld records, and the reader must see the same in both (docs/reference/testing.md, "The model of consent").
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "test/sim/story.h"

namespace caduceus::sim::consent {

inline constexpr auto bugs_of_guesses =
    std::to_array<std::string_view>({"judge-own-guess", "trust-unseen", "unkeyed-stop-tag", "tag-own-guess"});

// Returns numbers as a story's log shows them: "{2,9}".
std::string listed(const auto& numbers) {
  std::string text;
  for (const auto one : numbers) text.append(text.empty() ? "" : ",").append(std::to_string(static_cast<std::size_t>(one)));
  return "{" + text + "}";
}

// Adds its events and checks to the report.
void play_guesses(std::uint64_t seed, std::string_view bug, StoryReport& report);

}  // namespace caduceus::sim::consent
