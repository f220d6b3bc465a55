// Simulates the authority while it hands its secrets over, as app/consortium/pkg_hand_over.cpp does it. After a round
// that has failed it begins the next one.
#pragma once

#include "core/sup/custody_words.h"
#include "test/sim/roles_errand.h"

namespace caduceus::sim {

class AuthorityNode final : public ErrandNode {
 public:
  using ErrandNode::ErrandNode;

  [[nodiscard]] const Identity& identity() const override { return identity_; }

 private:
  [[nodiscard]] bool may_begin() const override { return true; }
  void go_on() override;
  [[nodiscard]] std::string what_waits() const override;
  // Returns what the authority has to say to SUP's state.
  [[nodiscard]] std::optional<sup::CustodyWord> word();

  Identity identity_{Role::miner, {"authority"}, 1};
};

}  // namespace caduceus::sim
