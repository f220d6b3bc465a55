// Holds a real number for each pixel, in memory that is wiped, and filters such planes.
#pragma once

#include <algorithm>
#include <cmath>
#include <complex>
#include <numbers>
#include <vector>

#include "core/base/secret.h"

namespace caduceus::finger {

inline constexpr float pi = std::numbers::pi_v<float>;

// Complex also serves as a point (x to the right, y down), and, at length 1, as a direction.
using Complex = std::complex<float>;

template <class T>
using WipedVector = std::vector<T, WipingAllocator<T>>;

[[nodiscard]] inline Complex point_at(int x, int y) { return {static_cast<float>(x), static_cast<float>(y)}; }
[[nodiscard]] inline float length_of(Complex z) { return std::sqrt(std::norm(z)); }

// Returns a vector as it looks to somebody who faces in `direction`: ahead is real, and to the side is imaginary.
[[nodiscard]] inline Complex seen_from(Complex direction, Complex vector) { return vector * std::conj(direction); }

// Returns std::arg(z) to within 0.001, several times faster.
[[nodiscard]] inline float angle_of(Complex z) {
  const float x = std::abs(z.real()), y = std::abs(z.imag()), t = (y - x) / (y + x + 1e-30F);
  const float from_vertical = pi / 4 - t * (0.995354F + t * t * (0.079331F * t * t - 0.288679F));
  return std::copysign(pi / 2 - std::copysign(from_vertical, z.real()), z.imag());
}

// Returns 0 at `zero`, 1 at `one`, and a straight line between them.
[[nodiscard]] inline float ramp(float value, float zero, float one) { return std::clamp((value - zero) / (one - zero), 0.F, 1.F); }

class Plane {
 public:
  Plane() = default;
  Plane(int width, int height, float fill = 0)
      : width_(width), height_(height), values_(static_cast<std::size_t>(width) * static_cast<std::size_t>(height), fill) {}

  [[nodiscard]] int width() const { return width_; }
  [[nodiscard]] int height() const { return height_; }
  [[nodiscard]] std::span<const float> values() const { return values_; }

  // REQUIRES: the row or pixel is inside.
  [[nodiscard]] float* row(int y) { return values_.data() + std::ptrdiff_t{y} * width_; }
  [[nodiscard]] const float* row(int y) const { return values_.data() + std::ptrdiff_t{y} * width_; }
  float& operator()(int x, int y) { return row(y)[x]; }
  float operator()(int x, int y) const { return row(y)[x]; }

  // Returns the nearest pixel that is inside.
  [[nodiscard]] float nearest(int x, int y) const { return (*this)(std::clamp(x, 0, width_ - 1), std::clamp(y, 0, height_ - 1)); }
  [[nodiscard]] float nearest(Complex point) const {
    return nearest(static_cast<int>(std::lrint(point.real())), static_cast<int>(std::lrint(point.imag())));
  }
  // Interpolates between the four nearest pixels.
  [[nodiscard]] float at(Complex point) const;

 private:
  int width_ = 0;
  int height_ = 0;
  WipedVector<float> values_;
};

// Returns the plane of value(x, y).
template <class Function>
[[nodiscard]] Plane plane_of(int width, int height, Function value) {
  Plane plane(width, height);
  for (int y = 0; y < height; ++y) {
    for (int x = 0; x < width; ++x) plane(x, y) = value(x, y);
  }
  return plane;
}

template <class Function>
[[nodiscard]] Plane plane_like(const Plane& other, Function value) {
  return plane_of(other.width(), other.height(), value);
}

// Applies a Gaussian filter. Pixels beyond the edge repeat the edge.
[[nodiscard]] Plane blurred(const Plane& plane, float sigma);

// Scales a plane by a factor, without aliasing.
[[nodiscard]] Plane scaled(const Plane& plane, float factor);

// Returns the value that this share of the pixels do not exceed.
[[nodiscard]] float quantile(const Plane& plane, float share);

[[nodiscard]] float sum_of(const Plane& plane);

}  // namespace caduceus::finger
