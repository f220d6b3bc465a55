// The constants of a fingerprint's code that the protocol needs. docs/reference/fingerprints.md has the error rates at them.
#pragma once

#include <cstddef>

namespace caduceus::finger {

inline constexpr std::size_t code_bits = 2048;

// The most bits in which two codes may differ and still count as the same finger.
inline constexpr std::size_t tolerance = 870;

}  // namespace caduceus::finger
