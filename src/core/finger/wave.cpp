#include "core/finger/wave.h"

#include <cmath>

namespace caduceus::finger {
namespace {

constexpr int filter_reach = 7;
constexpr int filter_height = 2 * filter_reach + 1;
constexpr int filter_width = 16;  // with a column of zeros, which fills the vector registers
constexpr int filter_directions = 32;
constexpr int filter_periods = 12;
constexpr float shortest_period = 4;
constexpr float period_step = 0.5F;

struct Filter {
  Plane even{filter_width, filter_height};
  Plane odd{filter_width, filter_height};
};

Filter gabor_filter(float normal, float period) {
  constexpr float across = 2.4F, along = 3;
  Filter filter;
  for (int y = 0; y < filter_height; ++y) {
    for (int x = 0; x < filter_height; ++x) {
      const Complex place = point_at(x - filter_reach, y - filter_reach) * std::polar(1.F, -normal);
      const float bell = std::exp(-std::norm(Complex(place.real() / across, place.imag() / along)) / 2) / (pi * across * along);
      const Complex tap = std::polar(bell, -2 * pi * place.real() / period);
      filter.even(x, y) = tap.real();
      filter.odd(x, y) = tap.imag();
    }
  }
  return filter;
}

std::vector<Filter> filter_bank() {
  std::vector<Filter> bank;
  for (int period = 0; period < filter_periods; ++period) {
    for (int direction = 0; direction < filter_directions; ++direction) {
      bank.push_back(gabor_filter((static_cast<float>(direction) + 0.5F) * pi / filter_directions,
                                  shortest_period + period_step * static_cast<float>(period)));
    }
  }
  return bank;
}

const Filter& nearest_filter(float normal, float period) {
  static const std::vector<Filter> bank = filter_bank();
  const int direction = std::clamp(static_cast<int>(normal / pi * filter_directions), 0, filter_directions - 1);
  const int step = std::clamp(static_cast<int>((period - shortest_period + period_step / 2) / period_step), 0, filter_periods - 1);
  const int index = step * filter_directions + direction;
  return bank[static_cast<std::size_t>(index)];
}

// Four floats that GCC and Clang keep in one register. Most of a touch's time is spent on them.
using Lanes = float __attribute__((vector_size(16)));

Lanes lanes_at(const float* values) { return Lanes{values[0], values[1], values[2], values[3]}; }

Complex response(const Plane& padded, int x, int y, const Filter& filter) {
  Lanes even{}, odd{};
  for (int row = 0; row < filter_height; ++row) {
    const float* const pixels = padded.row(y + row) + x;
    const auto times = [&](const float* taps) {
      const auto part = [&](int i) { return lanes_at(pixels + i) * lanes_at(taps + i); };
      return (part(0) + part(4)) + (part(8) + part(12));
    };
    even += times(filter.even.row(row));
    odd += times(filter.odd.row(row));
  }
  return {even[0] + even[1] + even[2] + even[3], odd[0] + odd[1] + odd[2] + odd[3]};
}

}  // namespace

Wave wave_of(const Plane& ridges, Plane normal, const Plane& period) {
  const int width = ridges.width(), height = ridges.height();
  Plane padded(width + filter_width, height + filter_height);
  for (int y = 0; y < height; ++y) std::copy_n(ridges.row(y), width, padded.row(y + filter_reach) + filter_reach);
  Wave wave{Plane(width, height), Plane(width, height), std::move(normal)};
  for (int y = 0; y < height; ++y) {
    for (int x = 0; x < width; ++x) {
      if (period(x, y) == 0) continue;
      const Complex value = response(padded, x, y, nearest_filter(wave.normal(x, y), period(x, y)));
      wave.real(x, y) = value.real();
      wave.imaginary(x, y) = value.imag();
    }
  }
  return wave;
}

}  // namespace caduceus::finger
