// Finds minutiae. Where a ridge ends or forks, the phase of the ridges' wave turns once around a point. An ending that
// pressure turns into a fork is therefore the same minutia, and a negative has the same minutiae as its picture.
#pragma once

#include "core/finger/ridges.h"

namespace caduceus::finger {

struct Minutia {
  Complex place;     // in pixels
  Complex heading;   // along the ridge, towards the side that has one ridge more
  float curvature = 0;  // how far the ridges turn from behind it to ahead of it
  float weight = 0;  // grows with the chance that another touch shows it, too
};

using Minutiae = WipedVector<Minutia>;

// Returns the minutiae of the trusted ridges: at most 200, which is more than a fingertip has.
[[nodiscard]] Minutiae minutiae_of(const Ridges& ridges);

}  // namespace caduceus::finger
