#include "test/sim/roles_errand.h"

#include "test/sim/roles_cluster.h"

namespace caduceus::sim {

void ErrandNode::started() {
  every(3'000, [this] { tend(); });
}

void ErrandNode::wish() {
  has_begun_ = has_begun_ || may_begin();
  sync();
}

void ErrandNode::sync() {
  has_begun_ = has_begun_ || (cluster_.is_healed() && may_begin());
  has_begun_ && !what_waits().empty() ? go_on() : end();
}

}  // namespace caduceus::sim
