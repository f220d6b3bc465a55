// Finds the ridges in a picture: where they are, how they run, and how far they can be trusted.
#pragma once

#include "core/finger/flow.h"

namespace caduceus::finger {

struct Ridges {
  Wave wave;
  Flow flow;
  Plane period;   // from ridge to ridge, in pixels; 0 on the background
  Plane marked;   // 1 where the picture has contrast, 0 on the background
  Plane clarity;  // about 1 for perfect ridges
  Plane trust;    // 1 well inside clear ridges, 0 at their edge and outside
};

// REQUIRES: the picture is scaled to the working period.
[[nodiscard]] Ridges ridges_of(const Plane& gray);

}  // namespace caduceus::finger
