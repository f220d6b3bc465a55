// Has workers read a patient's records for the facts by which grants cover them (core/roles/hospital/records/file_analysis.h). It works
// piece by piece, so that other requests pass between the pieces. A piece that reads a patient's long export goes to a worker of its own.
#pragma once

#include <deque>

#include "host/hospital/state/record_context.h"

namespace caduceus {

namespace roles {
class FileAnalysis;
}

class RecordAnalyses {
 public:
  using Then = std::function<void(bool has_succeeded)>;

  // Clients wait for 15 s.
  static constexpr std::chrono::milliseconds patience{8000};

  explicit RecordAnalyses(RecordContext& context) : context_(context) {}

  // Calls `then` once, in a later turn of the loop: when an analysis of the file has ended, or after `longest`. The
  // analysis goes on in that case. It may have begun before the newest record came. A file that nobody waits for begins only while no other runs.
  void run(const Identity& patient, std::chrono::milliseconds longest, Then then);
  // Calls `then` when an analysis has ended that begins only while no other runs.
  void run_in_background(const Identity& patient, Then then);

 private:
  static constexpr std::size_t most_at_once = 2, most_slow = 4;  // bound the memory

  void begin_next();
  void read_file(const Identity& patient);
  void advance(const Identity& patient, const std::shared_ptr<roles::FileAnalysis>& analysis);
  void advanced(const Identity& patient, const std::shared_ptr<roles::FileAnalysis>& analysis, bool has_advanced);
  void end(const Identity& patient, bool has_succeeded);

  RecordContext& context_;
  std::map<Identity, std::vector<Then>> waiting_;  // has each patient who is queued or under way
  std::deque<Identity> awaited_, background_;  // are queued
  std::size_t slow_ = 0;  // analyses whose piece is with the worker of low priority
};

}  // namespace caduceus
