#include "host/hospital/state/journal.h"

#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

// Patience is counted in ticks, so that a paused process or a jump of the clock starts no outage.
constexpr std::chrono::milliseconds journal_tick{250};
constexpr unsigned ticks_to_outage = 8, ticks_to_outage_at_start = 20, ticks_to_declare = 8, ticks_to_retry = 4;
constexpr std::uint64_t most_waiting_ticks = 24;  // even while blobs are being copied
constexpr std::uint64_t lease_renewal = 1000;  // ms

template <class T>
T take_oldest(std::deque<T>& queue) {
  T oldest = std::move(queue.front());
  queue.pop_front();
  return oldest;
}

}  // namespace

Journal::Journal(Runtime& runtime, JournalledStore& records, JournalShipper& shipper)
    : runtime_(&runtime), records_(&records), shipper_(&shipper), status_(Status::starting) {
  CHECK(records.state().is_on);
  runtime.after({}, [this] { tick(); });
}

void Journal::when_durable(Then then) {
  if (status_ == Status::off) return then(Durability::journalled);
  waiting_.push_back({records_->state().written, ticks_, std::move(then)});
  release();
}

void Journal::when_leased(Runtime::Then then) {
  if (status_ == Status::off) return then();
  unleased_.push_back(std::move(then));
  release();
}

Durability Journal::attainable() const {
  if (status_ != Status::down) return Durability::journalled;
  return is_declared_ || down_ticks_ < ticks_to_declare ? Durability::declared : Durability::local;
}

void Journal::outage_declared() {
  if (status_ != Status::down) return;
  is_declared_ = true;
  release();
}

void Journal::copy_ahead(const store::BlobId& id, std::function<void(bool)> then) {
  if (status_ != Status::up) return then(status_ == Status::off);
  copies_.push_back({id, std::move(then)});
  copy_next();
}

void Journal::tick() {
  if (status_ == Status::fenced) return;
  runtime_->after(journal_tick, [this] { tick(); });
  const std::uint64_t earlier = std::exchange(progress_, shipper_->progress());
  stalled_ticks_ = has_failed_ || (is_shipping_ && progress_ == earlier) ? stalled_ticks_ + 1 : 0;
  ++ticks_;
  const bool is_overdue = !waiting_.empty() && ticks_ > waiting_.front().since_tick + most_waiting_ticks;
  if (status_ == Status::down) {
    if (++down_ticks_ % ticks_to_retry == 0) ship();
  } else if (is_overdue || stalled_ticks_ > (status_ == Status::up ? ticks_to_outage : ticks_to_outage_at_start)) {
    if (!has_failed_) trouble_ = journal_hangs;
    change(Status::down);
  } else if (has_failed_ || status_ == Status::starting || distance(runtime_->now(), leased_) >= lease_renewal) {
    ship();
  }
  release();
}

void Journal::ship() {
  if (std::exchange(is_shipping_, true)) return;
  runtime_->work([this](std::size_t /*worker*/) -> Runtime::Then {
    const std::uint64_t wanted = records_->state().written;
    return [this, wanted, outcome = shipper_->ship([this] { return runtime_->now(); })] { shipped(outcome, wanted); };
  });
}

void Journal::shipped(const Result<JournalShipper::Outcome>& outcome, std::uint64_t wanted) {
  is_shipping_ = false;
  has_failed_ = !outcome;
  if (!outcome) {
    trouble_ = outcome.error().message;
    return;
  }
  stalled_ticks_ = 0;
  if (*outcome == JournalShipper::Outcome::fenced) return change(Status::fenced);
  if (*outcome == JournalShipper::Outcome::waiting) return;
  leased_ = shipper_->leased();
  if (records_->state().shipped < wanted) {
    ship();
  } else if (status_ == Status::starting || (status_ == Status::down && has_lease())) {
    change(Status::up);
  }
  release();
}

void Journal::change(Status status) {
  status_ = status;
  is_declared_ = false;
  down_ticks_ = 0;
  for (const auto& watcher : watchers_) watcher();
  for (const Copy& copy : std::exchange(copies_, {})) copy.then(false);
}

void Journal::release() {
  const bool is_down = status_ == Status::down;
  const bool is_leased = status_ == Status::up && has_lease();
  while (!unleased_.empty() && (is_leased || is_down)) take_oldest(unleased_)();
  const bool goes_on_without = is_down && (is_declared_ || down_ticks_ >= ticks_to_declare);
  const std::uint64_t shipped = records_->state().shipped;
  while (!waiting_.empty() && (goes_on_without || (is_leased && waiting_.front().batch <= shipped))) {
    take_oldest(waiting_).then(attainable());
  }
  if (status_ == Status::up && !has_failed_ && !(waiting_.empty() && unleased_.empty())) ship();
}

void Journal::copy_next() {
  if (copies_.empty() || std::exchange(is_copying_, true)) return;
  runtime_->work([this, id = copies_.front().id](std::size_t /*worker*/) -> Runtime::Then {
    return [this, id, is_there = or_busy(shipper_->copy(id)).has_value()] {
      is_copying_ = false;
      if (!copies_.empty() && copies_.front().id == id) take_oldest(copies_).then(is_there);
      copy_next();
    };
  });
}

bool Journal::has_lease() const { return distance(runtime_->now(), leased_) < journal_lease; }

}  // namespace caduceus
