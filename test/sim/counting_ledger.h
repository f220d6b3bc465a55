// Implements a ledger for simulating consensus by itself: transactions are numbers, and its state is a checksum of all
// numbers so far, and a count of the changes of the committee.
#pragma once

#include <deque>
#include <set>

#include "core/sup/message.h"
#include "test/sim/sim_ledger.h"

namespace caduceus::sim {

class CountingLedger final : public sup::Ledger, public SimLedger {
 public:
  static constexpr std::size_t most_in_block = 8;
  // Content is what a body holds: transactions, and if one of them is large, what makes it so.
  struct Content {
    List<std::uint64_t, 4096> numbers;
    Tail<Blob<1, most_body_bytes>> filling;
    static auto fields(auto& self) { return std::tie(self.numbers, self.filling); }
  };
  static constexpr std::uint64_t large = std::uint64_t{1} << 62U;  // added to a transaction's number
  static constexpr std::size_t large_size = most_body_bytes / 4 * 3;
  // The transaction `ending + e` ends epoch e, if the state is of that epoch. A block ends one epoch at most.
  static constexpr std::uint64_t ending = std::uint64_t{1} << 61U;

  CountingLedger() = default;
  // REQUIRES: `changes` outlives the ledger, and has the change that ends an epoch before its transaction is pooled.
  explicit CountingLedger(const std::vector<SeatChange>& changes) : changes_(&changes) {}
  // Returns how many changes of the committee a state holds.
  [[nodiscard]] static EpochNumber changes_in(const SupRoots& roots);

  [[nodiscard]] sup::Ledger& ledger() override { return *this; }
  void pool(std::uint64_t transaction) override { pool_.insert(transaction); }
  [[nodiscard]] Bytes body_of(std::uint64_t transaction) const override { return body_with({transaction}); }
  [[nodiscard]] Bytes body_too_long() const override { return encode(List<std::uint64_t, 8192>{std::vector<std::uint64_t>(4097, 1)}); }
  [[nodiscard]] sup::StateRef state_of(const SupHeader& block) override { return load(block); }
  [[nodiscard]] const std::vector<Equivocation>& evidence() const { return evidence_; }

  [[nodiscard]] sup::StateRef genesis() const override;
  [[nodiscard]] Checked<sup::StateRef> execute(const sup::StateRef& parent, const sup::BlockPlace& place, ByteView body) override;
  [[nodiscard]] Bytes assemble(const sup::StateRef& parent, const sup::BlockPlace& place) override;
  [[nodiscard]] sup::Pooled pooled() const override;
  [[nodiscard]] bool has_news() const override { return false; }
  [[nodiscard]] bool may_vote(const sup::StateRef& /*parent*/, const sup::BlockPlace& /*place*/, ByteView /*body*/) override {
    return true;
  }
  void tick(Tick /*now*/) override {}
  [[nodiscard]] std::optional<Tick> next_tick() const override { return std::nullopt; }
  [[nodiscard]] std::optional<SeatChange> change_into(const sup::StateRef& state, EpochNumber epoch) const override;
  void equivocation(sup::Place /*replica*/, const Equivocation& evidence) override { evidence_.push_back(evidence); }
  void committed(const SupBlock& block, const sup::StateRef& state) override;
  [[nodiscard]] sup::StateRef load(const SupHeader& committed) override;
  [[nodiscard]] std::optional<sup::StatePart> part(const sup::StateRef& state, ByteView cursor) const override;
  [[nodiscard]] std::unique_ptr<sup::Restorer> restore() const override;
  void joined(const SupHeader& /*block*/, const sup::StateRef& /*state*/) override {}

  [[nodiscard]] static Checked<Content> content(ByteView body);
  [[nodiscard]] static Bytes body_with(std::vector<std::uint64_t> transactions);

 private:
  const std::vector<SeatChange>* changes_ = nullptr;
  std::set<std::uint64_t> pool_;
  std::vector<Equivocation> evidence_;
};

}  // namespace caduceus::sim
