#include "core/finger/minutia_pair.h"

namespace caduceus::finger {

MinutiaPair MinutiaPair::reversed() const {
  const float sign = is_opposed ? 1 : -1;
  return {length, sign * along, sign * across, -turn, bend, -narrowing, second_curvature, first_curvature, is_opposed};
}

MinutiaPair pair_of(const Minutia& first, const Minutia& second, const Ridges& ridges) {
  const Complex way = second.place - first.place;
  const int steps = static_cast<int>(length_of(way) / 5) + 2;
  const float share = 1 / static_cast<float>(steps);
  MinutiaPair pair{.first_curvature = first.curvature, .second_curvature = second.curvature};
  Complex forward = first.heading;
  const auto move_to = [&](Complex place) {
    const Complex next = ridges.flow.along(place, forward);
    pair.turn += angle_of(seen_from(forward, next));
    forward = next;
  };
  for (int i = 0; i < steps; ++i) {
    const float progress = (static_cast<float>(i) + 0.5F) * share;
    const Complex place = first.place + progress * way;
    move_to(place);
    const float period = ridges.period.nearest(place);
    const Complex step = seen_from(forward, way) * share / (period > 0 ? period : working_period);
    pair.length += length_of(step);
    pair.along += step.real();
    pair.across += step.imag();
    pair.bend += share * pair.turn;
    pair.narrowing += (2 * progress - 1) * length_of(step);
  }
  move_to(second.place);
  pair.bend -= pair.turn / 2;
  pair.narrowing /= pair.length;
  pair.is_opposed = seen_from(forward, second.heading).real() < 0;
  return pair;
}

}  // namespace caduceus::finger
