// Probes a node's blob store on a separate thread, so that an outage is reported before a doctor meets it: in the log,
// to the health checks, and by a file for `hospital status`.
#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <functional>
#include <thread>

#include "core/base/result.h"

namespace caduceus {

class BlobWatch {
 public:
  BlobWatch(const std::filesystem::path& hospital, std::function<Result<void>()> probe, std::chrono::seconds pause);

  // Is false after two failed probes in a row, until one succeeds.
  [[nodiscard]] bool is_available() const { return is_available_; }

 private:
  void look();

  std::filesystem::path note_;
  std::function<Result<void>()> probe_;
  bool has_failed_ = false;
  std::atomic<bool> is_available_ = true;
  std::jthread thread_;
};

}  // namespace caduceus
