// Finds minutiae. Where a ridge ends or forks, the phase of the ridges' wave turns once around a point. An ending that
// pressure turns into a fork is therefore the same minutia, and a negative has the same minutiae as its picture.
#pragma once

#include "core/finger/ridges.h"

namespace caduceus::finger {

struct Minutia {
  Complex place;     // in mean ridge periods
  Complex heading;   // along the ridge, towards the side that has one ridge more
  float weight = 0;  // 0 to 1: how likely another touch shows it, too
};

using Minutiae = WipedVector<Minutia>;

// REQUIRES: some of the ridges are trusted.
[[nodiscard]] Minutiae minutiae_of(const Ridges& ridges);

}  // namespace caduceus::finger
