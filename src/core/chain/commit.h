// Decides when a block of SUP is committed (docs/protocol.md §8), and makes the proof that anybody can check who knows
// the committee.
#pragma once

#include "core/chain/sup_block.h"

namespace caduceus {

// Commits says which block a certified block b'' commits, given its parent b' and b'’s parent b. Depth 3, as published,
// commits b if the views of b, b', b'' are consecutive. Depth 2 commits b' if the views of b', b'' are.
enum class Commits : std::uint8_t { nothing, parent, grandparent };
Commits commits(unsigned depth, View grandparent, View parent, View certified);

// CommitProof has a committed block, the headers above it that commit it, and the certificate of the last of them. If a
// quorum ordered the block itself, no headers are needed.
struct CommitProof {
  SupHeader block;
  List<SupHeader, 2> above;  // b'' at depth 2; b', b'' at depth 3
  QuorumCertificate qc;      // of the last header
  std::optional<OrderCertificate> ordered = std::nullopt;  // set if `above` is empty

  // Returns the certificate of the committed block itself.
  [[nodiscard]] const QuorumCertificate& certificate() const { return above.items.empty() ? qc : above.items.front().justify; }
  friend bool operator==(const CommitProof&, const CommitProof&) = default;
};

// `ordered` stands there without a byte before it, and only if `above` is empty: so proofs with headers are as they
// always were.
template <>
struct Codec<CommitProof> {
  static void write(auto& writer, const CommitProof& proof) {
    caduceus::write(writer, proof.block);
    caduceus::write(writer, proof.above);
    caduceus::write(writer, proof.qc);
    if (proof.above.items.empty()) caduceus::write(writer, proof.ordered.value_or(OrderCertificate()));
  }
  static Checked<void> read(Reader& reader, CommitProof& proof) {
    TRY_VOID(caduceus::read(reader, proof.block));
    TRY_VOID(caduceus::read(reader, proof.above));
    TRY_VOID(caduceus::read(reader, proof.qc));
    proof.ordered.reset();
    return proof.above.items.empty() ? caduceus::read(reader, proof.ordered.emplace()) : Checked<void>();
  }
};

// Checks the proof. Errors: Reject::block_parent if the blocks do not follow each other, commit_views if they commit
// nothing, epoch_other, and as verify() of the certificates.
[[nodiscard]] Checked<void> verify(const NetworkId& net, const Committee& committee, unsigned depth, const CommitProof& proof);

}  // namespace caduceus
