#include "core/finger/minutiae.h"

#include <cmath>

namespace caduceus::finger {
namespace {

// Returns 1 or -1 if the straight way between two values crosses the positive real axis, by its direction, and else 0.
int crossing(Complex from, Complex to) {
  if ((from.imag() < 0) == (to.imag() < 0)) return 0;
  const float turn = from.real() * to.imag() - from.imag() * to.real();
  if (from.imag() < 0) return turn > 0 ? 1 : 0;
  return turn < 0 ? -1 : 0;
}

// Counts the turns of the phase around a square of four pixels.
int winding_at(const Wave& wave, int x, int y) {
  const float normal = wave.normal(x, y);
  const Complex a = wave.at(x, y, normal), b = wave.at(x + 1, y, normal), c = wave.at(x + 1, y + 1, normal), d = wave.at(x, y + 1, normal);
  return crossing(a, b) + crossing(b, c) + crossing(c, d) + crossing(d, a);
}

Minutia minutia_at(const Ridges& ridges, int x, int y, int winding) {
  constexpr float reach = 20;
  const Complex place = point_at(x, y) + Complex(0.5F, 0.5F);
  const Complex heading = ridges.flow.along(place, std::polar(1.F, ridges.wave.normal(x, y) + (winding > 0 ? pi : -pi) / 2));
  const auto slope = [&](float ahead) { return seen_from(heading, ridges.flow.along(place + ahead * heading, heading)).imag(); };
  return {place, heading, slope(reach) - slope(-reach), ridges.trust(x, y)};
}

Minutiae phase_turns(const Ridges& ridges) {
  constexpr std::size_t most = 200;
  Minutiae found;
  for (int y = 0; y + 1 < ridges.trust.height(); ++y) {
    for (int x = 0; x + 1 < ridges.trust.width(); ++x) {
      const int winding = ridges.trust(x, y) > 0 ? winding_at(ridges.wave, x, y) : 0;
      if (winding != 0) found.push_back(minutia_at(ridges, x, y, winding));
    }
  }
  std::ranges::sort(found, std::greater<>(), &Minutia::weight);
  found.resize(std::min(found.size(), most));
  return found;
}

Complex centre_of(const Plane& weights) {
  Complex sum;
  for (int y = 0; y < weights.height(); ++y) {
    for (int x = 0; x < weights.width(); ++x) sum += weights(x, y) * point_at(x, y);
  }
  return sum / (sum_of(weights) + 1);
}

// Counts the other minutiae within about a period and a half.
float neighbours_of(const Minutia& one, const Minutiae& all) {
  float count = -1;
  for (const Minutia& other : all) count += std::exp(-std::norm((one.place - other.place) / working_period) / 2.5F);
  return count;
}

}  // namespace

Minutiae minutiae_of(const Ridges& ridges) {
  Minutiae minutiae = phase_turns(ridges);
  const Complex centre = centre_of(ridges.trust);
  for (Minutia& one : minutiae) {
    one.weight /= 1 + 1.3F * neighbours_of(one, minutiae);  // noise makes minutiae in crowds
    one.weight /= 1 + std::norm((one.place - centre) / 140.F);  // the next touch may miss the rim
    one.weight *= 1 + 1.2F * ridges.flow.swirl(one.place);  // most touches show the core
  }
  return minutiae;
}

}  // namespace caduceus::finger
