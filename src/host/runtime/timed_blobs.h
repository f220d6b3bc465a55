// Keeps storage that hangs from holding a node's workers. Calls run on other threads, and fail when they take too long.
// A call that has failed in this way may still take effect later.
#pragma once

#include <chrono>

#include "host/store/blob_store.h"

namespace caduceus {

constexpr std::chrono::milliseconds storage_patience{8000};  // Clients wait for 15 s.

// Any thread may call it. Its destructor waits for the jobs that run.
class TimedCalls {
 public:
  explicit TimedCalls(std::size_t callers, std::chrono::milliseconds patience = storage_patience);
  TimedCalls(const TimedCalls&) = delete;
  TimedCalls& operator=(const TimedCalls&) = delete;
  ~TimedCalls();

  // Waits for the patience, and a second for each MiB. It waits far less while another job is overdue, and runs nothing while
  // three are. REQUIRES: what the job uses is its own, or outlives this object.
  [[nodiscard]] Result<void> run(std::function<Result<void>()> job, std::uint64_t bytes = 0);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

// Reads go on while writes hang. Only for_each() has no deadline. `callers` is the number of threads that use the store at once.
[[nodiscard]] std::unique_ptr<store::BlobStore> with_deadline(std::unique_ptr<store::BlobStore> blobs, std::size_t callers,
                                                              std::chrono::milliseconds patience = storage_patience);
// REQUIRES: the result outlives its readers.
[[nodiscard]] store::OpenBlob with_deadline(store::OpenBlob open_blob, std::size_t callers,
                                            std::chrono::milliseconds patience = storage_patience);

}  // namespace caduceus
