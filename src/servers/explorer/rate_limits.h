// Limits what strangers take: how often one address may ask. The table of addresses has a fixed size, so that strangers
// cannot make it grow.
#pragma once

#include <chrono>
#include <string_view>
#include <vector>

#include "core/base/rng.h"

namespace caduceus {

// Each address has a bucket of tokens. A request takes some of them, and they come back with time. Addresses that a
// secret hash puts into one place share a bucket: nobody can choose with whom.
class RateLimits {
 public:
  using Moment = std::chrono::steady_clock::time_point;
  struct Rate {
    double most = 200;  // tokens that a bucket holds
    double a_second = 20;
  };

  RateLimits(std::size_t buckets, Rate rate, Rng& rng);

  // Takes tokens of this address, as text: "192.0.2.7", "2001:db8::1". Returns false if it has too few. Whoever has an
  // IPv6 address mostly has 2^64 of them: these count as one.
  [[nodiscard]] bool take(std::string_view address, double tokens, Moment now);

 private:
  struct Bucket {
    double tokens = 0;
    Moment filled;
  };
  Rate rate_;
  Bytes32 secret_;
  std::vector<Bucket> buckets_;
};

}  // namespace caduceus
