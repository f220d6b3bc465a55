// Defines the picture of one touch of a finger, and the reasons for which a touch is refused.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/secret.h"

namespace caduceus::finger {

struct Picture {
  std::size_t width = 0;
  std::size_t height = 0;
  unsigned dpi = 0;  // 0 if unknown
  SecretBytes gray;  // one byte a pixel, row by row from the top; 0 is black
};

enum class Problem : std::uint8_t {
  not_a_picture,  // the file is damaged, or of an unknown format
  too_large,      // the picture has more pixels than any reader makes
  too_small,      // the picture has too few pixels to show a fingertip
  faint,          // no ridges can be seen
  partial,        // the ridges cover too little of a fingertip
  smudged,        // what can be seen is not the clear ridges of a finger
  other_finger,   // the touch does not fit the other touches
  same_touch,     // the touch is a copy of an earlier one
};

[[nodiscard]] constexpr bool is_too_large(std::size_t width, std::size_t height) {
  return width > 8192 || height > 8192 || width * height > std::size_t{4096} * 4096;
}

// Returns a binary PGM file. A known resolution is written as the comment "# dpi 500".
[[nodiscard]] SecretBytes to_pgm(const Picture& picture);

}  // namespace caduceus::finger
