// Shares a capacity among source networks, of which one may be a single phone and another a whole waiting room.
#pragma once

#include <map>
#include <string>

namespace caduceus {

// No holder gets more than it leaves free. So one holder can take half of the capacity, and the next half of the rest.
class FairShare {
 public:
  explicit FairShare(std::size_t capacity) : free_(capacity) {}

  // Returns false, and takes nothing, if the holder would have more than its share.
  [[nodiscard]] bool take(const std::string& holder, std::size_t amount = 1) {
    const auto found = held_.find(holder);
    if ((found == held_.end() ? 0 : found->second) + 2 * amount > free_) return false;
    held_[holder] += amount;
    free_ -= amount;
    return true;
  }

  // REQUIRES: the holder has taken this amount.
  void give_back(const std::string& holder, std::size_t amount = 1) {
    free_ += amount;
    held_.at(holder) -= amount;
    if (held_.at(holder) == 0) held_.erase(holder);
  }

 private:
  std::size_t free_;
  std::map<std::string, std::size_t> held_;
};

}  // namespace caduceus
