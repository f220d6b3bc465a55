// Simulates what a hospital's records service runs on, for one life of the hospital: workers whose results come some
// milliseconds later, a disk that syncs a little after a write, and the hospital's clock. A crash loses what was not
// synced, and nothing of that life is called any more.
#pragma once

#include <vector>

#include "host/runtime/runtime.h"
#include "test/sim/kernel.h"

namespace caduceus::sim {

class HospitalNode;

class HospitalRuntime final : public Runtime {
 public:
  // REQUIRES: the hospital outlives the runtime.
  explicit HospitalRuntime(HospitalNode& hospital) : hospital_(hospital) {}

  [[nodiscard]] std::size_t workers() const override { return 1; }
  void work(Job job) override;
  void write(const store::Batch& batch, Then then) override;
  void after(std::chrono::milliseconds pause, Then then) override;
  void stop() override {}
  [[nodiscard]] Time now() const override;
  [[nodiscard]] Rng& random() override;

  // Leaves on disk what a crash of this moment leaves. REQUIRES: this is the last call.
  void crash();

 private:
  struct Waiting {
    store::Batch batch;
    Then then;
    std::optional<store::Batch> undo;  // of what can be read before it is on disk
  };

  void sync();
  // Lets all that waits be read before it is on disk.
  void show();

  HospitalNode& hospital_;
  std::vector<Waiting> waiting_;
  bool will_sync_ = false;
  SeededRng stuck_{0};  // of a planted bug
};

}  // namespace caduceus::sim
