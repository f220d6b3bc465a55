// Goes through the stored nodes of a trie, parents first, and checks each against the hash in its parent. Its memory
// grows with the trie's depth only.
#pragma once

#include "core/trie/patricia_trie.h"

namespace caduceus {

class TrieWalk {
 public:
  explicit TrieWalk(const Bytes32& root);

  [[nodiscard]] bool is_done() const { return due_.empty(); }
  // Returns the key of the node that is due. REQUIRES: the walk is not done.
  [[nodiscard]] const TrieNodeKey& next() const { return due_.back(); }
  // Takes the encoding of the node that is due. Errors: Reject::trie_proof_hash, and as view_node().
  [[nodiscard]] Checked<void> take(ByteView encoding);

 private:
  std::vector<TrieNodeKey> due_;
};

}  // namespace caduceus
