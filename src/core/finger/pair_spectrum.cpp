#include "core/finger/pair_spectrum.h"

#include <array>
#include <cmath>
#include <numeric>

#include "core/finger/dice.h"
#include "core/finger/finger_kind.h"
#include "core/finger/minutia_pair.h"

namespace caduceus::finger {
namespace {

constexpr int term_count = code_bits / 2;
constexpr int coordinate_count = 8;
constexpr float longest_pair = 19;  // in periods

using Coordinates = std::array<float, coordinate_count>;

// Scales each number of a pair so that two touches differ by about as much in each. Long ways are less exact.
Coordinates coordinates_of(const MinutiaPair& pair) {
  const float second_curvature = pair.is_opposed ? -pair.second_curvature : pair.second_curvature;
  return {5.3F * pair.across / std::sqrt(1 + 0.3F * length_of({pair.across, 0.2F * pair.along})),
          2.7F * pair.along / std::sqrt(1 + 0.32F * pair.length),
          10 * pair.turn / std::sqrt(1 + std::abs(pair.turn)),
          10 * pair.bend,
          14 * pair.narrowing,
          2.6F * (pair.first_curvature + second_curvature),
          2.3F * (pair.first_curvature - second_curvature),
          pi};  // gives each term a phase of its own
}

// Draws a frequency. Slow ones are left out, since they are alike in all fingers.
Coordinates draw_frequency(Dice& dice) {
  while (true) {
    Coordinates frequency{};
    for (float& part : frequency) part = dice.between(-1, 1);
    const float of_place = frequency[0] * frequency[0] + frequency[1] * frequency[1];
    if (of_place > 0.2F && of_place + frequency[2] * frequency[2] < 1) return frequency;
  }
}

// Returns one column a term, in turns for each unit of a coordinate.
Plane term_frequencies() {
  Dice dice(0, 0);
  Plane table(term_count, coordinate_count);
  for (int term = 0; term < term_count; ++term) {
    for (int row = 0; const float part : draw_frequency(dice)) table(term, row++) = part / (2 * pi);
  }
  return table;
}

// Stands in for a sine with two parabolas, which a compiler vectorises.
float parabolic_sine(float turns) {
  const float rest = turns - static_cast<float>(static_cast<int>(turns + std::copysign(0.5F, turns)));
  return rest * (0.5F - std::abs(rest));
}

void add_terms(const MinutiaPair& pair, float weight, Spectrum& spectrum) {
  static const Plane table = term_frequencies();
  const Coordinates coordinates = coordinates_of(pair);
  const float* const frequencies = table.row(0);
  float* const __restrict sums = spectrum.data();
  for (std::size_t term = 0; term < term_count; ++term) {
    float turns = 0;
    for (std::size_t row = 0; row < coordinate_count; ++row) turns += coordinates[row] * frequencies[row * term_count + term];
    sums[term] += weight * parabolic_sine(turns);
    sums[term + term_count] += weight * parabolic_sine(turns + 0.25F);
  }
}

void add_pair(const Minutia& first, const Minutia& second, const Ridges& ridges, Spectrum& spectrum) {
  if (length_of(second.place - first.place) > 1.25F * longest_pair * working_period) return;
  const MinutiaPair pair = pair_of(first, second, ridges);
  const float strength =
      first.weight * second.weight * ramp(pair.length, 0.5F, 4.3F) * ramp(pair.length, longest_pair, 0.6F * longest_pair);
  if (strength < 0.02F) return;
  // Opposed pairs count against the others, which cancels what all fingers of one pattern have in common.
  const float weight = (pair.is_opposed ? -strength : strength) / (1 + 0.1F * pair.turn * pair.turn);
  add_terms(pair, weight, spectrum);
  add_terms(pair.reversed(), weight, spectrum);
}

float dot(const Spectrum& a, const Spectrum& b) { return std::inner_product(a.begin(), a.end(), b.begin(), 0.F); }

}  // namespace

Spectrum spectrum_of(const Minutiae& minutiae, const Ridges& ridges) {
  Spectrum spectrum(code_bits);
  for (std::size_t i = 0; i < minutiae.size(); ++i) {
    for (std::size_t j = 0; j < i; ++j) add_pair(minutiae[i], minutiae[j], ridges, spectrum);
  }
  const float factor = std::pow(dot(spectrum, spectrum) + 1e-9F, -0.35F);
  for (float& value : spectrum) value *= factor;
  return spectrum;
}

float similarity(const Spectrum& a, const Spectrum& b) { return dot(a, b) / std::sqrt(dot(a, a) * dot(b, b) + 1e-18F); }

}  // namespace caduceus::finger
