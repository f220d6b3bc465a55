#include "core/trie/patricia_trie.h"

#include <algorithm>
#include <vector>

#include "core/trie/trie_update.h"

namespace caduceus {
namespace {

using Kind = TrieNode::Kind;
using Visit = std::function<bool(ByteView key, ByteView value)>;
// Enter returns the node at a place in memory, or null to end a walk.
using Enter = std::function<TrieNodePtr(const TrieNodePtr& stored_or_not, Nibbles place)>;

// Side says where a subtree at this place lies in the order of keys: before `first`, wholly not before it, or on the
// way to it.
enum class Side : std::uint8_t { before, from, astride };
Side side_of(Nibbles place, Nibbles first) {
  const std::size_t common = common_prefix(place, first);
  if (common == first.size()) return Side::from;
  if (common == place.size()) return Side::astride;
  return place[common] < first[common] ? Side::before : Side::from;
}

// Visits the entries below a node that are not before `first`. `row` is the node's place. Returns false if visit() did.
bool for_each_below(const TrieNodePtr& stored_or_not, NibbleRow& row, Nibbles first, const Enter& enter, const Visit& visit) {
  if (side_of(row.view(), first) == Side::before) return true;
  const TrieNodePtr node = enter(stored_or_not, row.view());
  if (!node) return false;
  const std::size_t above = row.size();
  bool goes_on = true;
  if (node->kind == Kind::leaf) {
    row.append(as_leaf(*node).path());
    if (side_of(row.view(), first) == Side::from) goes_on = visit(row.bytes(), as_leaf(*node).value());
  } else if (node->kind == Kind::extension) {
    row.append(as_extension(*node).path());
    goes_on = for_each_below(as_extension(*node).child, row, first, enter, visit);
  } else {
    const TrieSlots& slots = as_branch(*node).slots;
    if (!slots.value.empty() && side_of(row.view(), first) == Side::from) goes_on = visit(row.bytes(), slots.value);
    for (std::size_t i = 0; goes_on && i < slots.children.size(); ++i) {
      if (!slots.children[i]) continue;
      row.push(static_cast<Byte>(i));
      goes_on = for_each_below(slots.children[i], row, first, enter, visit);
      row.shrink(above);
    }
  }
  row.shrink(above);
  return goes_on;
}

// Returns whether the keys at and below a node at this depth are whole bytes, and not too long.
bool has_valid_keys(const TrieNode& node, std::size_t depth) {
  if (node.kind == Kind::branch) return depth < NibbleRow::most && (depth % 2 == 0 || as_branch(node).slots.value.empty());
  if (node.kind == Kind::extension) return depth + as_extension(node).path().size() < NibbleRow::most;
  const std::size_t size = depth + as_leaf(node).path().size();
  return size <= NibbleRow::most && size % 2 == 0;
}

TrieNodeKey stored_key(Nibbles place, const Bytes32& hash) {
  TrieNodeKey key{{}, hash};
  for (std::size_t i = 0; i < place.size(); ++i) key.place.value.push_back(place[i]);
  return key;
}

// Position is where a version is at some place: at a node, or `inside` half-bytes down the path of an extension.
struct Position {
  TrieNodePtr node;
  std::size_t inside = 0;
  const TrieStore* store = nullptr;
};
using Positions = std::vector<Position>;

class Difference {
 public:
  explicit Difference(const TrieNodeVisitor& visit) : visit_(visit) {}

