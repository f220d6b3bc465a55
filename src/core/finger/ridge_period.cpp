#include "core/finger/ridge_period.h"

#include <cmath>

namespace caduceus::finger {
namespace {

constexpr int block_side = 64;
constexpr int block_step = 40;
constexpr int frequencies = 20;  // 0 to 19 waves a block

// Basis holds a Fourier transform's waves under a sine window, one frequency a column.
struct Basis {
  Plane cosine = of_phase(0);
  Plane sine = of_phase(-pi / 2);

  static Plane of_phase(float phase) {
    return plane_of(frequencies, block_side, [&](int frequency, int i) {
      const float place = (static_cast<float>(i) + 0.5F) / block_side;
      return std::sin(pi * place) * std::cos(2 * pi * static_cast<float>(frequency) * place + phase) / block_side;
    });
  }
};

// Returns the transform of each column, as a row.
Plane transformed(const Plane& block, const Plane& waves) {
  Plane out(frequencies, block.width());
  for (int x = 0; x < block.width(); ++x) {
    float* const sums = out.row(x);
    for (int y = 0; y < block_side; ++y) {
      const float value = block(x, y);
      for (int k = 0; k < frequencies; ++k) sums[k] += value * waves(k, y);
    }
  }
  return out;
}

struct Peak {
  float frequency = 0;
  float weight = 0;
};

// Finds a block's strongest wave. Its weight is its amplitude times its share of the block's power.
Peak peak_of(const Plane& block) {
  static const Basis basis;
  const Plane c = transformed(block, basis.cosine), s = transformed(block, basis.sine);
  const Plane cc = transformed(c, basis.cosine), cs = transformed(c, basis.sine);
  const Plane sc = transformed(s, basis.cosine), ss = transformed(s, basis.sine);
  float total = 1e-6F, strongest = 0, frequency = 0;
  for (int v = 0; v < frequencies; ++v) {
    for (int u = 0; u < frequencies; ++u) {
      for (const float sign : {-1.F, 1.F}) {
        const float power = std::norm(Complex(cc(u, v) - sign * ss(u, v), cs(u, v) + sign * sc(u, v)));
        total += power;
        if (power <= strongest) continue;
        strongest = power;
        frequency = length_of(point_at(u, v));
      }
    }
  }
  const bool may_be_ridges = frequency > 2.5F && frequency < frequencies;
  return {frequency, may_be_ridges ? std::sqrt(strongest) * strongest / total : 0};
}

// Returns the weighted mean of the frequencies that are near the weighted median.
float typical_frequency(WipedVector<Peak> peaks) {
  std::ranges::sort(peaks, {}, &Peak::frequency);
  float rest = 0, median = 0;
  for (const Peak& peak : peaks) rest += peak.weight / 2;
  for (const Peak& peak : peaks) {
    if (rest > 0) median = peak.frequency;
    rest -= peak.weight;
  }
  float sum = 0, weights = 0;
  for (const Peak& peak : peaks) {
    if (std::abs(peak.frequency - median) > 0.3F * median) continue;
    sum += peak.weight * peak.frequency;
    weights += peak.weight;
  }
  return sum / weights;
}

}  // namespace

std::optional<float> ridge_period(const Plane& gray) {
  const Plane shading = blurred(gray, 4);
  WipedVector<Peak> peaks;
  for (int top = 0; top + block_side <= gray.height(); top += block_step) {
    for (int left = 0; left + block_side <= gray.width(); left += block_step) {
      const Peak peak =
          peak_of(plane_of(block_side, block_side, [&](int x, int y) { return gray(left + x, top + y) - shading(left + x, top + y); }));
      if (peak.weight > 0.005F) peaks.push_back(peak);
    }
  }
  if (peaks.empty()) return std::nullopt;
  return block_side / typical_frequency(std::move(peaks));
}

}  // namespace caduceus::finger
