#include "test/sim/roles_hospital_runtime.h"

#include <algorithm>
#include <ranges>

#include "test/sim/roles_cluster.h"

namespace caduceus::sim {
namespace {

constexpr std::uint64_t killed_at_work_one_in = 400;
constexpr std::uint64_t longest_sync = 20;  // ms

// Returns what puts back what the batch changes.
store::Batch undo_of(const store::Batch& batch, const store::Store& store) {
  store::Batch undo;
  batch.for_each([&](const store::Batch::Entry& entry) {
    const auto before = store.get(entry.column, entry.key);
    CHECK(before.has_value());
    if (*before) {
      undo.put(entry.column, entry.key, **before);
    } else {
      undo.erase(entry.column, entry.key);
    }
  });
  return undo;
}

}  // namespace

void HospitalRuntime::work(Job job) {
  hospital_.after(0, [this, job = std::move(job)] {
    Kernel& kernel = hospital_.cluster_.kernel();
    const bool is_killed =
        hospital_.cluster_.setup().faults.crash && !hospital_.cluster_.is_healed() && kernel.happens(killed_at_work_one_in);
    if (is_killed) hospital_.power_.fail_after(kernel.rng().below(3));
    stuck_ = SeededRng(hospital_.number());
    Then then = job(0);
    if (is_killed) return hospital_.crash_for_a_while();
    hospital_.after(kernel.between(1, 15), std::move(then));
  });
}

void HospitalRuntime::write(const store::Batch& batch, Then then) {
  waiting_.push_back({hospital_.given_to_disk(batch), std::move(then), {}});
  if (hospital_.goes_on_before_sync(batch)) {
    if (!hospital_.has(RolesPlant::blind_before_sync)) show();
    hospital_.after(0, std::exchange(waiting_.back().then, [] {}));
  }
  if (!batch.empty()) hospital_.risk_a_crash(longest_sync);
  if (std::exchange(will_sync_, true)) return;
  hospital_.after(hospital_.cluster_.kernel().between(2, longest_sync), [this] { sync(); });
}

void HospitalRuntime::sync() {
  will_sync_ = false;
  const std::vector<Waiting> synced = std::exchange(waiting_, {});
  for (const Waiting& one : synced) CHECK(hospital_.store_.write(one.batch).has_value());
  for (const Waiting& one : synced) one.then();
}

void HospitalRuntime::show() {
  for (Waiting& one : waiting_) {
    if (one.undo) continue;
    one.undo = undo_of(one.batch, hospital_.store_);
    CHECK(hospital_.store_.write(one.batch).has_value());
  }
}

void HospitalRuntime::crash() {
  for (const Waiting& one : std::views::reverse(waiting_)) {
    if (one.undo) CHECK(hospital_.store_.write(*one.undo).has_value());
  }
  const std::size_t survivors = hospital_.survivors_of(waiting_.size());
  for (const Waiting& one : waiting_ | std::views::take(survivors)) CHECK(hospital_.store_.write(one.batch).has_value());
}

void HospitalRuntime::after(std::chrono::milliseconds pause, Then then) {
  hospital_.after(static_cast<std::uint64_t>(pause.count()), std::move(then));
}

Time HospitalRuntime::now() const {
  constexpr std::uint64_t behind = 60'000;  // ms: less than a request may be old
  const Time now = hospital_.now();
  return hospital_.has(RolesPlant::skip_expiry) ? std::max(RolesLedger::began, Time(now.value() - behind)) : now;
}

Rng& HospitalRuntime::random() { return hospital_.has(RolesPlant::repeat_nonce) ? stuck_ : hospital_.cluster_.kernel().rng(); }

}  // namespace caduceus::sim
