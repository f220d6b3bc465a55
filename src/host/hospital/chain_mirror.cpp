#include "host/hospital/chain_mirror.h"

#include <iostream>

#include "host/runtime/epoch_files.h"
#include "host/sup/sup_store.h"

namespace caduceus {
namespace {

// The certificates stay: every block that was committed is the high QC's, or an ancestor of it.
Bytes without_own_votes(ByteView stored) {
  const auto safety = decode<sup::SafetyState>(stored);
  CHECK(safety.has_value());
  return encode(sup::SafetyState{{}, {}, {}, safety->lock, safety->high_qc, safety->tc, {}});
}

ChainNote note_of_batch(const ChainPosition& before, bool is_sup, const store::Batch& batch) {
  ChainBatch note{before, is_sup, {}};
  batch.for_each([&](const store::Batch::Entry& entry) {
    const bool is_safety = is_sup && entry.column == SupStore::Columns::meta && as_text(entry.key) == SupStore::safety_key;
    note.changes.items.push_back({static_cast<Byte>(entry.change),
                                  static_cast<Byte>(entry.column),
                                  {Bytes(entry.key.begin(), entry.key.end())},
                                  {is_safety ? without_own_votes(entry.value) : Bytes(entry.value.begin(), entry.value.end())}});
  });
  return note;
}

}  // namespace

ChainMirror::ChainMirror(store::Store& sup, store::Store& med, std::filesystem::path folder, CommitteeChain first, const Identity& self,
                         Sink sink)
    : sup_(*this, sup),
      med_(*this, med),
      folder_(std::move(folder)),
      noted_(std::move(first)),
      is_alone_(is_only_member(noted_, self)),
      sink_(std::move(sink)) {}

Result<void> ChainMirror::write(Side& side, const store::Batch& batch) {
  if (!is_alone_) {
    const std::scoped_lock lock(side.mutex_);
    return side.inner_.write(batch);
  }
  if (batch.empty()) return {};
  TRY_VOID(note_and_write(side, batch));
  sink_.wait();
  return {};
}

// The note comes first. If the node crashes before the write, its next note has the same position, and replaces this one.
Result<void> ChainMirror::note_and_write(Side& side, const store::Batch& batch) {
  const std::scoped_lock lock(sup_.mutex_, med_.mutex_);
  TRY(CommitteeChain now, load_epochs(folder_, noted_));
  for (EpochNumber epoch = noted_.epoch() + 1; epoch <= now.epoch(); ++epoch)
    TRY_VOID(sink_.attach(encode(ChainNote(*now.at(epoch).began))));
  noted_ = std::move(now);
  const bool is_sup = &side == &sup_;
  if (noted_.newest().seats.size() == 1) {
    TRY(const ChainPosition before, ChainPosition::of(sup_.inner_, med_.inner_));
    TRY_VOID(sink_.attach(encode(note_of_batch(before, is_sup, batch))));
  } else if (is_sup) {
    is_alone_ = false;  // This write still waits, so the journal knows of the others before the first vote among them.
  }
  return side.inner_.write(batch);
}

void ChainMirror::add_to(const std::filesystem::path& checkpoint) {
  const std::filesystem::path folder = checkpoint / chain_snapshot_folder;
  const std::scoped_lock lock(sup_.mutex_, med_.mutex_);
  const auto made = sup_.inner_.checkpoint(folder / "sup").and_then([&] { return med_.inner_.checkpoint(folder / "med"); });
  if (made) return;
  std::clog << "ALARM: the backup lacks the chains: " + made.error().message + "\n";
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
}

}  // namespace caduceus
