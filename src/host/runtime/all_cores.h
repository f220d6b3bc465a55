// Runs the parts of one computation on all cores, for work that a person is waiting for.
#pragma once

#include <algorithm>
#include <atomic>
#include <functional>
#include <thread>
#include <vector>

namespace caduceus {

// Calls work(0) to work(parts − 1), and returns when all are done. The caller's thread takes part, and a single part starts no
// thread. The other threads are its own, because a worker that waited for other workers of its pool could wait for ever.
// REQUIRES: no part waits for another one.
inline void on_all_cores(std::size_t parts, const std::function<void(std::size_t)>& work) {
  static const std::size_t cores = std::thread::hardware_concurrency();
  std::atomic<std::size_t> next = 0;
  const auto take_parts = [&] {
    for (std::size_t part = next++; part < parts; part = next++) work(part);
  };
  std::vector<std::jthread> helpers;
  while (helpers.size() + 1 < std::min(parts, cores)) helpers.emplace_back(take_parts);
  take_parts();
}

}  // namespace caduceus
