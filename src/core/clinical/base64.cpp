#include "core/clinical/base64.h"

#include <algorithm>
namespace caduceus {
namespace {

constexpr std::string_view digits64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

}  // namespace

std::string to_base64(ByteView bytes) {
  std::string text;
  text.reserve((bytes.size() + 2) / 3 * 4);
  for (std::size_t i = 0; i < bytes.size(); i += 3) {
    const std::size_t count = std::min<std::size_t>(3, bytes.size() - i);
    std::uint32_t three = 0;
    for (std::size_t k = 0; k < 3; ++k) three = three << 8U | (k < count ? bytes[i + k] : 0U);
    for (std::size_t k = 0; k < 4; ++k) text += k <= count ? digits64[three >> (18 - 6 * k) & 63U] : '=';
  }
  return text;
}

std::string to_base64url(ByteView bytes) {
  std::string text = to_base64(bytes);
  std::erase(text, '=');
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  return text;
}

std::optional<Bytes> from_base64(std::string_view text) {
  Bytes bytes;
  std::uint32_t bits = 0;
  std::size_t count = 0, padding = 0;
  for (const char one : text) {
    if (one == ' ' || one == '\t' || one == '\r' || one == '\n') continue;
    if (one == '=') {
      ++padding;
      continue;
    }
    const std::size_t digit = digits64.find(one);
    if (digit == std::string_view::npos || padding > 0) return std::nullopt;
    bits = bits << 6U | static_cast<std::uint32_t>(digit);
    if (++count % 4 != 1) bytes.push_back(static_cast<Byte>(bits >> (6 - 2 * ((count - 1) % 4)) & 255U));
  }
  const bool is_whole = (count + padding) % 4 == 0 && padding < 3;
  return is_whole ? std::optional(std::move(bytes)) : std::nullopt;
}

}  // namespace caduceus
