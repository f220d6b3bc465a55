// Draws fingerprints of nobody, for examples and tests. Anyone can draw the same ones, so they protect nothing.
#pragma once

#include <cstdint>

#include "core/finger/picture.h"

namespace caduceus::finger {

// Returns a loop or a whorl at 500 dpi. Each touch has its own shift, turn, outline, pressure and noise. The same
// numbers give the same picture.
[[nodiscard]] Picture draw_touch(std::uint64_t finger, unsigned touch);

}  // namespace caduceus::finger
