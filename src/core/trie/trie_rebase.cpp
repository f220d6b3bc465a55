#include "core/trie/trie_rebase.h"

#include "core/trie/trie_update.h"

namespace caduceus {
namespace {

using EntryVisitor = std::function<void(ByteView key, ByteView value)>;

// Visits the entries inside a decoded node, without those below a hash.
void for_each_entry_inside(const TrieNode& node, NibbleRow place, const EntryVisitor& visit) {
  if (node.kind == TrieNode::Kind::leaf) {
    place.append(as_leaf(node).path());
    visit(place.bytes(), as_leaf(node).value());
  } else if (node.kind == TrieNode::Kind::extension) {
    place.append(as_extension(node).path());
    for_each_entry_inside(*as_extension(node).child, place, visit);
  } else if (node.kind == TrieNode::Kind::branch) {
    const TrieSlots& slots = as_branch(node).slots;
    if (!slots.value.empty()) visit(place.bytes(), slots.value);
    for (std::size_t i = 0; i < slots.children.size(); ++i) {
      if (!slots.children[i]) continue;
      place.push(static_cast<Byte>(i));
      for_each_entry_inside(*slots.children[i], place, visit);
      place.shrink(place.size() - 1);
    }
  }
}

// Visits the entries in the nodes that one version has and the other lacks.
void for_each_unshared_entry(const PatriciaTrie& one, const PatriciaTrie& other, const EntryVisitor& visit) {
  for_each_node_only_in(one, {&other, 1}, [&](const TrieNodeKey& key, ByteView encoding) {
    NibbleRow place;
    for (const Byte nibble : key.place.value) place.push(nibble);
    for_each_entry_inside(*decode_node(encoding).value(), place, visit);
  });
}

}  // namespace

PatriciaTrie rebased(const PatriciaTrie& trie, const PatriciaTrie& base, const TrieStore& store) {
  TrieDraft draft{PatriciaTrie(base.root(), store)};
  for_each_unshared_entry(base, trie, [&](ByteView key, ByteView /*value*/) { draft.remove({key.begin(), key.end()}); });
  for_each_unshared_entry(trie, base,
                          [&](ByteView key, ByteView value) { draft.put({key.begin(), key.end()}, {value.begin(), value.end()}); });
  return draft.updated();
}

}  // namespace caduceus
