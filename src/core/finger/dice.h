// Gives a fixed sequence of numbers that look random, by SplitMix64. It is for public constants and drawings only.
#pragma once

#include <cstdint>

namespace caduceus::finger {

class Dice {
 public:
  Dice(std::uint64_t seed, std::uint64_t stream) : state_(mixed(mixed(seed) + stream)) {}

  float between(float low, float high) {
    state_ += 0x9e3779b97f4a7c15;
    return low + (high - low) * static_cast<float>(mixed(state_) >> 40) / (1 << 24);
  }

 private:
  static std::uint64_t mixed(std::uint64_t z) {
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    return z ^ z >> 31;
  }

  std::uint64_t state_;
};

}  // namespace caduceus::finger
