// Fuzzes the files in which fingerprints arrive.
#include "core/base/check.h"
#include "core/finger/finger_code.h"
#include "host/picture/picture_file.h"
#include "test/fuzz/target.h"

namespace caduceus::fuzz {
namespace {

FUZZ_TARGET(picture) {
  const auto decoded = decode_picture(input);
  accepted = decoded.has_value();
  if (!accepted) return;
  const auto touch = finger::read_touch(*decoded);
  CHECK(touch || (touch.error() != finger::Problem::not_a_picture && touch.error() != finger::Problem::too_large));
}

}  // namespace
}  // namespace caduceus::fuzz
