#include "core/roles/comparison_request.h"

namespace caduceus::roles {

Checked<threshold::LoadedSlot> load_slot_of(const G1& ppub, const Identity& patient, const Bytes32& key_hash, const EncodedSlot& slot,
                                            const threshold::Spread& spread) {
  TRY(const auto decoded, decode<threshold::MatchingSlot>(slot.value));
  const VerificationKey key{patient, decoded.signature.public_point};
  if (patient_key_hash(patient, key.public_point) != key_hash) return reject(Reject::patient_unknown);
  return threshold::load_slot(ppub, key, decoded, spread);
}

}  // namespace caduceus::roles
