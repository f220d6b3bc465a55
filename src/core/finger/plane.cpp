#include "core/finger/plane.h"

#include <cmath>
#include <numeric>

namespace caduceus::finger {
namespace {

// Returns one half of a symmetric filter. The middle tap is halved, since both halves have it.
std::vector<float> gaussian_taps(float sigma, int reach) {
  std::vector<float> taps;
  for (int i = 0; i <= reach; ++i) taps.push_back(std::exp(static_cast<float>(-i * i) / (2 * sigma * sigma)));
  taps.front() /= 2;
  const float sum = 2 * std::accumulate(taps.begin(), taps.end(), 0.F);
  for (float& tap : taps) tap /= sum;
  return taps;
}

void add_row(float* to, const float* from, int count, float factor) {
  for (int x = 0; x < count; ++x) to[x] += factor * from[x];
}

void add_rows(float* to, const float* first, const float* second, int count, float factor) {
  for (int x = 0; x < count; ++x) to[x] += factor * (first[x] + second[x]);
}

// The Catmull-Rom kernel.
float cubic(float distance) {
  const float d = std::abs(distance);
  if (d >= 2) return 0;
  return d < 1 ? (1.5F * d - 2.5F) * d * d + 1 : ((2.5F - 0.5F * d) * d - 4) * d + 2;
}

// Scales the columns of a plane, and returns them as rows.
Plane scaled_and_transposed(const Plane& plane, float factor) {
  Plane out(std::max(1, static_cast<int>(static_cast<float>(plane.height()) * factor)), plane.width());
  const float spread = std::max(1.F, 1 / factor);
  for (int y = 0; y < out.width(); ++y) {
    const float centre = (static_cast<float>(y) + 0.5F) / factor - 0.5F;
    Plane line(plane.width(), 1);
    float sum = 0;
    for (int from = static_cast<int>(centre - 2 * spread); from <= static_cast<int>(centre + 2 * spread); ++from) {
      const float tap = cubic((static_cast<float>(from) - centre) / spread);
      add_row(line.row(0), plane.row(std::clamp(from, 0, plane.height() - 1)), plane.width(), tap);
      sum += tap;
    }
    for (int x = 0; x < plane.width(); ++x) out(y, x) = line(x, 0) / sum;
  }
  return out;
}

}  // namespace

float Plane::at(Complex point) const {
  const int x = static_cast<int>(std::floor(point.real())), y = static_cast<int>(std::floor(point.imag()));
  const Complex rest = point - point_at(x, y);
  const auto in_row = [&](int at_y) { return (1 - rest.real()) * nearest(x, at_y) + rest.real() * nearest(x + 1, at_y); };
  return (1 - rest.imag()) * in_row(y) + rest.imag() * in_row(y + 1);
}

Plane blurred(const Plane& plane, float sigma) {
  const int reach = static_cast<int>(std::ceil(2.5F * sigma)), width = plane.width();
  const std::vector<float> taps = gaussian_taps(sigma, reach);
  const auto tap = [&](int i) { return taps[static_cast<std::size_t>(i)]; };
  Plane out(width, plane.height()), padded(width + 2 * reach, 1);
  float* const line = padded.row(0) + reach;
  for (int y = 0; y < plane.height(); ++y) {
    std::fill_n(line, width, 0.F);
    for (int i = 0; i <= reach; ++i) {
      add_rows(line, plane.row(std::max(y - i, 0)), plane.row(std::min(y + i, plane.height() - 1)), width, tap(i));
    }
    std::fill_n(line - reach, reach, line[0]);
    std::fill_n(line + width, reach, line[width - 1]);
    for (int i = 0; i <= reach; ++i) add_rows(out.row(y), line - i, line + i, width, tap(i));
  }
  return out;
}

Plane scaled(const Plane& plane, float factor) { return scaled_and_transposed(scaled_and_transposed(plane, factor), factor); }

float quantile(const Plane& plane, float share) {
  WipedVector<float> values(plane.values().begin(), plane.values().end());
  const auto at = values.begin() + static_cast<std::ptrdiff_t>(share * static_cast<float>(values.size() - 1));
  std::ranges::nth_element(values, at);
  return *at;
}

float sum_of(const Plane& plane) { return static_cast<float>(std::accumulate(plane.values().begin(), plane.values().end(), 0.0)); }

}  // namespace caduceus::finger
