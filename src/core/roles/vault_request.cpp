#include "core/roles/vault_request.h"

#include <algorithm>

#include "core/crypto/hash.h"

namespace caduceus::roles {

EntryId entry_id(const VaultKey& vault, std::uint32_t n) {
  const SecretKey derived = derive_key(KeyHash::hsk, "entry-id", {vault.expose(), encode(n)});
  EntryId id{};
  std::ranges::copy_n(derived.expose().begin(), id.size(), id.begin());
  return id;
}

Checked<threshold::LoadedSlot> load_slot_of(const G1& ppub, const Identity& patient, const Bytes32& key_hash, const EncodedSlot& slot,
                                            const threshold::Spread& spread) {
  TRY(const auto decoded, decode<threshold::MatchingSlot>(slot.value));
  const VerificationKey key{patient, decoded.signature.public_point};
  if (patient_key_hash(patient, key.public_point) != key_hash) return reject(Reject::patient_unknown);
  return threshold::load_slot(ppub, key, decoded, spread);
}

}  // namespace caduceus::roles