  // Visits what is at and below place_ in `own` alone.
  void walk(const TrieNodePtr& own, const TrieStore* store, Positions others) {
    for (const Position& other : others) {
      if (other.inside == 0 && other.node->reference == own->reference) return;
    }
    // This node lies inside its parent, and so do those below it.
    if (!own->reference.is_hash() && place_.size() != 0) return;
    const TrieNodePtr node = load_node(own, place_.view(), store);
    visit_(stored_key(place_.view(), node->reference.hash()), encode_node(*node));
    load(others);
    if (node->kind == Kind::branch) {
      const auto& children = as_branch(*node).slots.children;
      for (std::size_t i = 0; i < children.size(); ++i) {
        const auto nibble = static_cast<Byte>(i);
        const auto has_it = [&](const Position& other) { return has_child(other, nibble, children[i]); };
        if (!children[i] || std::ranges::any_of(others, has_it)) continue;
        place_.push(nibble);
        walk(children[i], store, step(others, nibble));
        place_.shrink(place_.size() - 1);
      }
    } else if (node->kind == Kind::extension) {
      const TrieExtension& extension = as_extension(*node);
      const std::size_t above = place_.size();
      for (std::size_t i = 0; i < extension.path().size(); ++i) {
        load(others);
        others = step(others, extension.path()[i]);
        place_.push(extension.path()[i]);
      }
      walk(extension.child, store, std::move(others));
      place_.shrink(above);
    }
  }

 private:
  void load(Positions& positions) const {
    for (Position& at : positions) at.node = load_node(at.node, place_.view(), at.store);
  }

  // Most children are shared. This finds a shared child without a look at its node.
  static bool has_child(const Position& at, Byte nibble, const TrieNodePtr& child) {
    if (at.node->kind != Kind::branch) return false;
    const TrieNodePtr& other = as_branch(*at.node).slots.children[nibble];
    return other == child || (other && child && other->reference == child->reference);
  }

  // Returns the positions that have something at the next half-byte. Their nodes are loaded, and equal neighbours
  // become one.
  static Positions step(const Positions& from, Byte nibble) {
    Positions to;
    for (const Position& at : from) {
      Position next{nullptr, 0, at.store};
      if (at.node->kind == Kind::branch) {
        next.node = as_branch(*at.node).slots.children[nibble];
      } else if (at.node->kind == Kind::extension && as_extension(*at.node).path()[at.inside] == nibble) {
        const bool ends = at.inside + 1 == as_extension(*at.node).path().size();
        next.node = ends ? as_extension(*at.node).child : at.node;
        next.inside = ends ? 0 : at.inside + 1;
      }
      if (!next.node) continue;
      const bool again = !to.empty() && to.back().inside == next.inside && to.back().node->reference == next.node->reference;
      if (!again) to.push_back(std::move(next));
    }
    return to;
  }

