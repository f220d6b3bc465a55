// Decodes what passes between a newcomer, her front and the holders. A newcomer has to take the honest parts and no others.
#include "core/roles/newcomer.h"
#include "test/fuzz/decoder.h"
#include "test/fuzz/issuing_run.h"

namespace caduceus::fuzz {

FUZZ_DECODER(issuing_message, IssuingMessage) {
  static const IssuingRun run;
  const auto* const answer = std::get_if<roles::NewcomerAnswer>(&value);
  const auto* const issued = answer != nullptr ? std::get_if<roles::IssuedParts>(answer) : nullptr;
  if (issued == nullptr) return;
  const auto taken = roles::Newcomer(run.network(), run.lee.pending, run.lee.admission.account).take(*issued);
  CHECK((taken && taken->has_value()) == (encode(*issued) == encode(run.issued())));
}

}  // namespace caduceus::fuzz
