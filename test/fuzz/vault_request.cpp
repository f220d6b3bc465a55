// Decodes what a holder is asked about keyslots of version 3. threshold_message.cpp verifies what these messages carry.
#include "core/roles/comparison_request.h"
#include "test/fuzz/decoder.h"

namespace caduceus::fuzz {

FUZZ_DECODER(vault_request, roles::VaultRequest) {
  // A wallet's shorter list of requests has the same bytes.
  CHECK(decode<roles::SlotRequest>(encode(value)).has_value() == (value.index() < std::variant_size_v<roles::SlotRequest>));
}

}  // namespace caduceus::fuzz
