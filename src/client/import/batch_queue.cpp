#include "client/import/batch_queue.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"

namespace caduceus::importing {

bool BatchKeys::depends_on(const BatchKeys& earlier) const {
  const auto meet = [](const auto& some, const auto& others) {
    return std::ranges::any_of(some, [&](const auto& one) { return others.contains(one); });
  };
  return members.contains("") || earlier.members.contains("") || meet(members, earlier.members) || meet(changed, earlier.changed) ||
         meet(changed, earlier.read) || meet(read, earlier.changed);
}

BatchQueue::BatchQueue(std::size_t threads) {
  CHECK(threads > 0);
  while (threads_.size() < threads) threads_.emplace_back([this](const std::stop_token& stop) { work(stop); });
}

BatchQueue::~BatchQueue() {
  for (std::jthread& one : threads_) one.request_stop();
}

Result<void> BatchQueue::add(BatchKeys keys, Send send) {
  {
    const std::scoped_lock lock(mutex_);
    entries_.push_back({std::move(keys), std::move(send)});
  }
  changed_.notify_all();
  return count_until(2 * threads_.size());
}

Result<void> BatchQueue::count_until(std::size_t most_left) {
  for (;;) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return entries_.size() <= most_left || entries_.front().outcome.has_value(); });
    if (entries_.empty() || !entries_.front().outcome) return {};
    Result<Count>& outcome = *entries_.front().outcome;
    if (!outcome) return tl::unexpected(outcome.error());
    const Count count = std::move(*outcome);
    entries_.pop_front();
    lock.unlock();
    TRY_VOID(count());
  }
}

BatchQueue::Entry* BatchQueue::next_ready() {
  for (auto one = entries_.begin(); one != entries_.end(); ++one) {
    if (one->outcome && !one->outcome->has_value()) return nullptr;
    const auto is_awaited = [&](const Entry& earlier) { return !earlier.outcome && one->keys.depends_on(earlier.keys); };
    if (one->send && std::none_of(entries_.begin(), one, is_awaited)) return &*one;
  }
  return nullptr;
}

// An entry stays in its place until it has an outcome, so the pointer outlasts the lock.
void BatchQueue::work(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (changed_.wait(lock, stop, [&] { return next_ready() != nullptr; }) && !stop.stop_requested()) {
    Entry* const entry = next_ready();
    Send send = std::exchange(entry->send, nullptr);
    lock.unlock();
    Result<Count> outcome = send();
    send = nullptr;
    lock.lock();
    entry->outcome.emplace(std::move(outcome));
    changed_.notify_all();
  }
}

}  // namespace caduceus::importing
