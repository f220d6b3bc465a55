#include "host/med/place_search.h"

namespace caduceus {

PlaceSearch::PlaceSearch(const MedStore& store, std::span<const TransactionHash> records, Open open)
    : records_(records.begin(), records.end()), open_(std::move(open)), blocks_(records.size()), places_(records.size()) {
  for (std::size_t i = 0; i < records.size(); ++i) {
    for (const MedStore::Hint& hint : store.hints_for(records[i])) {
      blocks_[i].push_back(hint.block);
      unread_[hint.block].emplace_back(i, hint.place);
    }
  }
}

void PlaceSearch::read(const MblockHash& block) {
  const auto wanted = unread_.extract(block);
  if (wanted.empty()) return;
  const std::optional<Block> opened = open_(block);
  if (!opened) return;
  for (const auto& [i, at] : wanted.mapped()) {
    if (places_[i]) continue;
    if (auto proof = opened->prover->prove_if(records_[i], at.bundle, at.record))
      places_[i].emplace(opened->place).proof = *std::move(proof);
  }
}

void PlaceSearch::step() {
  for (const MblockHash& block : blocks_[settled_]) {
    if (!places_[settled_]) read(block);
  }
  ++settled_;
  while (!is_done() && (places_[settled_] || blocks_[settled_].empty())) ++settled_;
}

std::vector<std::optional<med::Place>> PlaceSearch::take() {
  places_.resize(settled_);
  return std::move(places_);
}

}  // namespace caduceus
