// Frees the memory of a version that is not in a store yet, as far as it shares nodes with one that is.
#pragma once

#include "core/trie/patricia_trie.h"

namespace caduceus {

// Returns a version with the content of `trie`, which holds only its difference from `base` in memory and reads the rest
// from the store. The time is in proportion to that difference. REQUIRES: the store has the nodes of `base`.
[[nodiscard]] PatriciaTrie rebased(const PatriciaTrie& trie, const PatriciaTrie& base, const TrieStore& store);

}  // namespace caduceus
