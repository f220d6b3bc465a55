// Sends an import's batches on several threads. The node stores what it would if they came one after the other, because a batch waits
// for the earlier ones that it depends on.
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "core/base/result.h"

namespace caduceus::importing {

// Says what a batch touches at the node.
struct BatchKeys {
  std::set<std::string> members{};  // An empty one stands for a patient whom only the node can identify, and who may be any member.
  // These two hold hashes of resources' names, because one name may stand in the files of several patients.
  std::set<std::size_t> changed{};
  std::set<std::size_t> read{};  // It refers to these, or repeats what an earlier batch has under them.

  [[nodiscard]] bool depends_on(const BatchKeys& earlier) const;
};

// Is used by one thread. Its destructor drops the batches that have not begun, and waits for the others.
class BatchQueue {
 public:
  // Runs within add() or finish(), in the order in which the batches were added.
  using Count = std::function<Result<void>()>;
  // Runs on a thread of the queue.
  using Send = std::function<Result<Count>()>;

  explicit BatchQueue(std::size_t threads);
  BatchQueue(const BatchQueue&) = delete;
  BatchQueue& operator=(const BatchQueue&) = delete;
  ~BatchQueue();

  // Waits while more than two batches for each thread are not counted, which bounds the memory.
  // Failure: a batch has failed. All earlier ones are counted then, and no later one begins any more.
  [[nodiscard]] Result<void> add(BatchKeys keys, Send send);
  // Waits until all batches are counted. Failure: as add().
  [[nodiscard]] Result<void> finish() { return count_until(0); }

 private:
  struct Entry {
    BatchKeys keys;
    Send send;  // is empty once a thread has taken it
    std::optional<Result<Count>> outcome{};
  };

  [[nodiscard]] Result<void> count_until(std::size_t most_left);
  // REQUIRES: the mutex is held.
  [[nodiscard]] Entry* next_ready();
  void work(const std::stop_token& stop);

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<Entry> entries_;
  std::vector<std::jthread> threads_;  // end first
};

}  // namespace caduceus::importing
