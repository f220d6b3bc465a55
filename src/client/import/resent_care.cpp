#include "client/import/resent_care.h"

#include <algorithm>

namespace caduceus::importing {

ResentCare::ResentCare(std::span<const Identity> awaited) {
  for (const Identity& patient : awaited) awaited_.emplace(to_string(patient), Awaited{patient});
}

void ResentCare::add(const std::string& member, const std::string& owner) {
  if (const auto found = awaited_.find(member); found != awaited_.end()) found->second.owners.insert(owner);
}

ResentCare::Verdict ResentCare::verdict() const {
  Verdict found;
  const auto is_refused = [&](const std::string& owner) { return refused_.contains(owner); };
  for (const auto& [member, one] : awaited_) {
    if (one.owners.empty()) continue;
    if (is_refused("") || std::ranges::any_of(one.owners, is_refused)) {
      ++found.unsettled;
    } else {
      found.settled.push_back(one.patient);
    }
  }
  return found;
}

}  // namespace caduceus::importing
