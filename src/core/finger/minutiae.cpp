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

Minutiae phase_turns(const Ridges& ridges) {
  const Plane& trust = ridges.trust;
  const float period = sum_of(plane_like(trust, [&](int x, int y) { return trust(x, y) * ridges.period(x, y); })) / sum_of(trust);
  Minutiae found;
  for (int y = 0; y + 1 < trust.height(); ++y) {
    for (int x = 0; x + 1 < trust.width(); ++x) {
      const int winding = trust(x, y) > 0 ? winding_at(ridges.wave, x, y) : 0;
      if (winding == 0) continue;
      found.push_back({point_at(x, y) / period, std::polar(1.F, ridges.wave.normal(x, y) + (winding > 0 ? pi : -pi) / 2), trust(x, y)});
    }
  }
  return found;
}

}  // namespace

Minutiae minutiae_of(const Ridges& ridges) {
  const Minutiae found = phase_turns(ridges);
  Minutiae kept;
  for (Minutia one : found) {
    // Noise makes minutiae in crowds, and in close pairs that point against each other.
    float crowd = 0;
    for (const Minutia& other : found) {
      const float squared = std::norm(one.place - other.place);
      if (squared < 16) crowd += std::exp(-squared / 2.5F);
      if (squared < 1 && (one.heading * std::conj(other.heading)).real() < 0) one.weight = 0;
    }
    one.weight /= crowd;
    if (one.weight > 0) kept.push_back(one);
  }
  return kept;
}

}  // namespace caduceus::finger
