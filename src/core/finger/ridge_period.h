// Estimates how far apart the ridges are in a picture of unknown resolution.
#pragma once

#include <optional>

#include "core/finger/plane.h"

namespace caduceus::finger {

// Returns the typical distance from ridge to ridge, between 3 and 25 pixels, or nothing if the picture has no stripes.
[[nodiscard]] std::optional<float> ridge_period(const Plane& gray);

}  // namespace caduceus::finger
