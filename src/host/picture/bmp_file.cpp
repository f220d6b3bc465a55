// Reads BMP: 1, 4 or 8 bits with a palette, 8 bits in runs, and 16, 24 or 32 bits of colour.
#include <algorithm>
#include <cstdlib>

#include "host/picture/formats.h"

namespace caduceus::picture_formats {
namespace {

struct BmpHeader {
  static constexpr std::uint32_t plain = 0, runs = 1, masked = 3;

  Fields file;
  std::size_t pixels_at = file.number(10, 4);
  std::size_t size = file.number(14, 4);
  std::size_t width = file.number(18, 4);
  std::int64_t height = static_cast<std::int32_t>(file.number(22, 4));  // negative if the top row comes first
  std::size_t bits = file.number(28, 2);
  std::uint32_t compression = file.number(30, 4);
  double dpi = file.number(38, 4) * 0.0254;

  [[nodiscard]] bool is_known() const {
    if (size < 40 || size > 124) return false;
    if (bits == 16 || bits == 32) return compression == plain || compression == masked;
    return compression == plain ? bits == 1 || bits == 4 || bits == 8 || bits == 24 : compression == runs && bits == 8;
  }

  // Returns red (0), green (1) or blue (2) of a colour.
  [[nodiscard]] unsigned channel(std::uint32_t colour, std::size_t index) const {
    const std::uint32_t usual = bits == 16 ? 0x7c00U >> (5 * index) : 0xff0000U >> (8 * index);
    const std::uint64_t mask = compression == masked ? file.number(54 + 4 * index, 4) : usual;
    return mask == 0 ? 0 : static_cast<unsigned>((colour & mask) * 255 / mask);
  }

  [[nodiscard]] Byte gray(std::uint32_t pixel) const {
    const std::uint32_t colour = bits > 8 ? pixel : file.number(14 + size + std::size_t{4} * pixel, 3);
    return luminance(channel(colour, 0), channel(colour, 1), channel(colour, 2));
  }
};

bool read_bmp_rows(const BmpHeader& header, Picture& picture) {
  const std::size_t bits = header.bits, stride = (picture.width * bits + 31) / 32 * 4;
  if (header.pixels_at + stride * picture.height > header.file.bytes.size()) return false;
  for (std::size_t y = 0; y < picture.height; ++y) {
    for (std::size_t x = 0; x < picture.width; ++x) {
      std::uint32_t pixel = header.file.number(header.pixels_at + y * stride + x * bits / 8, (bits + 7) / 8);
      if (bits < 8) pixel = pixel >> (8 - bits - x * bits % 8) & ((1U << bits) - 1);
      picture.gray.expose()[y * picture.width + x] = header.gray(pixel);
    }
  }
  return true;
}

bool read_bmp_runs(const BmpHeader& header, Picture& picture) {
  constexpr std::uint32_t end_of_row = 0, end_of_picture = 1, jump = 2;
  std::size_t at = header.pixels_at, x = 0, y = 0;
  const auto next = [&] { return header.file.number(at++, 1); };
  const auto put = [&](std::uint32_t pixel, std::size_t count) {
    for (; count > 0 && x < picture.width; --count) picture.gray.expose()[y * picture.width + x++] = header.gray(pixel);
  };
  while (y < picture.height && at < header.file.bytes.size()) {
    const std::uint32_t count = next(), value = next();
    if (count > 0) {
      put(value, count);
    } else if (value == end_of_row) {
      x = 0;
      ++y;
    } else if (value == end_of_picture) {
      return true;
    } else if (value == jump) {
      x += next();
      y += next();
    } else {
      for (std::uint32_t i = 0; i < value; ++i) put(next(), 1);
      at += value % 2;
    }
  }
  return y >= picture.height;
}

}  // namespace

Decoded decode_bmp(ByteView file) {
  constexpr unsigned top_first = 1, bottom_first = 4;
  const BmpHeader header{{file}};
  if (!header.is_known()) return damaged;
  TRY(Picture picture, blank_picture(header.width, static_cast<std::size_t>(std::abs(header.height)), header.dpi));
  if (!(header.compression == BmpHeader::runs ? read_bmp_runs(header, picture) : read_bmp_rows(header, picture))) return damaged;
  return oriented(std::move(picture), header.height < 0 ? top_first : bottom_first);
}

}  // namespace caduceus::picture_formats
