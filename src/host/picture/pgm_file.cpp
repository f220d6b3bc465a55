// Reads PGM, binary (P5) and plain (P2), of 8 or 16 bits.
#include <algorithm>
#include <charconv>

#include "host/picture/formats.h"

namespace caduceus::picture_formats {
namespace {

// PgmText reads decimal numbers between white space and comments, and notes a comment that names the resolution.
struct PgmText {
  std::string_view rest;
  unsigned dpi = 0;

  void skip_to(std::size_t at) { rest.remove_prefix(std::min(at, rest.size())); }

  void skip_comments() {
    constexpr std::string_view label = "# dpi ", space = " \t\r\n";
    for (skip_to(rest.find_first_not_of(space)); rest.starts_with('#'); skip_to(rest.find_first_not_of(space))) {
      if (rest.starts_with(label)) std::from_chars(rest.data() + label.size(), rest.data() + rest.size(), dpi);
      skip_to(rest.find_first_of("\r\n"));
    }
  }

  tl::expected<std::size_t, finger::Problem> number() {
    skip_comments();
    std::size_t value = 0;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), value);
    if (error != std::errc()) return damaged;
    skip_to(static_cast<std::size_t>(end - rest.data()));
    return value;
  }

  tl::expected<std::size_t, finger::Problem> binary(std::size_t size) {
    if (rest.size() < size) return damaged;
    const std::size_t value = Fields{as_bytes(rest), true}.number(0, size);
    skip_to(size);
    return value;
  }
};

}  // namespace

Decoded decode_pgm(ByteView file) {
  const bool is_plain = file[1] == '2';
  PgmText text{as_text(file.subspan(2))};
  TRY(const std::size_t width, text.number());
  TRY(const std::size_t height, text.number());
  TRY(const std::size_t white, text.number());
  if (white == 0 || white > 65'535) return damaged;
  TRY(Picture picture, blank_picture(width, height, text.dpi));
  text.skip_to(1);
  for (Byte& gray : picture.gray.expose()) {
    TRY(const std::size_t value, is_plain ? text.number() : text.binary(white > 255 ? 2 : 1));
    gray = static_cast<Byte>(std::min(value, white) * 255 / white);
  }
  return picture;
}

}  // namespace caduceus::picture_formats
