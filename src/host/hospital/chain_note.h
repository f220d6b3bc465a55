// Defines what a network's only member attaches to its journal (docs/protocol.md, "A network of one").
#pragma once

#include "core/chain/committee_chain.h"
#include "host/store/store.h"

namespace caduceus {

// A checkpoint has the chains' stores in this folder, as `sup` and `med`.
constexpr std::string_view chain_snapshot_folder = "network";

// Identifies a state of both stores. Every program that writes to them changes it.
struct ChainPosition {
  std::uint64_t sup_batches = 0, med_batches = 0;
  Bytes32 newest{};  // the hash of SUP's newest commit proof, which tells two histories apart

  // REQUIRES: open_rocks_store() opened both, and nobody writes to them meanwhile.
  [[nodiscard]] static Result<ChainPosition> of(const store::Store& sup, const store::Store& med);
  static auto fields(auto& self, auto visit) { return visit(self.sup_batches, self.med_batches, self.newest); }
  friend bool operator==(const ChainPosition&, const ChainPosition&) = default;
};

// A store::Batch::Entry, in the encoding that every machine reads.
struct ChainChange {
  Byte change = 0, column = 0;
  Blob<0, 1U << 30U> key, value;

  static auto fields(auto& self, auto visit) { return visit(self.change, self.column, self.key, self.value); }
};

struct ChainBatch {
  ChainPosition before;
  bool is_sup = false;
  List<ChainChange, 1U << 24U> changes;

  static auto fields(auto& self, auto visit) { return visit(self.before, self.is_sup, self.changes); }
};

using ChainNote = std::variant<ChainBatch, EpochEnd>;

[[nodiscard]] inline bool is_only_member(const CommitteeChain& committees, const Identity& hospital) {
  return committees.newest().seats.size() == 1 && committees.newest().place_of(hospital);
}

}  // namespace caduceus
