// Simulates somebody who has one thing to get done while the hospitals hold the master secrets. He begins at some
// moment, and at the latest when all is healed. Then he tries every few seconds, also after a crash, until it is done.
#pragma once

#include "test/sim/roles_person.h"

namespace caduceus::sim {

class ErrandNode : public PersonNode {
 public:
  using PersonNode::PersonNode;

 protected:
  // Says whether it makes sense to begin.
  [[nodiscard]] virtual bool may_begin() const = 0;
  // Makes one attempt, which ends with end().
  virtual void go_on() = 0;
  void read(const roles::Envelope& /*envelope*/) override {}

 private:
  void started() final;
  void wish() final;
  void sync() final;

  bool has_begun_ = false;
};

}  // namespace caduceus::sim
