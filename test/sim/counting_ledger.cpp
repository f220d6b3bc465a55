#include "test/sim/counting_ledger.h"

#include <algorithm>
#include <cstring>

namespace caduceus::sim {
namespace {

sup::StateRef with(const Bytes32& state) {
  auto result = std::make_shared<sup::LedgerState>();
  result->roots.state = state;
  return result;
}

}  // namespace

Checked<CountingLedger::Content> CountingLedger::content(ByteView body) {
  if (body.empty()) return Content();
  return decode<Content>(body);
}

Bytes CountingLedger::body_with(std::vector<std::uint64_t> transactions) {
  Content body{{std::move(transactions)}, {}};
  const auto is_large = [](std::uint64_t number) { return number != invalid && (number & large) != 0; };
  if (std::ranges::any_of(body.numbers.items, is_large)) body.filling.value.emplace().value.resize(large_size);
  return encode(body);
}

sup::StateRef CountingLedger::genesis() const { return with({}); }

Checked<sup::StateRef> CountingLedger::execute(const sup::StateRef& parent, const sup::BlockPlace& place, ByteView body) {
  TRY(const Content transactions, content(body));
  std::uint64_t sum = 0;
  std::memcpy(&sum, parent->roots.state.data(), sizeof sum);
  sum += place.height.value();
  const EpochNumber before = changes_in(parent->roots);
  EpochNumber changes = before;
  for (const std::uint64_t number : transactions.numbers.items) {
    if (number == invalid) return reject(Reject::unknown_value);
    if (number == ending + before) changes = before + 1;
    sum = (sum ^ number) * 0x9e3779b97f4a7c15U;
    sum ^= sum >> 29;
  }
  Bytes32 state{};
  std::memcpy(state.data(), &sum, sizeof sum);
  std::memcpy(&state[sizeof sum], &changes, sizeof changes);
  return with(state);
}

EpochNumber CountingLedger::changes_in(const SupRoots& roots) {
  EpochNumber changes = 0;
  std::memcpy(&changes, &roots.state[sizeof(std::uint64_t)], sizeof changes);
  return changes;
}

std::optional<SeatChange> CountingLedger::change_into(const sup::StateRef& state, EpochNumber epoch) const {
  if (changes_ == nullptr || epoch > changes_->size() || epoch > changes_in(state->roots)) return std::nullopt;
  return changes_->at(epoch - 1);
}

Bytes CountingLedger::assemble(const sup::StateRef& /*parent*/, const sup::BlockPlace& /*place*/) {
  if (pool_.empty()) return {};
  return body_with({pool_.begin(), std::next(pool_.begin(), static_cast<std::ptrdiff_t>(std::min(pool_.size(), most_in_block)))});
}

sup::Pooled CountingLedger::pooled() const {
  if (pool_.empty()) return sup::Pooled::nothing;
  return pool_.size() < most_in_block ? sup::Pooled::partial : sup::Pooled::full;
}

void CountingLedger::committed(const SupBlock& block, const sup::StateRef& /*state*/) {
  const auto body = content(block.body.value);
  for (const std::uint64_t number : body->numbers.items) pool_.erase(number);
}

// Gives the checksum in two parts, so that there is more than one.
std::optional<sup::StatePart> CountingLedger::part(const sup::StateRef& state, ByteView cursor) const {
  const ByteView all(state->roots.state);
  const auto bytes = [](ByteView view) { return Bytes(view.begin(), view.end()); };
  if (cursor.empty()) return sup::StatePart{{bytes(all.first(4))}, {{1}}, {}};
  return sup::StatePart{{bytes(all.subspan(4))}, {}, {}};
}

std::unique_ptr<sup::Restorer> CountingLedger::restore() const {
  class Joiner final : public sup::Restorer {
   public:
    Checked<void> add(ByteView part) override {
      all_.insert(all_.end(), part.begin(), part.end());
      if (all_.size() > sizeof(Bytes32)) return reject(Reject::too_long);
      return {};
    }
    Checked<sup::StateRef> finish(const SupRoots& roots) override {
      if (!std::ranges::equal(all_, roots.state)) return reject(Reject::snapshot_roots);
      return with(roots.state);
    }

   private:
    Bytes all_;
  };
  return std::make_unique<Joiner>();
}

sup::StateRef CountingLedger::load(const SupHeader& committed) { return with(committed.roots.state); }

}  // namespace caduceus::sim
