#include "core/finger/finger_code.h"

#include <bit>
#include <numeric>

#include "core/base/check.h"
#include "core/base/result.h"
#include "core/finger/framing.h"
#include "core/finger/quality.h"

namespace caduceus::finger {
namespace {

constexpr float least_fit = 0.1F;
constexpr float similarity_of_copies = 0.98F;

void add_to(Spectrum& sum, const Touch& touch) { std::ranges::transform(sum, touch.spectrum, sum.begin(), std::plus<>()); }

std::optional<std::size_t> find_copy(std::span<const Touch> touches) {
  for (std::size_t i = 0; i < touches.size(); ++i) {
    const auto is_copy = [&](const Touch& earlier) { return similarity(earlier.spectrum, touches[i].spectrum) > similarity_of_copies; };
    if (std::ranges::any_of(touches.first(i), is_copy)) return i;
  }
  return std::nullopt;
}

// Grows a group from one touch, always by the touch that fits the group best. Returns the touches that stay outside.
std::vector<std::size_t> outsiders_of(std::span<const Touch> touches, std::size_t first) {
  std::vector<std::size_t> outside(touches.size());
  std::iota(outside.begin(), outside.end(), 0);
  std::erase(outside, first);
  Spectrum group = touches[first].spectrum;
  const auto fit = [&](std::size_t i) { return similarity(group, touches[i].spectrum); };
  while (!outside.empty()) {
    const std::size_t best = std::ranges::max(outside, {}, fit);
    if (fit(best) < least_fit) break;
    add_to(group, touches[best]);
    std::erase(outside, best);
  }
  return outside;
}

// Returns a touch that is outside the largest group. Two touches each of two fingers make two groups.
std::optional<std::size_t> find_stranger(std::span<const Touch> touches) {
  std::vector<std::size_t> fewest = outsiders_of(touches, 0);
  for (std::size_t first = 1; first < touches.size() && !fewest.empty(); ++first) {
    if (auto outside = outsiders_of(touches, first); outside.size() < fewest.size()) fewest = std::move(outside);
  }
  return fewest.empty() ? std::nullopt : std::optional(fewest.front());
}

}  // namespace

tl::expected<Touch, Problem> read_touch(const Picture& picture) {
  TRY(const Plane print, framed(picture));
  const Ridges ridges = ridges_of(print);
  const Minutiae minutiae = minutiae_of(ridges);
  if (const auto flaw = flaw_of(ridges, minutiae)) return tl::unexpected(*flaw);
  return Touch{spectrum_of(minutiae, ridges)};
}

tl::expected<Code, Misfit> code_of(std::span<const Touch> touches, Use use) {
  CHECK(!touches.empty());
  if (use == Use::enrol) {
    if (const auto copy = find_copy(touches)) return tl::unexpected(Misfit{*copy, Problem::same_touch});
    if (const auto stranger = find_stranger(touches)) return tl::unexpected(Misfit{*stranger, Problem::other_finger});
  }
  Spectrum sum(code_bits);
  for (const Touch& touch : touches) add_to(sum, touch);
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
