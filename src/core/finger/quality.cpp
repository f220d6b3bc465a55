#include "core/finger/quality.h"

namespace caduceus::finger {
namespace {

constexpr float least_area = 150 * working_period * working_period;  // about 6 × 6 mm of skin
constexpr float least_weight = 4;

// Texture holds means over the trusted ridges.
struct Texture {
  float clarity = 0;
  float swirl = 0;
  Complex squareness;  // of length 1 if all lines are parallel or at right angles
};

Texture texture_of(const Ridges& ridges) {
  Texture sum;
  float total = 1e-6F;
  for (int y = 0; y < ridges.trust.height(); y += 3) {
    for (int x = 0; x < ridges.trust.width(); x += 3) {
      const float trust = ridges.trust(x, y);
      total += trust;
      sum.clarity += trust * ridges.clarity(x, y);
      sum.swirl += trust * ridges.flow.swirl(point_at(x, y));
      sum.squareness += std::polar(trust, 4 * ridges.wave.normal(x, y));
    }
  }
  return {sum.clarity / total, sum.swirl / total, sum.squareness / total};
}

// Photos and noise have weak lines that run every way. Text and diagrams have straight ones.
bool looks_like_skin(const Ridges& ridges) {
  const Texture texture = texture_of(ridges);
  const float trusted_share = sum_of(ridges.trust) / (sum_of(ridges.marked) + 1);
  const float most_squareness = trusted_share > 0.5F ? 0.9F : 0.7F;
  return trusted_share > 0.15F && texture.clarity > 0.44F && texture.swirl < 0.38F && length_of(texture.squareness) < most_squareness;
}

}  // namespace

std::optional<Problem> flaw_of(const Ridges& ridges, const Minutiae& minutiae) {
  if (sum_of(ridges.marked) < least_area) return Problem::partial;
  if (!looks_like_skin(ridges)) return Problem::smudged;
  float weight = 0;
  for (const Minutia& one : minutiae) weight += one.weight;
  if (sum_of(ridges.trust) < least_area || weight < least_weight) return Problem::partial;
  return std::nullopt;
}

}  // namespace caduceus::finger
