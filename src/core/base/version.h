// Says which release this program is. The build writes the definitions (cmake/version.cmake) into the target `version`.
#pragma once

namespace caduceus {

// The newest protocol that this program speaks with clients (docs/reference/formats.md).
inline constexpr unsigned char newest_protocol = 4;

// Returns the release: "0.2.0".
[[nodiscard]] const char* release_version();
// Returns the commit that the program was built from: "1a2b3c4d", "1a2b3c4d-dirty" with uncommitted changes, or
// "unknown" outside a Git checkout.
[[nodiscard]] const char* source_commit();
// Returns both as one word, which is what peers are told: "0.2.0+1a2b3c4d".
[[nodiscard]] const char* full_version();

}  // namespace caduceus
