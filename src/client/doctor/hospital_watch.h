// Finds out, beside an emergency's other work, which hospitals answer and how far their SUP is. So the emergency asks
// those that can help, and does not wait for one that hangs or is behind.
#pragma once

#include <condition_variable>
#include <map>
#include <mutex>
#include <set>
#include <thread>

#include "client/network/chain_reader.h"

namespace caduceus {

class HospitalWatch {
 public:
  // Begins to probe every member, each on a thread of its own. The destructor waits for no answer.
  explicit HospitalWatch(const ChainReader& chains);

  // Returns the hospitals in their order, but first those that have SUP's block of this height. Waits until `count` of them
  // have it, and then a little longer for any that the order prefers.
  [[nodiscard]] std::vector<Identity> ready_first(std::vector<Identity> hospitals, std::size_t count, Height height);
  // Returns the hospitals that have not answered at all, or whose SUP is far behind this block.
  [[nodiscard]] std::set<Identity> unreachable(const sup::Committed& block);

 private:
  using Clock = std::chrono::steady_clock;
  struct Standing {
    std::optional<roles::ProtocolNumber> answer;  // the newest
    bool is_over = false;  // no further answer comes
    bool is_down = false;  // it refused the connection, so asking it costs no time
    bool is_late = false;  // it was waited for in vain before
  };

  void watch(const std::stop_token& stop, const Identity& hospital, ClientOptions options);
  // REQUIRES: the mutex is held.
  [[nodiscard]] bool has(const Identity& hospital, Height height) const;

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::map<Identity, Standing> standings_;
  Height wanted_;
  std::vector<std::jthread> threads_;  // end first
};

}  // namespace caduceus
