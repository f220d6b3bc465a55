// Prunes the old final blocks in a store of MED, and reads what is left of them (docs/reference/formats.md, "A pruned store"). A
// pruned store keeps all headers and the whole state, and still proves every record.
#pragma once

#include "host/med/med_store.h"

namespace caduceus {

// MedPruning is the store's entry `pruning`. A store without it has all bodies.
struct MedPruning {
  static constexpr std::string_view key = "pruning";

  Generation generation = 0;  // of the state's nodes
  bool is_packing = false;  // some nodes still have to move there from generation 0
  Height all;  // all blocks up to this one are pruned
  Height highest;  // no block above this one is pruned
  std::optional<Height> joining;  // during a state sync, the newest final block that counts

  static auto fields(auto& self, auto visit) { return visit(self.generation, self.is_packing, self.all, self.highest, self.joining); }
  void put(store::Batch& batch) const { batch.put(MedStore::Columns::meta, as_bytes(key), encode(*this)); }
  friend bool operator==(const MedPruning&, const MedPruning&) = default;
};
[[nodiscard]] Result<MedPruning> pruning_of(const store::Store& store);

// Moves the state's nodes to shorter keys, unless that was done before. An interrupted move goes on with the next call.
// REQUIRES: a MedStore that has the store open is reloaded afterwards.
[[nodiscard]] Result<void> pack_med_state(store::Store& store);

// Returns a batch that prunes the next few final blocks, up to this height. The batch is empty if none is left.
// Failure: a body does not match its header.
[[nodiscard]] Result<store::Batch> prune_med(const store::Store& store, Height last);

// Adds the entries of a pruned body and its records.
void put_pruned(store::Batch& batch, Height height, const PrunedBody& body);
// Adds only those of the records.
void put_pruned_records(store::Batch& batch, Height height, const PrunedBody& body);
// Returns nothing if the final block of this height is not pruned.
[[nodiscard]] Result<std::optional<PrunedBody>> pruned_body(const store::Store& store, Height height);
// Failure: the store has no final block of this height, or a wrong header for it.
[[nodiscard]] Result<MblockHeader> final_header(const store::Store& store, Height height);
// Returns the greatest height in the column `final`.
[[nodiscard]] Result<Height> last_final(const store::Store& store);

// PrunedRecordKey points to a record whose htxM begins with these bytes.
struct PrunedRecordKey {
  ByteArray<8> start{};
  Height height;
  std::uint32_t number = 0;  // counts the block's records
  static auto fields(auto& self, auto visit) { return visit(self.start, self.height, self.number); }
};
// Returns where the pruned blocks may have a record, and reads none of them.
[[nodiscard]] Result<std::vector<PrunedRecordKey>> pruned_record_keys(const store::Store& store, const TransactionHash& htxm);

struct PrunedRecord {
  MblockHash block{};
  med::Archive::RecordPlace place;
};
// Finds a record in the pruned blocks.
[[nodiscard]] Result<std::vector<PrunedRecord>> find_pruned_record(const store::Store& store, const TransactionHash& htxm);

}  // namespace caduceus
