// Reads and writes the files in which fingerprints are saved. Our buffers are wiped; those inside libpng, libjpeg-turbo
// and libtiff are not.
#pragma once

#include <tl/expected.hpp>

#include "core/finger/picture.h"

namespace caduceus {

// Decodes a PNG, JPEG, BMP, TIFF or PGM file to gray, the way a viewer shows it on white. A resolution that no
// fingerprint reader has, such as 72 or 96 dpi, becomes 0.
// Errors: not_a_picture; too_large, which is told from the header before any pixel is decoded.
[[nodiscard]] tl::expected<finger::Picture, finger::Problem> decode_picture(ByteView file);

// Returns a PNG file, without the resolution. REQUIRES: the picture has width × height pixels, and at least one.
[[nodiscard]] SecretBytes to_png(const finger::Picture& picture);

}  // namespace caduceus
