// One honest hand-over (docs/protocol.md §12): its words are seeds, and decoded words are said in their place.
#pragma once

#include "test/custody_steps.h"

namespace caduceus::sup {

struct HonestHandOver : CustodySteps {
  struct Moment {
    Steps before;
    int hospital = 1;
    EncodedG2 key;
    CustodyWord word;
  };
  std::vector<Moment> moments;  // of the authority's words, and of h4's, which end their phases

  HonestHandOver() {
    const auto authority = [&](const CustodyWord& word) {
      moments.push_back({steps, 1, EncodedG2::of(accounts.public_key), word});
      CHECK(authority_says(word).has_value());
      speak();
    };
    tamper = [&](int hospital, const CustodyWord& word) {
      if (hospital == 4) moments.push_back({steps, hospital, key_of(hospital), word});
    };
    authority(beginning());
    authority(authoritys_deals());
    moments.push_back({steps, 2, key_of(2), Admit{{Role::doctor, {"dr-new"}, 1}, {1}}});
  }
};

}  // namespace caduceus::sup
