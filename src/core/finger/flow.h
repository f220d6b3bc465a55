// Holds the smoothed direction of the ridges, in which single minutiae leave no trace.
#pragma once

#include "core/finger/wave.h"

namespace caduceus::finger {

class Flow {
 public:
  explicit Flow(const Wave& wave);

  // Returns that one of the ridges' two directions at a place which is nearer to `towards`.
  [[nodiscard]] Complex along(Complex place, Complex towards) const;

  // Returns 0 where the ridges around a place are parallel, and up to 1 at a core or a delta.
  [[nodiscard]] float swirl(Complex place) const;

 private:
  // These hold the doubled angle, which is the same for both directions, times the wave's amplitude.
  Plane cosine_, sine_;
  Plane wide_cosine_, wide_sine_, wide_amplitude_;
};

}  // namespace caduceus::finger
