// The pages that are in the program (assets.S), compressed as they are sent.
#pragma once

#include <string_view>

namespace caduceus {

struct PageAsset {
  std::string_view type;  // "text/html; charset=utf-8"
  std::string_view tag;  // changes with the bytes
  std::string_view gzip;
  std::string_view brotli;  // empty: there is only gzip
};

// Returns what a face ("patient", "doctor", "desk") has under a path. Null: nothing.
[[nodiscard]] const PageAsset* find_asset(std::string_view face, std::string_view path);

// Returns the SHA-256 of the module that is the wallet in a browser, in hexadecimal.
[[nodiscard]] std::string_view wallet_module_hash();

}  // namespace caduceus
