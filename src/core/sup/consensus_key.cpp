#include "core/sup/consensus_key.h"

#include "core/chain/list_committee.h"

namespace caduceus {

sup::ConsensusKey sup::ConsensusKey::of(const BlsKey& secret) {
  return {secret.public_key, prove_possession(secret), ListCommitteeKey(secret).public_key()};
}

bool sup::ConsensusKey::is_of(const BlsKey& secret) const {
  return key == secret.public_key && (!for_lists || *for_lists == ListCommitteeKey(secret).public_key());
}

Checked<void> Codec<sup::ConsensusKey>::read(Reader& reader, sup::ConsensusKey& value) {
  value.for_lists.reset();
  Reader ahead = reader;
  if (Byte first = 0; caduceus::read(ahead, first) && first == before_ed25519) {
    reader = ahead;
    TRY_VOID(caduceus::read(reader, value.for_lists.emplace()));
  }
  TRY_VOID(caduceus::read(reader, value.key));
  return caduceus::read(reader, value.possession);
}

}  // namespace caduceus
