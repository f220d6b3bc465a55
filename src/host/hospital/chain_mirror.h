// Wraps the stores of SUP and MED, so that a backup can have both chains. While the hospital is its network's only member,
// nobody else has them, so a write returns only once the journal has it. The nodes persist before they send, and therefore a
// restore is to them as a crash: no block that anybody saw committed is lost.
#pragma once

#include <atomic>

#include "host/hospital/chain_note.h"

namespace caduceus {

class ChainMirror {
 public:
  // Any thread calls these.
  struct Sink {
    std::function<Result<void>(ByteView)> attach;  // makes a ChainNote durable on the local disk
    std::function<void()> wait;                    // blocks until the destination has all notes, or is down
  };

  // Follows the members by the epochs in the hospital's folder. REQUIRES: open_rocks_store() opened both stores, and they
  // outlive the mirror.
  ChainMirror(store::Store& sup, store::Store& med, std::filesystem::path folder, CommitteeChain first, const Identity& self, Sink sink);

  [[nodiscard]] store::Store& sup() { return sup_; }
  [[nodiscard]] store::Store& med() { return med_; }
  // Adds both stores, as of one moment, to a checkpoint of the records that has just been made. After a failure, which
  // it logs, the checkpoint has neither.
  void add_to(const std::filesystem::path& checkpoint);

 private:
  class Side final : public store::Store {
   public:
    Side(ChainMirror& mirror, store::Store& inner) : mirror_(mirror), inner_(inner) {}

    [[nodiscard]] Result<std::optional<Bytes>> get(store::Column column, ByteView key) const override { return inner_.get(column, key); }
    [[nodiscard]] Result<void> for_each_from(store::Column column, ByteView first, const store::Visit& visit) const override {
      return inner_.for_each_from(column, first, visit);
    }
    [[nodiscard]] Result<void> for_each_back_from(store::Column column, std::optional<ByteView> last,
                                                  const store::Visit& visit) const override {
      return inner_.for_each_back_from(column, last, visit);
    }
    [[nodiscard]] Result<std::unique_ptr<const Store>> snapshot() const override { return inner_.snapshot(); }

   private:
    friend class ChainMirror;
    [[nodiscard]] Result<void> write_batch(const store::Batch& batch) override { return mirror_.write(*this, batch); }
    [[nodiscard]] Result<void> copy_to(const std::filesystem::path& folder) override { return inner_.checkpoint(folder); }
    [[nodiscard]] Result<void> rewrite_without(store::Column /*column*/, ByteView /*key*/) override { return {}; }  // chains are public

    ChainMirror& mirror_;
    store::Store& inner_;
    std::mutex mutex_;
  };

  [[nodiscard]] Result<void> write(Side& side, const store::Batch& batch);
  [[nodiscard]] Result<void> note_and_write(Side& side, const store::Batch& batch);

  Side sup_, med_;
  std::filesystem::path folder_;
  CommitteeChain noted_;  // guarded by both sides' mutexes
  std::atomic<bool> is_alone_;
  Sink sink_;
};

}  // namespace caduceus
