#include "core/finger/pair_spectrum.h"

#include <cmath>
#include <numeric>

#include "core/finger/finger_kind.h"

namespace caduceus::finger {
namespace {

// Term holds frequencies: in the angles of two minutiae to the line between them, and in that line's length.
struct Term {
  int first, second, length;

  // Grows with how much two touches of one finger differ in this term.
  [[nodiscard]] int noise() const {
    return 144 * (first * first + second * second) + 25 * (first + second) * (first + second) + 256 * length * length;
  }
};

std::vector<Term> steadiest_terms() {
  std::vector<Term> terms;
  for (int first = -16; first <= 16; ++first) {
    for (int second = -16; second <= first; ++second) {
      if (first % 2 == 0 && second % 2 == 0) continue;  // these are alike in all fingers
      for (int length = 2; length < 30; ++length) terms.push_back({first, second, length});
    }
  }
  std::ranges::stable_sort(terms, {}, &Term::noise);
  terms.resize(code_bits / 2);
  return terms;
}

void add_pair(const Minutia& a, const Minutia& b, Spectrum& sum) {
  static const std::vector<Term> terms = steadiest_terms();
  const Complex line = b.place - a.place;
  const float distance = length_of(line), fade = ramp(distance, 1, 2.3F) * ramp(distance, 18, 12.5F);
  if (fade == 0) return;
  const float weight = a.weight * b.weight * fade / std::sqrt(distance), length = 4.8F * std::log1p(distance / 6.7F);
  const float first = std::arg(a.heading / line), second = std::arg(b.heading / line);
  for (std::size_t k = 0; const Term& term : terms) {
    const float phase =
        static_cast<float>(term.first) * first + static_cast<float>(term.second) * second + static_cast<float>(term.length) * length;
    sum[k++] += weight * std::cos(phase);
    sum[k++] += weight * std::sin(phase);
  }
}

float dot(const Spectrum& a, const Spectrum& b) { return std::inner_product(a.begin(), a.end(), b.begin(), 0.F); }

}  // namespace

Spectrum spectrum_of(const Minutiae& minutiae) {
  Spectrum sum(code_bits);
  for (const Minutia& a : minutiae) {
    for (const Minutia& b : minutiae) add_pair(a, b, sum);
  }
  const float length = std::sqrt(dot(sum, sum) + 1e-18F);
  for (float& value : sum) value /= length;
  return sum;
}

float similarity(const Spectrum& a, const Spectrum& b) { return dot(a, b) / std::sqrt(dot(a, a) * dot(b, b) + 1e-18F); }

}  // namespace caduceus::finger
