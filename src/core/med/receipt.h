// Checks a receipt (docs/protocol.md §5, Receipts): a record is unchanged, stands in a block of MED, and SUP's hospitals
// confirmed that block. Whoever has the consortium's genesis can check one. He asks nobody, and has to believe nobody.
#pragma once

#include "core/med/light_client.h"

namespace caduceus::med {

// Sibling is a hash beside the way from a Merkle tree's leaf up to its root.
struct Sibling {
  bool is_left = false;
  Bytes32 hash{};
  friend bool operator==(const Sibling&, const Sibling&) = default;
};
using WayUp = std::vector<Sibling>;
// Returns the same way as a proof has it, without its numbers: of a way up each byte counts.
[[nodiscard]] WayUp way_up(const MerkleProof& proof);

struct Receipt {
  Bytes record;  // the EMR itself
  Bytes32 salt{};
  RecordTerms terms;
  WayUp in_bundle;  // from htxM to the bundle's rootM
  BundleHead bundle;
  WayUp in_block;  // from the bundle to the block's transaction root
  MblockHeader block;
  // MED's headers above the block's height, lowest first, up to the one that the anchor names.
  std::vector<MblockHeader> above;
  std::optional<CommitProof> anchor;  // nothing: no hospital has confirmed a block as high
  std::vector<EpochEnd> epochs{};  // lead from genesis to the committee that signed the anchor
  WayUp in_chain{};  // in a short receipt, in place of `above`: from the block's hash to the anchor's `anchored_branch`

  friend bool operator==(const Receipt&, const Receipt&) = default;
};

// Makes a receipt that nobody has confirmed yet.
[[nodiscard]] Receipt make_receipt(Bytes record, const Bytes32& salt, const RecordProof& proof, const MblockHeader& block);

// ReceiptPart names the parts of a receipt's file. Each part rests on those before it, the first ones on genesis.
enum class ReceiptPart : std::uint8_t { file, version, epoch, network, anchor, block, above, proof, record };
[[nodiscard]] std::string_view name(ReceiptPart part);

// ReceiptFault says which part does not hold, and why.
struct ReceiptFault {
  ReceiptPart part = ReceiptPart::file;
  Reject reason{};
  friend bool operator==(const ReceiptFault&, const ReceiptFault&) = default;
};

// ReceiptStanding says what a receipt shows of the block that has the record.
enum class ReceiptStanding : std::uint8_t {
  confirmed,  // a quorum of the hospitals signed what makes the block final
  open,       // the block has its work, and may still lose its place
  lost,       // another block is final at its height
};
[[nodiscard]] std::string_view name(ReceiptStanding standing);

// Returns the committees from genesis up to the receipt's own. Errors: as CommitteeChain::add().
[[nodiscard]] Checked<CommitteeChain> committees_of(CommitteeChain genesis, const Receipt& receipt);

// Checks a receipt against genesis alone, part by part, in the order of ReceiptPart: so of several faults the one is named on which the others
// rest. Errors: of the epoch as CommitteeChain::add(); of the anchor as verify() of a CommitProof; of headers Reject::mblock_version, mblock_target,
// mblock_work, mblock_height, mblock_parent, merkle_root; of the proof merkle_root and record_proof_other; of the record record_hash.
[[nodiscard]] tl::expected<ReceiptStanding, ReceiptFault> check(const LightClient::Trust& trust, const Receipt& receipt);

}  // namespace caduceus::med
