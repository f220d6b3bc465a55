// Reads what a node keeps in a store: encoded values, and the nodes of tries.
#pragma once

#include <iostream>
#include <optional>
#include <string_view>

#include "core/base/codec.h"
#include "core/trie/patricia_trie.h"
#include "host/runtime/system.h"
#include "host/store/blob_store.h"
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
// which may be back in a while. Damage to one record is Reject::record_damaged. The log says what failed.
template <class T>
[[nodiscard]] Checked<T> or_busy(Result<T> result) {
  if (!result) {
    std::clog << "records: " << result.error().message << '\n';
    return reject(store::is_damage(result.error()) ? Reject::record_damaged : Reject::hospital_busy);
  }
  if constexpr (std::is_void_v<T>) {
    return {};
  } else {
    return *std::move(result);
  }
}

// A Generation sets the nodes of a state that is being fetched apart from those in use, so that either can be erased as
// one range of keys (docs/reference/formats.md, "Trie nodes on disk"). A store begins with generation 0, whose keys are longer.
using Generation = std::uint8_t;
[[nodiscard]] Bytes node_key(Generation generation, const TrieNodeKey& key);
// Returns nothing for what is no node's key.
[[nodiscard]] std::optional<Generation> generation_of(ByteView key);
void erase_generation(store::Batch& batch, store::Column column, Generation generation);
// Erases what an interrupted state sync has left in a column. Writes nothing if there is nothing.
[[nodiscard]] Result<void> erase_other_generations(store::Store& store, store::Column column, Generation kept);
// Counts the entries of a column, except for the nodes of other generations.
[[nodiscard]] Result<std::uint64_t> count_nodes(const store::Store& store, store::Column column, Generation generation);

// Keeps a trie's nodes in a column of a store (core/trie/patricia_trie.h). A store that lost a node halts the process
// (system.h).
class TrieNodes final : public TrieStore {
 public:
  // REQUIRES: the store outlives this object, and this object outlives the versions that read from it.
  TrieNodes(const store::Store& store, store::Column column, Generation generation = 0)
      : store_(store), column_(column), generation_(generation) {}
  // REQUIRES: no version of the earlier generation is read any more.
  void set_generation(Generation generation) { generation_ = generation; }
  [[nodiscard]] Bytes load(const TrieNodeKey& key) const override;

  // Put or erase the nodes that a version has and none of the others has. Put them if the others are in the store,
  // erase them if the others stay there.
  void put(store::Batch& batch, const PatriciaTrie& trie, std::span<const PatriciaTrie> others) const;
  void erase(store::Batch& batch, const PatriciaTrie& trie, std::span<const PatriciaTrie> others) const;

 private:
  const store::Store& store_;
  store::Column column_;
  Generation generation_;
};

// Checks that the trie with this root is there, node by node. Failure: the first key whose node is not there.
[[nodiscard]] Result<void> check_trie(const store::Store& store, store::Column column, const Bytes32& root, Generation generation = 0);

}  // namespace caduceus
