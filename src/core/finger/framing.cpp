#include "core/finger/framing.h"

#include <cmath>

#include "core/finger/ridge_period.h"
#include "core/finger/wave.h"

namespace caduceus::finger {
namespace {

constexpr std::size_t least_picture_side = 96;
constexpr int least_print_side = 64;
constexpr float least_gray_range = 12;
constexpr float most_pixels = 600 * 600;
constexpr int tile_side = 16;

Plane part_of(const Picture& picture, int left, int top, int width, int height) {
  const Byte* const pixels = picture.gray.expose().data();
  const auto stride = static_cast<std::ptrdiff_t>(picture.width);
  return plane_of(width, height, [&](int x, int y) { return static_cast<float>(pixels[(top + y) * stride + left + x]); });
}

// Returns the rectangle around all tiles that have contrast, with a margin of one tile.
std::optional<Plane> without_margins(const Picture& picture) {
  const int width = static_cast<int>(picture.width), height = static_cast<int>(picture.height);
  const Plane ranges = plane_of(width / tile_side, height / tile_side, [&](int x, int y) {
    const auto [darkest, lightest] = std::ranges::minmax(part_of(picture, x * tile_side, y * tile_side, tile_side, tile_side).values());
    return lightest - darkest;
  });
  const float least = std::max(least_gray_range, 0.15F * std::ranges::max(ranges.values()));
  int left = width, top = height, right = 0, bottom = 0;
  for (int y = 0; y < ranges.height(); ++y) {
    for (int x = 0; x < ranges.width(); ++x) {
      if (ranges(x, y) < least) continue;
      left = std::clamp((x - 1) * tile_side, 0, left);
      top = std::clamp((y - 1) * tile_side, 0, top);
      right = std::clamp((x + 2) * tile_side, right, width);
      bottom = std::clamp((y + 2) * tile_side, bottom, height);
    }
  }
  if (right == 0) return std::nullopt;
  return part_of(picture, left, top, right - left, bottom - top);
}

}  // namespace

tl::expected<Plane, Problem> framed(const Picture& picture) {
  if (is_too_large(picture.width, picture.height)) return tl::unexpected(Problem::too_large);
  if (picture.gray.size() != picture.width * picture.height) return tl::unexpected(Problem::not_a_picture);
  if (std::min(picture.width, picture.height) < least_picture_side) return tl::unexpected(Problem::too_small);
  auto print = without_margins(picture);
  if (!print) return tl::unexpected(Problem::faint);
  const float reduction = std::sqrt(most_pixels / static_cast<float>(print->values().size()));
  if (reduction < 1) print = scaled(*print, reduction);
  if (std::min(print->width(), print->height()) < least_print_side) return tl::unexpected(Problem::partial);
  const auto period = ridge_period(*print);
  if (!period) return tl::unexpected(Problem::faint);
  return scaled(*print, working_period / *period);
}

}  // namespace caduceus::finger
