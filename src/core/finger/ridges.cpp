#include "core/finger/ridges.h"

#include <cmath>

namespace caduceus::finger {
namespace {

struct Contrast {
  Plane even;  // the picture without shading, at an amplitude of 1
  Plane marked;
};

Contrast contrast_of(const Plane& gray) {
  const Plane fine = blurred(gray, 0.5F), coarse = blurred(gray, 2);
  const Plane band = plane_like(gray, [&](int x, int y) { return fine(x, y) - coarse(x, y); });
  const Plane power = blurred(plane_like(gray, [&](int x, int y) { return band(x, y) * band(x, y); }), 2.5F);
  const float strong = quantile(power, 0.95F) + 1;
  return {plane_like(gray, [&](int x, int y) { return band(x, y) / std::sqrt(2 * power(x, y) + 0.006F * strong); }),
          blurred(plane_like(gray, [&](int x, int y) { return power(x, y) > 0.02F * strong ? 1.F : 0.F; }), 4)};
}

// Returns Scharr's gradient. REQUIRES: the pixel is not on the edge.
Complex gradient_at(const Plane& plane, int x, int y) {
  const float falling = plane(x + 1, y + 1) - plane(x - 1, y - 1), rising = plane(x + 1, y - 1) - plane(x - 1, y + 1);
  return {plane(x + 1, y) - plane(x - 1, y) + 0.3F * (falling + rising), plane(x, y + 1) - plane(x, y - 1) + 0.3F * (falling - rising)};
}

// Returns the angle across the ridges, from the mean of the squared gradient. A wider mean bridges scars and creases.
Plane normals_of(const Plane& ridges, float sigma) {
  Plane cosine(ridges.width(), ridges.height()), sine = cosine;
  for (int y = 1; y + 1 < ridges.height(); ++y) {
    for (int x = 1; x + 1 < ridges.width(); ++x) {
      const Complex gradient = gradient_at(ridges, x, y), squared = gradient * gradient;
      cosine(x, y) = squared.real();
      sine(x, y) = squared.imag();
    }
  }
  cosine = blurred(cosine, sigma);
  sine = blurred(sine, sigma);
  const Plane wide_cosine = blurred(cosine, 9), wide_sine = blurred(sine, 9);
  return plane_like(ridges, [&](int x, int y) {
    const float angle = angle_of({cosine(x, y) + 0.5F * wide_cosine(x, y), sine(x, y) + 0.5F * wide_sine(x, y)}) / 2;
    return angle < 0 ? angle + pi : angle;
  });
}

// Returns the period, from how fast the wave's phase moves. It is 0 on the background.
Plane periods_of(const Wave& wave, const Plane& marked) {
  Plane steps(marked.width(), marked.height()), weights = steps;
  for (int y = 0; y + 1 < steps.height(); y += 2) {
    for (int x = 0; x + 1 < steps.width(); x += 2) {
      const float normal = wave.normal(x, y);
      const Complex back = std::conj(wave.at(x, y, normal));
      weights(x, y) = std::norm(back);
      if (weights(x, y) == 0) continue;
      const float right = angle_of(wave.at(x + 1, y, normal) * back), down = angle_of(wave.at(x, y + 1, normal) * back);
      steps(x, y) = weights(x, y) * (right * std::cos(normal) + down * std::sin(normal));
    }
  }
  steps = blurred(steps, 8);
  weights = blurred(weights, 8);
  return plane_like(steps, [&](int x, int y) {
    if (marked(x, y) < 0.1F) return 0.F;
    return steps(x, y) > 1e-5F ? std::clamp(2 * pi * weights(x, y) / steps(x, y), 3.5F, 10.F) : working_period;
  });
}

Plane trust_of(const Plane& clarity, const Plane& marked) {
  const auto is_clear = [&](int x, int y) {
    const bool is_inside = x > 0 && y > 0 && x + 1 < marked.width() && y + 1 < marked.height();
    return is_inside && clarity(x, y) > 0.27F && marked(x, y) > 0.5F ? 1.F : 0.F;
  };
  const Plane clear = blurred(plane_like(marked, is_clear), 5);
  return plane_like(marked, [&](int x, int y) { return ramp(clarity(x, y), 0.27F, 0.6F) * ramp(clear(x, y), 0.64F, 0.96F); });
}

}  // namespace

Ridges ridges_of(const Plane& gray) {
  Contrast contrast = contrast_of(gray);
  const Plane assumed = plane_like(gray, [&](int x, int y) { return contrast.marked(x, y) < 0.1F ? 0 : working_period; });
  Wave wave = wave_of(contrast.even, normals_of(contrast.even, 6), assumed);
  for (int round = 0; round < 2; ++round) {
    const Plane cleaner = plane_like(gray, [&](int x, int y) { return (contrast.even(x, y) + wave.real(x, y)) / 2; });
    wave = wave_of(cleaner, normals_of(cleaner, 4), periods_of(wave, contrast.marked));
  }
  Flow flow(wave);
  Plane period = periods_of(wave, contrast.marked), clarity = blurred(wave.amplitude(), 7), trust = trust_of(clarity, contrast.marked);
  return {std::move(wave), std::move(flow), std::move(period), std::move(contrast.marked), std::move(clarity), std::move(trust)};
}

}  // namespace caduceus::finger
