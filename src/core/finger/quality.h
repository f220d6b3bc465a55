// Decides whether a picture shows enough of a fingerprint to make a code of it.
#pragma once

#include <optional>

#include "core/finger/minutiae.h"
#include "core/finger/picture.h"

namespace caduceus::finger {

// Returns partial, smudged, or nothing if the touch will do.
[[nodiscard]] std::optional<Problem> flaw_of(const Ridges& ridges, const Minutiae& minutiae);

}  // namespace caduceus::finger
