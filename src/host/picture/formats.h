// Declares the decoder of each file format, and what the decoders share.
#pragma once

#include "core/base/result.h"
#include "host/picture/picture_file.h"

namespace caduceus::picture_formats {

using finger::Picture;
using Decoded = tl::expected<Picture, finger::Problem>;

inline constexpr tl::unexpected<finger::Problem> damaged{finger::Problem::not_a_picture};

Decoded decode_bmp(ByteView file);
Decoded decode_jpeg(ByteView file);
Decoded decode_pgm(ByteView file);
Decoded decode_png(ByteView file);
Decoded decode_tiff(ByteView file);

// Allocates the picture that a header announces. Errors: too_large, not_a_picture.
Decoded blank_picture(std::size_t width, std::size_t height, double dpi);

// Turns and mirrors a picture as an orientation tag of TIFF or Exif (1 to 8) says.
Picture oriented(Picture stored, unsigned orientation);

// Returns the orientation tag of Exif data, or 1.
unsigned exif_orientation(ByteView exif);

inline Byte luminance(unsigned red, unsigned green, unsigned blue) {
  return static_cast<Byte>((77 * red + 150 * green + 29 * blue + 128) >> 8);
}

// Fields reads numbers and ranges at offsets that a file names. Bytes beyond its end read as zero.
struct Fields {
  ByteView bytes;
  bool is_big_endian = false;

  [[nodiscard]] std::uint32_t number(std::size_t at, std::size_t size) const;
  [[nodiscard]] ByteView range(std::size_t at, std::size_t size) const;
};

}  // namespace caduceus::picture_formats
