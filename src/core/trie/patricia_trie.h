// Maps byte strings to byte strings, with one root for one content: Ethereum's Merkle Patricia Trie (Yellow Paper,
// appendix D: RLP, hex prefix, Keccak-256). The revocation list (docs/protocol.md §8) and the states of both chains are
// such tries.
//
// A PatriciaTrie is one version, a value that never changes. Copying it costs a pointer. An update makes another
// version, which shares every node that the update did not touch. So forks and old versions are cheap, and go when
// nobody holds them. Several threads may read one version. All changes of a block go into one update, which makes and
// hashes each touched node once:
//
//   PatriciaTrie state = parent.updated(changes);
//   if (state.root() != header.state_root) …
//
// Nodes stay in memory, or lie in a TrieStore and are read when a call gets there. An update keeps what it
// read in the version that it makes; a look-up keeps nothing. A trie in memory takes about 320 bytes an entry, with
// hashed keys and values of 40 bytes.
#pragma once

#include <functional>
#include <optional>
#include <span>

#include "core/base/codec.h"
#include "core/trie/trie_node.h"
#include "core/trie/trie_proof.h"

namespace caduceus {

class PatriciaTrie;

// A stored node's key is its place, which is the half-bytes above it, and its hash. By hash alone, two equal nodes at
// different places would be one, and to know that it can go one would have to look at everything that stays. With the
// place, walking down two versions at once finds what one adds to the other, past all that they share. This takes time
// in proportion to the difference, needs no reference counts that a crash could leave wrong, and no care for forks.
struct TrieNodeKey {
  Blob<0, NibbleRow::most> place;  // one half-byte in each byte
  Bytes32 hash{};

  static auto fields(auto& self, auto visit) { return visit(self.place, self.hash); }
  friend auto operator<=>(const TrieNodeKey&, const TrieNodeKey&) = default;
};

// TrieStore is a read-only view of the host's store, where a trie's nodes lie when they are not in memory.
class TrieStore {
 public:
  virtual ~TrieStore() = default;
  // Returns the bytes that were stored under this key. A store that lost or changed a node must not answer: its host
  // stops, with an alarm (docs/protocol.md §8). Bytes that are not that node fail a CHECK.
  [[nodiscard]] virtual Bytes load(const TrieNodeKey& key) const = 0;
};

// Returns the node itself, or loads it if it is a stored one.
TrieNodePtr load_node(const TrieNodePtr& node, Nibbles place, const TrieStore* store);

using TrieNodeVisitor = std::function<void(const TrieNodeKey& key, ByteView encoding)>;

// Visits every stored node of a version that is in none of the others, parents before children. These are the nodes to
// put if `others` are in the store already, and the nodes to erase if `others` stay there.
//
//   for_each_node_only_in(state, {&parent, 1}, put);  // with the block, before it counts as stored
//   for_each_node_only_in(oldest, kept, erase);       // kept: all other versions in the store, of every fork
void for_each_node_only_in(const PatriciaTrie& trie, std::span<const PatriciaTrie> others, const TrieNodeVisitor& visit);

// TrieChange sets the value of a key. An empty value takes the key out. REQUIRES: at most most_trie_key bytes of key
// and most_trie_value bytes of value (CHECK).
struct TrieChange {
  ByteView key;
  ByteView value;
};

class PatriciaTrie {
 public:
  PatriciaTrie() = default;  // empty
  // Opens the version with this root in a store. REQUIRES: the store outlives this version and all that are made from
  // it.
  PatriciaTrie(const Bytes32& root, const TrieStore& store);

  [[nodiscard]] Bytes32 root() const;
  [[nodiscard]] std::optional<Bytes> get(ByteView key) const;
  [[nodiscard]] TrieProof prove(ByteView key) const;
  // Checks that this trie is the beginning of the one with that root: up to `last`, this trie's last key, both have the
  // same entries. `proof` is the proof of `last` in the other trie. Who gets a large trie in parts, in the order of
  // keys, sees so at each part whether the source lies. REQUIRES: the way to `last` is in memory. Errors: as verify() of a
  // proof, and Reject::snapshot_roots.
  [[nodiscard]] Checked<void> check_beginning(const Bytes32& root, ByteView last, const TrieProof& proof) const;
  // Visits every entry, in the order of keys. The views hold during the call only.
  void for_each(const std::function<void(ByteView key, ByteView value)>& visit) const;
  // Visits the entries from this key on, in the order of keys, until visit() returns false. Finds the first of them as
  // fast as get() finds one.
  void for_each_from(ByteView first, const std::function<bool(ByteView key, ByteView value)>& visit) const;
  // Does the same, and proves that these entries are all from `first` up to the last one visited.
  [[nodiscard]] RangeProof prove_from(ByteView first, const std::function<bool(ByteView key, ByteView value)>& visit) const;

  // Returns the version after these changes. They may come in any order; of two changes of one key the later counts.
  // The time is in proportion to the changes, not to the trie. Sorted changes, as a snapshot has them, are not sorted
  // again.
  [[nodiscard]] PatriciaTrie updated(std::span<const TrieChange> changes) const;
  [[nodiscard]] PatriciaTrie put(ByteView key, ByteView value) const;
  [[nodiscard]] PatriciaTrie remove(ByteView key) const;

 private:
  friend void for_each_node_only_in(const PatriciaTrie& trie, std::span<const PatriciaTrie> others, const TrieNodeVisitor& visit);

  PatriciaTrie(TrieNodePtr root, const TrieStore* store) : root_(std::move(root)), store_(store) {}
  std::optional<Bytes> descend(ByteView key, auto visit) const;

  TrieNodePtr root_;
  const TrieStore* store_ = nullptr;
};

// Repeats the walk of prove_from() in the trie with this root. Errors: Reject::trie_proof_short and trie_proof_long if the
// prover stopped elsewhere; trie_proof_hash, trie_node_path, and as view_node().
[[nodiscard]] Checked<void> verify_from(const Bytes32& root, ByteView first, const RangeProof& proof,
                                        const std::function<bool(ByteView key, ByteView value)>& visit);

}  // namespace caduceus
