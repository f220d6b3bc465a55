// Collects the accounts that have set a keyslot on MED, so that a hospital need not look at every patient after each block.
#pragma once

#include <vector>

#include "core/med/chain.h"

namespace caduceus::med {

struct KeyslotNews {
  static constexpr std::size_t most = 4096;

  std::vector<Identity> accounts{};  // on any branch
  bool has_gap = false;  // any other account may have set one, too

  void add(const std::vector<Chain::Executed>& blocks);
};

}  // namespace caduceus::med
