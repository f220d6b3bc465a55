#include "core/sup/fetch.h"

#include <algorithm>

namespace caduceus::sup {

void Fetch::want(const QuorumCertificate& qc) {
  if (wanted_ && wanted_->view >= qc.view) return;
  if (!wanted_) {
    next_ = Tick(0);
    held_ = Height();
  }
  wanted_ = qc;
}

void Fetch::advance(Height held) {
  held_ = held;
  next_ = Tick(0);
}

std::optional<Fetch::Ask> Fetch::due(Tick now, Height committed) {
  if (!wanted_ || now < next_) return std::nullopt;
  std::vector<Place> others;
  for (Place place = 0; place < wanted_->signers.size(); ++place) {
    // Nobody has signed QC0, so everybody is asked for its block.
    if (place != self_ && (wanted_->signers.contains(place) || is_first_of_epoch(wanted_->view))) others.push_back(place);
  }
  if (others.empty()) return std::nullopt;
  // If nobody answers, the reason may be what this replica claims to hold: then it asks from its newest committed
  // block on. One signer that is off is no such reason. Beginning again each time that such a one is asked would mean
  // never to get further than the others bring this replica in one round.
  silent_ = next_ == Tick(0) ? 0 : silent_ + 1;
  if (silent_ >= others.size()) {
    silent_ = 0;
    held_ = committed;
  }
  next_ = now + retry_;
  const Place whom = others[turn_++ % others.size()];
  asked_.insert(whom);
  return Ask{whom, {wanted_->block, std::max(held_, committed)}};
}

}  // namespace caduceus::sup
