// Fuzzes core/base: the codec, hexadecimal text and identities.
#include "core/base/bytes.h"
#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/identity.h"
#include "test/fuzz/mutator.h"
#include "test/fuzz/sample.h"
#include "test/fuzz/target.h"

namespace caduceus::fuzz {
namespace {

// The codec's own parts: a structure with every kind of field.
FUZZ_DECODER(codec, Sample) { CHECK(value.check()); }

FUZZ_TARGET(hex) {
  const std::string text(as_text(input));
  const auto bytes = from_hex(text);
  accepted = bytes.has_value();
  std::string lower;
  for (const char c : text) lower += c >= 'A' && c <= 'F' ? static_cast<char>(c - 'A' + 'a') : c;
  CHECK(accepted == (input.size() % 2 == 0 && lower.find_first_not_of("0123456789abcdef") == std::string::npos));
  if (accepted) CHECK(to_hex(*bytes) == lower);
  CHECK(from_hex(to_hex(input)) == Bytes(input.begin(), input.end()));
}

FUZZ_DECODER(identity, Identity) { CHECK(value.check() && !to_string(value).empty()); }

}  // namespace
}  // namespace caduceus::fuzz
