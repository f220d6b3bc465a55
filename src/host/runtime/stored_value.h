// Reads what a node keeps in a store: encoded values, and the nodes of tries.
#pragma once

#include <iostream>
#include <optional>
#include <string_view>

#include "core/base/codec.h"
#include "core/trie/patricia_trie.h"
#include "host/runtime/system.h"
#include "host/store/store.h"

namespace caduceus {

// Decodes stored bytes. `what` names the value in the message: "block". Failure: the bytes are no such value.
template <class T>
[[nodiscard]] Result<T> record(ByteView bytes, std::string_view what) {
  auto value = decode<T>(bytes);
  if (!value) return failure("the store's " + std::string(what) + " cannot be decoded: " + std::string(explain(value.error())));
  return *std::move(value);
}

template <class T>
[[nodiscard]] Result<std::optional<T>> find_record(const store::Store& store, store::Column column, ByteView key, std::string_view what) {
  TRY(const auto bytes, store.get(column, key));
  if (!bytes) return std::nullopt;
  TRY(T value, record<T>(*bytes, what));
  return value;
}

// Returns what a running node cannot do without, or halts the node.
template <class T>
[[nodiscard]] T must_read(Result<T> result) {
  if (!result) halt(result.error().message);
  return *std::move(result);
}

// Maps a storage failure to Reject::hospital_busy: the caller may retry. Records' bytes can be on another machine,
// which may be back in a while. The log says what failed.
template <class T>
[[nodiscard]] Checked<T> or_busy(Result<T> result) {
  if (!result) {
    std::clog << "records: " << result.error().message << '\n';
    return reject(Reject::hospital_busy);
  }
  if constexpr (std::is_void_v<T>) {
    return {};
  } else {
    return *std::move(result);
  }
}

// Keeps a trie's nodes in a column of a store (core/trie/patricia_trie.h). A store that lost a node halts the process
// (system.h).
class TrieNodes final : public TrieStore {
 public:
  // REQUIRES: the store outlives this object, and this object outlives the versions that read from it.
  TrieNodes(const store::Store& store, store::Column column) : store_(store), column_(column) {}
  [[nodiscard]] Bytes load(const TrieNodeKey& key) const override;

  // Put or erase the nodes that a version has and none of the others has. Put them if the others are in the store,
  // erase them if the others stay there.
  void put(store::Batch& batch, const PatriciaTrie& trie, std::span<const PatriciaTrie> others) const;
  void erase(store::Batch& batch, const PatriciaTrie& trie, std::span<const PatriciaTrie> others) const;

 private:
  const store::Store& store_;
  store::Column column_;
};

// Checks that the trie with this root is there, node by node. Failure: the first key whose node is not there.
[[nodiscard]] Result<void> check_trie(const store::Store& store, store::Column column, const Bytes32& root);

}  // namespace caduceus
