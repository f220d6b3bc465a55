// Draws from a seed how the rights of doctors, representatives and keys end and return at three hospitals, and has staff_rights_model.h
// judge what each hospital's gate answers (docs/reference/testing.md, "The model of staff").
#pragma once

#include <string_view>

#include "test/sim/story.h"

namespace caduceus::sim::staff::rights {

// Adds its events, and the first broken promise, to the report.
void play_story(std::uint64_t seed, std::string_view bug, StoryReport& report);

}  // namespace caduceus::sim::staff::rights
