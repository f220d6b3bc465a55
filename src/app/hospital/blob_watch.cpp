#include "app/hospital/blob_watch.h"

#include <condition_variable>
#include <iostream>
#include <mutex>
#include <utility>

#include "client/hospital/hospital_status.h"
#include "host/store/durable_file.h"

namespace caduceus {

BlobWatch::BlobWatch(const std::filesystem::path& hospital, std::function<Result<void>()> probe, std::chrono::seconds pause)
    : note_(hospital / blob_outage_note), probe_(std::move(probe)) {
  std::error_code ignored;
  std::filesystem::remove(note_, ignored);
  thread_ = std::jthread([this, pause](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any stopped;
    while (!stopped.wait_for(lock, stop, pause, [&] { return stop.stop_requested(); })) look();
  });
}

void BlobWatch::look() {
  const Result<void> found = probe_();
  const bool had_failed = std::exchange(has_failed_, !found);
  if (found && !is_available_.exchange(true)) {
    std::clog << "records: the blobs are available again\n";
    std::error_code ignored;
    std::filesystem::remove(note_, ignored);
  } else if (!found && had_failed && is_available_.exchange(false)) {
    std::clog << "ALARM: the blobs are unavailable, so reading or storing records fails: " + found.error().message + "\n";
    const auto noted = write_durably(note_, as_bytes(found.error().message), IfExists::replace);
    if (!noted) std::clog << "records: " + noted.error().message + "\n";
  }
}

}  // namespace caduceus
