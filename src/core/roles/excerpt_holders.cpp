#include "core/roles/excerpt_holders.h"

#include <algorithm>

#include "core/roles/outbox.h"

namespace caduceus::roles {

bool ExcerptParties::is_signer(const Identity& hospital) const { return std::ranges::count(signers, hospital) > 0; }
bool ExcerptParties::is_holder(const Identity& hospital) const { return std::ranges::count(holders, hospital) > 0; }

ExcerptParties excerpt_parties(const Identity& hospital, std::vector<Identity> members, std::span<const FormerMember> former) {
  ExcerptParties parties{{hospital}};
  for (;;) {
    const auto gone = std::ranges::find(former, parties.signers.back(), &FormerMember::hospital);
    if (gone == former.end()) break;
    if (gone->was_broken_into) return {};
    if (!gone->successor || parties.is_signer(*gone->successor)) break;
    parties.signers.push_back(*gone->successor);
  }
  const Identity& keeper = parties.signers.back();
  const bool has_successor = keeper != hospital && std::ranges::count(members, keeper) > 0;
  members.push_back(hospital);
  parties.holders = fallback_hosts(hospital, std::move(members));
  if (has_successor) {
    std::erase(parties.holders, keeper);
    parties.holders.resize(std::min<std::size_t>(parties.holders.size(), 1));
    parties.holders.insert(parties.holders.begin(), keeper);
  }
  return parties;
}

}  // namespace caduceus::roles