  const TrieNodeVisitor& visit_;
  NibbleRow place_;
};

}  // namespace

PatriciaTrie::PatriciaTrie(const Bytes32& root, const TrieStore& store)
    : root_(root == empty_trie_root ? nullptr : make_stored(root)), store_(&store) {}

Bytes32 PatriciaTrie::root() const { return root_ ? root_->reference.hash() : empty_trie_root; }

// Calls visit(node) for each node that the key leads through. Returns the value, if there is one.
std::optional<Bytes> PatriciaTrie::descend(ByteView key, auto visit) const {
  CHECK(key.size() <= most_trie_key);
  const Nibbles all(key);
  Nibbles rest = all;
  TrieNodePtr loaded;  // the last node that was loaded
  const TrieNodePtr* next = &root_;
  while (*next) {
    if ((*next)->kind == Kind::stored) {
      loaded = load_node(*next, all.first(all.size() - rest.size()), store_);
      next = &loaded;
    }
    const TrieNode& node = **next;
    visit(node);
    if (node.kind == Kind::leaf) {
      const TrieLeaf& leaf = as_leaf(node);
      if (leaf.path() != rest) return {};
      return Bytes(leaf.value().begin(), leaf.value().end());
    }
    if (node.kind == Kind::extension) {
      const TrieExtension& extension = as_extension(node);
      const Nibbles path = extension.path();
      if (common_prefix(path, rest) < path.size()) return {};
      rest = rest.drop(path.size());
      next = &extension.child;
      continue;
    }
    const TrieSlots& slots = as_branch(node).slots;
    if (rest.empty()) return slots.value.empty() ? std::nullopt : std::optional(slots.value);
    next = &slots.children[rest[0]];
    rest = rest.drop(1);
  }
  return {};
}

std::optional<Bytes> PatriciaTrie::get(ByteView key) const {
  return descend(key, [](const TrieNode&) {});
}

TrieProof PatriciaTrie::prove(ByteView key) const {
  TrieProof proof;
  auto& nodes = proof.nodes.items;
  static_cast<void>(descend(key, [&](const TrieNode& node) {
    if (nodes.empty() || node.reference.is_hash()) nodes.push_back({encode_node(node)});
  }));
  return proof;
}

void PatriciaTrie::for_each(const std::function<void(ByteView key, ByteView value)>& visit) const {
  for_each_from({}, [&](ByteView key, ByteView value) {
    visit(key, value);
    return true;
  });
}

void PatriciaTrie::for_each_from(ByteView first, const Visit& visit) const {
  NibbleRow row;
  const Enter enter = [this](const TrieNodePtr& node, Nibbles place) { return load_node(node, place, store_); };
  if (root_) for_each_below(root_, row, Nibbles(first), enter, visit);
}

RangeProof PatriciaTrie::prove_from(ByteView first, const Visit& visit) const {
  RangeProof proof;
  const Enter enter = [&](const TrieNodePtr& stored_or_not, Nibbles place) {
    TrieNodePtr node = load_node(stored_or_not, place, store_);
    if (place.empty() || node->reference.is_hash()) proof.nodes.items.push_back({encode_node(*node)});
    return node;
  };
  NibbleRow row;
  if (root_) for_each_below(root_, row, Nibbles(first), enter, visit);
  return proof;
}

Checked<void> verify_from(const Bytes32& root, ByteView first, const RangeProof& proof, const Visit& visit) {
  auto next = proof.nodes.items.begin();
  const auto take = [&](const TrieNodePtr& stored) -> Checked<TrieNodePtr> {
    if (next == proof.nodes.items.end()) return reject(Reject::trie_proof_short);
    TRY(TrieNodePtr node, decode_node((next++)->value));
    if (node->reference.hash() != stored->reference.hash()) return reject(Reject::trie_proof_hash);
    return node;
  };
  Checked<TrieNodePtr> entered;
  const Enter enter = [&](const TrieNodePtr& node, Nibbles place) {
    entered = node->kind == Kind::stored ? take(node) : node;
    if (entered && !has_valid_keys(**entered, place.size())) entered = reject(Reject::trie_node_path);
    return entered.value_or(nullptr);
  };
  NibbleRow row;
  if (root != empty_trie_root) for_each_below(make_stored(root), row, Nibbles(first), enter, visit);
  if (!entered) return reject(entered.error());
  if (next != proof.nodes.items.end()) return reject(Reject::trie_proof_long);
  return {};
}

PatriciaTrie PatriciaTrie::updated(std::span<const TrieChange> changes) const { return {update_trie(root_, store_, changes), store_}; }
PatriciaTrie PatriciaTrie::put(ByteView key, ByteView value) const {
  CHECK(!value.empty());
  const TrieChange change{key, value};
  return updated({&change, 1});
}
PatriciaTrie PatriciaTrie::remove(ByteView key) const {
  const TrieChange change{key, {}};
  return updated({&change, 1});
}

TrieNodePtr load_node(const TrieNodePtr& node, Nibbles place, const TrieStore* store) {
  if (node->kind != Kind::stored) return node;
  CHECK(store != nullptr);
  const Bytes32 hash = node->reference.hash();
  const auto loaded = decode_node(store->load(stored_key(place, hash)));
  CHECK(loaded && (*loaded)->reference.hash() == hash);
  return *loaded;
}

void for_each_node_only_in(const PatriciaTrie& trie, std::span<const PatriciaTrie> others, const TrieNodeVisitor& visit) {
  if (!trie.root_) return;
  Positions positions;
  for (const PatriciaTrie& other : others) {
    if (other.root() == trie.root()) return;
    if (other.root_) positions.push_back({other.root_, 0, other.store_});
  }
  Difference(visit).walk(trie.root_, trie.store_, std::move(positions));
}

}  // namespace caduceus
