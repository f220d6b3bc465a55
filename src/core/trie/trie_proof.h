// Proves that a key is in a trie with its value, or that it is not. The proof is checked against a root alone
// (Ethereum's Yellow Paper, appendix D). Its nodes are those of eth_getProof.
#pragma once

#include <optional>

#include "core/base/codec.h"
#include "core/trie/trie_node.h"

namespace caduceus {

// TrieProof has the encoded nodes that the key leads through, from the root down to where the key ends or leaves the
// trie. Nodes below 32 bytes stand inside the one above. The proof in an empty trie has no nodes.
struct TrieProof {
  List<Blob<1, most_trie_node>, NibbleRow::most + 1> nodes;

  static auto fields(auto& self, auto visit) { return visit(self.nodes); }
  friend bool operator==(const TrieProof&, const TrieProof&) = default;
};

// Returns the value under the key in the trie with this root, or nothing if the key is not in it. REQUIRES: the key has
// at most most_trie_key bytes (CHECK). Errors: Reject::trie_proof_hash, trie_proof_short, trie_proof_long,
// trie_node_child (a node that belongs inside its parent), and as view_node().
[[nodiscard]] Checked<std::optional<Bytes>> verify(const Bytes32& root, ByteView key, const TrieProof& proof);

// ProvenStep has what a proof's nodes show beside the value: how far the trie is empty behind the key.
struct ProvenStep {
  std::optional<Bytes> value;
  // No key of the trie lies between the proven key and `next`. Without `next`, none lies above the proven key. Some key
  // begins as `next` does, once zeros at the end of `next` are left away.
  std::optional<Bytes> next;
};
// Checks a proof for who reads a table through in the order of its keys, one proof a step. Errors: as verify().
[[nodiscard]] Checked<ProvenStep> verify_step(const Bytes32& root, ByteView key, const TrieProof& proof);

// RangeProof has the encoded nodes that a walk in the order of keys enters, parents before children.
struct RangeProof {
  List<Blob<1, most_trie_node>, 1U << 16U> nodes;

  static auto fields(auto& self, auto visit) { return visit(self.nodes); }
};

}  // namespace caduceus
