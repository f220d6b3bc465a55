#include "test/sim/sim_ledger.h"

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
  if (cursor.empty()) return sup::StatePart{{bytes(all.first(4))}, {{1}}, TrieProof{}};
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

const SignedTransactions& SignedTransactions::all() {
  static const SignedTransactions instance;
  return instance;
}

SignedTransactions::SignedTransactions() {
  SupWorld world(2023, 3, 2, 2);
  keys_ = world.keys();
  std::vector<SupTransaction> transactions = world.registrations();
  Time now = first;
  const auto add = [&](SupTransaction transaction) {
    transactions.push_back(std::move(transaction));
    now = now + apart;
    return hash_of(transactions.back());
  };
  for (std::size_t round = 0; round < 12; ++round) {
    const auto& doctor = world.doctor(round % world.doctors());
    const TransactionHash opened = add(world.emergency(doctor, now));
    add(world.emergency(doctor, now, EmergencyKind::read));
    // A doctor is revoked for some seconds, for good, or until he is taken off the list.
    const auto& other = world.doctor((round + 1) % world.doctors());
    const Time expires = now + (round % 3 == 0 ? 5'000 : 10'000'000);
    add(world.revocation(other, RevocationAction::add, expires, now));
    add(world.emergency(other, now));
    const TransactionHash dispute = add(world.dispute(world.patient(round % 2), opened, now));
    if (round % 3 == 1) add(world.revocation(other, RevocationAction::take_off, expires, now));
    add(world.answer(world.hospital(round % 3), dispute, now));
  }
  TransactionVerifier verifier(keys_, 64);
  for (auto& verified : verifier.verify_each(std::move(transactions), world.rng)) {
    CHECK(verified.has_value());
    transactions_.push_back(*std::move(verified));
  }
}

Bytes RealLedger::body_of(std::uint64_t transaction) const {
  SupBody body;
  body.transactions.items.push_back(SignedTransactions::all().at(transaction).value());
  if (transaction == invalid) {
    // Nobody signed this request as it is now.
    EmergencyTransaction forged = std::get<EmergencyTransaction>(SignedTransactions::all().at(12).value());
    forged.terms.hur[0] ^= 1;
    body.transactions.items = {forged};
  }
  return encode_body(body);
}

Bytes RealLedger::body_too_long() const {
  SupBody body;
  body.transactions.items.assign(SupBody::most_transactions + 1, SignedTransactions::all().at(1).value());
  return encode_body(body);
}

Checked<sup::StateRef> RealLedger::execute(const sup::StateRef& parent, const sup::BlockPlace& place, ByteView body) {
  TRY(sup::StateRef state, SupLedger::execute(parent, place, body));
  seen_[encode(state->roots)] = state;
  return state;
}

sup::StateRef RealLedger::load(const SupHeader& committed) {
  sup::StateRef state = SupLedger::load(committed);
  seen_[encode(state->roots)] = state;
  return state;
}

void RealLedger::joined(const SupHeader& block, const sup::StateRef& state) {
  seen_[encode(state->roots)] = state;
  SupLedger::joined(block, state);
}

}  // namespace caduceus::sim
