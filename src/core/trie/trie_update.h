// Makes the next version of a trie. A draft reads records and collects changes on top of one version; both chains make
// a block's transition of it. update_trie() does the work of PatriciaTrie::updated().
#pragma once

#include <map>

#include "core/base/check.h"
#include "core/trie/patricia_trie.h"

namespace caduceus {

// Returns the trie below `root` after these changes: null if nothing is left, `root` itself if they change nothing.
TrieNodePtr update_trie(const TrieNodePtr& root, const TrieStore* store, std::span<const TrieChange> changes);

// Decodes the value of a record. REQUIRES: this program wrote the value (CHECK).
template <class T>
[[nodiscard]] T as_record(ByteView value) {
  auto record = decode<T>(value);
  CHECK(record.has_value());
  return *std::move(record);
}
template <class T>
[[nodiscard]] std::optional<T> record_in(const PatriciaTrie& trie, const Bytes& key) {
  const auto value = trie.get(key);
  if (!value) return std::nullopt;
  return as_record<T>(*value);
}

// TrieDraft collects changes on top of a trie.
class TrieDraft {
 public:
  explicit TrieDraft(const PatriciaTrie& base) : base_(base) {}

  [[nodiscard]] std::optional<Bytes> get(const Bytes& key) const;
  [[nodiscard]] bool contains(const Bytes& key) const { return get(key).has_value(); }
  template <class T>
  [[nodiscard]] std::optional<T> record(const Bytes& key) const {
    const auto value = get(key);
    return value ? std::optional(as_record<T>(*value)) : std::nullopt;
  }
  void put(Bytes key, Bytes value) { changes_.insert_or_assign(std::move(key), std::move(value)); }
  void remove(Bytes key) { changes_.insert_or_assign(std::move(key), Bytes()); }

  [[nodiscard]] const PatriciaTrie& base() const { return base_; }
  [[nodiscard]] PatriciaTrie updated() const;

 private:
  PatriciaTrie base_;
  std::map<Bytes, Bytes> changes_;  // an empty value takes the key out
};

}  // namespace caduceus
