#include "host/picture/formats.h"

#include <algorithm>
#include <cmath>

namespace caduceus::picture_formats {

Decoded blank_picture(std::size_t width, std::size_t height, double dpi) {
  if (width == 0 || height == 0) return damaged;
  if (finger::is_too_large(width, height)) return tl::unexpected(finger::Problem::too_large);
  const bool is_plausible = dpi >= 240 && dpi <= 4800;
  return Picture{width, height, is_plausible ? static_cast<unsigned>(std::lround(dpi)) : 0, SecretBytes(width * height)};
}

Picture oriented(Picture stored, unsigned orientation) {
  if (orientation < 2 || orientation > 8) return stored;
  const bool is_transposed = orientation > 4, from_right = orientation % 4 >= 2, from_bottom = (orientation - 1) % 4 >= 2;
  Picture shown{stored.width, stored.height, stored.dpi, SecretBytes(stored.gray.size())};
  if (is_transposed) std::swap(shown.width, shown.height);
  for (std::size_t y = 0; y < shown.height; ++y) {
    for (std::size_t x = 0; x < shown.width; ++x) {
      std::size_t column = from_right ? shown.width - 1 - x : x, row = from_bottom ? shown.height - 1 - y : y;
      if (is_transposed) std::swap(column, row);
      shown.gray.expose()[y * shown.width + x] = stored.gray.expose()[row * stored.width + column];
    }
  }
  return shown;
}

unsigned exif_orientation(ByteView exif) {
  constexpr std::size_t entry_size = 12, orientation_tag = 274;
  const Fields fields{exif, as_text(exif).starts_with("MM")};
  const std::size_t directory = fields.number(4, 4), end = std::min(exif.size(), directory + entry_size * fields.number(directory, 2));
  for (std::size_t entry = directory + 2; entry < end; entry += entry_size) {
    if (fields.number(entry, 2) == orientation_tag) return fields.number(entry + 8, 2);
  }
  return 1;
}

std::uint32_t Fields::number(std::size_t at, std::size_t size) const {
  std::uint32_t value = 0;
  for (std::size_t i = 0; i < size; ++i) {
    const std::size_t index = at + (is_big_endian ? i : size - 1 - i);
    value = value << 8 | (index < bytes.size() ? bytes[index] : 0U);
  }
  return value;
}

ByteView Fields::range(std::size_t at, std::size_t size) const {
  return at < bytes.size() ? bytes.subspan(at, std::min(size, bytes.size() - at)) : ByteView();
}

}  // namespace caduceus::picture_formats
