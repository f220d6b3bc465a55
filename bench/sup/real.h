// Runs `bench sup --mode real`: every hospital verifies, executes and syncs signed tx_ur.
#pragma once

#include "bench/sup/load.h"
#include "core/sup/query.h"

namespace caduceus::bench {

// RealClient sends emergency requests from registered doctors to one hospital after the other.
class RealClient {
 public:
  // Opens everybody's account.
  RealClient(Consortium& consortium, const Cluster& cluster);

  // Returns once each hospital has reached all others: until then a view may time out. REQUIRES: all run.
  void wait_until_all_are_connected();

  // Keeps one request under way, at each hospital that is up in turn.
  Latencies one_by_one(std::size_t count);
  // Keeps this many requests under way at all times.
  LoadFigures load(std::uint64_t outstanding, double seconds);
  // Kills the leader of the moment while requests come. Returns the longest time, in ms, in which no hospital
  // committed anything, within the next ten seconds or 2,000 requests.
  double pause_after_the_leader_is_killed(Cluster& cluster);

  // Notes that a hospital is off: requests go to the others from now on. REQUIRES: no other hospital is off.
  void turned_off(std::size_t place) { off_ = place; }
  // Connects again to a hospital that was started again, once it is there.
  void turned_on(std::size_t place);
  // Returns the proof of the newest block that this hospital has committed.
  [[nodiscard]] CommitProof newest(std::size_t place);

 private:
  template <class T>
  [[nodiscard]] T ask(std::size_t place, sup::Question question);
  [[nodiscard]] EmergencyTransaction request();

  Consortium& consortium_;
  const Cluster& cluster_;
  std::vector<Client> clients_;  // one for each hospital
  std::optional<std::size_t> off_;
  std::uint64_t next_ = 0;
};

}  // namespace caduceus::bench
