#include "client/network/successions.h"

#include <algorithm>

namespace caduceus {

Successions::Successions(const CommitteeChain& committees) {
  for (EpochNumber epoch = 1; epoch <= committees.epoch(); ++epoch) {
    const Closing& closing = committees.at(epoch).began->closing;
    if (closing.change.unseats()) departed_.push_back({closing.change.hospital, closing.time, closing.change.successor});
  }
}

Result<void> Successions::read_decisions(SupReader& sup) {
  if (departed_.empty()) return {};
  std::vector<Bytes> keys;
  keys.reserve(departed_.size());
  for (const DepartedHospital& one : departed_) keys.push_back(sup::StateKey::succession(one.hospital));
  return sup.together(keys, [&]() -> Result<void> {
    for (DepartedHospital& one : departed_) {
      TRY(const auto known, sup.read<sup::Succession>(sup::StateKey::succession(one.hospital)));
      one.decision = known.value;
      if (one.decision) one.successor = one.decision->successor;
    }
    return {};
  });
}

const DepartedHospital* Successions::find(const Identity& hospital) const {
  const auto found = std::ranges::find(departed_, hospital, &DepartedHospital::hospital);
  return found == departed_.end() ? nullptr : &*found;
}

std::vector<Identity> Successions::successors_of(const Identity& hospital) const {
  std::vector<Identity> successors;
  for (const DepartedHospital* gone = find(hospital); gone != nullptr && gone->successor; gone = find(*gone->successor))
    successors.push_back(*gone->successor);
  return successors;
}

}  // namespace caduceus
