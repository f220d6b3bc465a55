// Evens out how codes, numbers and dates come from Chinese and Japanese keyboards.
#pragma once

#include "core/base/secret.h"

namespace caduceus {

// Replaces the full-width forms U+FF01 to U+FF5E, and the ideographic space, by ASCII. The text may be a secret.
[[nodiscard]] inline SecretBytes half_width(ByteView text) {
  SecretBytes plain;
  while (!text.empty()) {
    const std::string_view next = as_text(text).substr(0, 3);
    const bool is_space = next == "\xe3\x80\x80";
    const bool is_wide =
        is_space || (next.size() == 3 && (next.starts_with("\xef\xbc") || (next.starts_with("\xef\xbd") && (text[2] & 0x3fU) < 0x1fU)));
    const Byte character = is_wide ? static_cast<Byte>(0x20U + ((text[1] & 1U) << 6U) + (text[2] & 0x3fU)) : text.front();
    plain.append({&character, 1});
    text = text.subspan(is_wide ? 3 : 1);
  }
  return plain;
}

[[nodiscard]] inline std::string half_width_text(std::string_view text) {
  return std::string(as_text(half_width(as_bytes(text)).expose()));
}

}  // namespace caduceus
