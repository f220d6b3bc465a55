// Treats ridges as a wave: a complex Gabor filter that follows them gives each pixel an amplitude and a phase.
#pragma once

#include "core/finger/plane.h"

namespace caduceus::finger {

// Pictures are scaled until their ridges are about this many pixels apart.
inline constexpr float working_period = 6;

struct Wave {
  Plane real;
  Plane imaginary;
  Plane normal;  // the angle across the ridges, 0 to pi; the phase grows in this direction

  // Returns the wave as if the normal pointed to the side of the angle `towards`, since a normal has no sign of its own.
  [[nodiscard]] Complex at(int x, int y, float towards) const {
    return {real(x, y), std::abs(normal(x, y) - towards) > pi / 2 ? -imaginary(x, y) : imaginary(x, y)};
  }

  [[nodiscard]] Plane amplitude() const {
    return plane_like(real, [&](int x, int y) { return length_of({real(x, y), imaginary(x, y)}); });
  }
};

// Filters each pixel for ridges of its own normal and period. A pixel whose period is 0 is left out.
// REQUIRES: the three planes have the same size.
[[nodiscard]] Wave wave_of(const Plane& ridges, Plane normal, const Plane& period);

}  // namespace caduceus::finger
