// Finds a page of records on MED's best branch. Each block is read once, for all its records in the page. Reading a block
// may take long, so the search goes in steps, between which the node does other work.
#pragma once

#include "host/med/med_store.h"

namespace caduceus {

class PlaceSearch {
 public:
  struct Block {
    med::Place place;  // without its proof
    RecordProver* prover = nullptr;  // valid until the next block is opened
  };
  // Open returns nothing for a block that is not on the best branch.
  using Open = std::function<std::optional<Block>(const MblockHash&)>;

  PlaceSearch(const MedStore& store, std::span<const TransactionHash> records, Open open);

  [[nodiscard]] bool is_done() const { return settled_ == records_.size(); }
  // Settles at least the next record. REQUIRES: the search is not done.
  void step();
  // Returns the places of the first records, as far as they are settled. REQUIRES: this is the last call.
  [[nodiscard]] std::vector<std::optional<med::Place>> take();

 private:
  void read(const MblockHash& block);

  std::vector<TransactionHash> records_;
  Open open_;
  std::vector<std::vector<MblockHash>> blocks_;  // that may have each record
  std::map<MblockHash, std::vector<std::pair<std::size_t, med::Archive::RecordPlace>>> unread_;  // with their records' indices
  std::vector<std::optional<med::Place>> places_;
  std::size_t settled_ = 0;
};

}  // namespace caduceus
