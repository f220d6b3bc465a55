// Plays the clients of `bench sup`, and measures.
#pragma once

#include <cmath>
#include <vector>

#include "bench/sup/cluster.h"
#include "core/sup/query.h"

namespace caduceus::bench {

// Latencies are how long things took, in milliseconds, and how often each time came.
class Latencies {
 public:
  void add(double milliseconds, std::uint64_t times = 1) { samples_.emplace_back(milliseconds, times); }
  void add(const Latencies& more) { samples_.insert(samples_.end(), more.samples_.begin(), more.samples_.end()); }
  // Returns 0 if there is nothing. REQUIRES: `share` is in [0, 1].
  [[nodiscard]] double quantile(double share);
  [[nodiscard]] std::uint64_t count() const;

 private:
  std::vector<std::pair<double, std::uint64_t>> samples_;
};

// Rounds a figure as `bench sup` prints it.
inline double in_hundredths(double value) { return std::round(100 * value) / 100; }

struct LoadFigures {
  std::uint64_t commands = 0;
  double seconds = 0;
  double cpu_all = 0;       // seconds
  double cpu_replicas = 0;  // seconds
  std::uint64_t bytes = 0;  // bytes that went over the loopback
  Latencies latencies;
};

// Meter counts from when it is made until finish().
class Meter {
 public:
  explicit Meter(const Cluster& cluster);
  // Returns the figures without commands and latencies.
  [[nodiscard]] LoadFigures finish() const;

 private:
  const Cluster& cluster_;
  std::chrono::steady_clock::time_point began_;
  double own_;
  double theirs_;
  std::uint64_t bytes_;
};

// Keeps this many 32-byte commands under way. Each is sent to every hospital, and done when f + 1 of them say so.
// Counts what happens after a warm-up of two seconds.
LoadFigures order_load(const Consortium& consortium, const Cluster& cluster, std::uint64_t outstanding, double seconds);

// Runs `bench sup --mode real`: every hospital verifies, executes and syncs signed tx_ur.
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
