#include "core/finger/finger_code.h"

#include <bit>
#include <cmath>

#include "core/base/check.h"
#include "core/finger/ridge_period.h"

namespace caduceus::finger {
namespace {

constexpr std::size_t least_side = 96;
constexpr float most_pixels = 640 * 640;

// Returns the picture, scaled down if it has more pixels than a fingertip needs.
Plane gray_plane(const Picture& picture) {
  const ByteView pixels = picture.gray.expose();
  Plane gray = plane_of(static_cast<int>(picture.width), static_cast<int>(picture.height), [&](int x, int y) {
    return static_cast<float>(pixels[static_cast<std::size_t>(y) * picture.width + static_cast<std::size_t>(x)]);
  });
  const float factor = std::sqrt(most_pixels / static_cast<float>(pixels.size()));
  if (factor < 1) gray = scaled(gray, factor);
  return gray;
}

Spectrum sum_without(std::span<const Touch> touches, const Touch* left_out) {
  Spectrum sum(code_bits);
  for (const Touch& touch : touches) {
    if (&touch != left_out) std::ranges::transform(sum, touch.spectrum, sum.begin(), std::plus<>());
  }
  return sum;
}

std::optional<Misfit> misfit_of(std::span<const Touch> touches) {
  std::optional<Misfit> worst;
  float least = 0.1F;
  for (std::size_t i = 0; i < touches.size(); ++i) {
    const auto is_copy = [&](const Touch& earlier) { return similarity(earlier.spectrum, touches[i].spectrum) > 0.99F; };
    if (std::ranges::any_of(touches.first(i), is_copy)) return Misfit{i, Problem::same_touch};
    const float fit = similarity(touches[i].spectrum, sum_without(touches, &touches[i]));
    if (fit > least) continue;
    least = fit;
    worst = Misfit{i, Problem::other_finger};
  }
  return worst;
}

}  // namespace

tl::expected<Touch, Problem> read_touch(const Picture& picture) {
  if (is_too_large(picture.width, picture.height)) return tl::unexpected(Problem::too_large);
  if (picture.gray.size() != picture.width * picture.height) return tl::unexpected(Problem::not_a_picture);
  if (std::min(picture.width, picture.height) < least_side) return tl::unexpected(Problem::too_small);
  const Plane gray = gray_plane(picture);
  const auto period = ridge_period(gray);
  if (!period) return tl::unexpected(Problem::faint);
  const Ridges ridges = ridges_of(scaled(gray, working_period / *period));
  if (sum_of(ridges.trust) < 0.15F * sum_of(ridges.marked)) return tl::unexpected(Problem::smudged);
  if (sum_of(ridges.trust) < 120 * working_period * working_period) return tl::unexpected(Problem::partial);
  Minutiae minutiae = minutiae_of(ridges);
  if (minutiae.size() < 6) return tl::unexpected(Problem::partial);
  if (minutiae.size() > 300) return tl::unexpected(Problem::smudged);
  Spectrum spectrum = spectrum_of(minutiae);
  return Touch{std::move(minutiae), std::move(spectrum)};
}

tl::expected<Code, Misfit> code_of(std::span<const Touch> touches, Use use) {
  CHECK(!touches.empty());
  if (use == Use::enrol && touches.size() > 1) {
    if (const auto misfit = misfit_of(touches)) return tl::unexpected(*misfit);
  }
  const Spectrum sum = sum_without(touches, nullptr);
  Code code;
  for (std::size_t i = 0; i < code_bits; ++i) code.expose()[i / 8] |= static_cast<Byte>((sum[i] > 0 ? 1U : 0U) << (i % 8));
  return code;
}

std::size_t wrong_bits(const Code& a, const Code& b) {
  int count = 0;
  for (std::size_t i = 0; i < code_bits / 8; ++i) count += std::popcount(static_cast<Byte>(a.expose()[i] ^ b.expose()[i]));
  return static_cast<std::size_t>(count);
}

}  // namespace caduceus::finger
