// Finds the bytes that a message's signature covers.
#pragma once

#include "core/base/codec.h"

namespace caduceus {

// Returns the encoding of a message without its last field, which must be `signature`.
template <class Signed>
[[nodiscard]] Bytes signed_part(const Signed& message) {
  Bytes bytes = encode(message);
  bytes.resize(bytes.size() - encode(message.signature).size());
  return bytes;
}

}  // namespace caduceus
