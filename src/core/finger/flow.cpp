#include "core/finger/flow.h"

#include <cmath>

namespace caduceus::finger {

Flow::Flow(const Wave& wave) {
  constexpr float near = 7, wide = 16;
  const Plane amplitude = wave.amplitude();
  cosine_ = blurred(plane_like(amplitude, [&](int x, int y) { return -amplitude(x, y) * std::cos(2 * wave.normal(x, y)); }), near);
  sine_ = blurred(plane_like(amplitude, [&](int x, int y) { return -amplitude(x, y) * std::sin(2 * wave.normal(x, y)); }), near);
  wide_cosine_ = blurred(cosine_, wide);
  wide_sine_ = blurred(sine_, wide);
  wide_amplitude_ = blurred(amplitude, std::hypot(near, wide));
}

Complex Flow::along(Complex place, Complex towards) const {
  const Complex doubled(cosine_.nearest(place), sine_.nearest(place));
  if (doubled == Complex()) return towards;
  const Complex tangent = std::polar(1.F, angle_of(doubled) / 2);
  return seen_from(towards, tangent).real() < 0 ? -tangent : tangent;
}

float Flow::swirl(Complex place) const {
  return ramp(length_of({wide_cosine_.nearest(place), wide_sine_.nearest(place)}), wide_amplitude_.nearest(place) + 1e-6F, 0);
}

}  // namespace caduceus::finger
