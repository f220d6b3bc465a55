#include "core/chain/consensus_key.h"

#include "core/chain/list_committee.h"

namespace caduceus {
namespace {

Bytes possession_statement(const G2& bls_key) { return encode(std::pair(Text<1, 32>{"CADUCEUS-V1-LIST-KEY"}, bls_key)); }

}  // namespace

ConsensusKey ConsensusKey::of(const BlsKey& secret) {
  const ListCommitteeKey own(secret);
  return {secret.public_key, prove_possession(secret),
          ListKey{own.public_key(), own.sign(possession_statement(secret.public_key)).list.front()}};
}

Checked<void> ConsensusKey::verify() const {
  if (for_lists && !is_signed(for_lists->key, possession_statement(key), for_lists->possession)) return reject(Reject::possession_invalid);
  return verify_possession(key, possession);
}

bool ConsensusKey::is_of(const BlsKey& secret) const {
  return key == secret.public_key && (!for_lists || for_lists->key == ListCommitteeKey(secret).public_key());
}

Checked<void> Codec<ConsensusKey>::read(Reader& reader, ConsensusKey& value) {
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
