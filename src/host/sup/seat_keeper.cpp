#include "host/sup/seat_keeper.h"

#include <iostream>

#include "host/sup/remembering_committee.h"

namespace caduceus {

OwnSeat take_seat(const sup::Genesis& genesis, const Roster& roster, const Identity& self, std::span<const HeldKey> keys) {
  const auto place = roster.place_of(self);
  const HeldKey* held = seated_key(keys, roster, self);
  if (held == nullptr) {
    if (place) std::clog << "ALARM: this hospital lacks the key of its seat, and does not vote: see caduceus hospital members\n";
    return {roster.committee, nullptr, roster.committee->size()};
  }
  auto own = genesis.committee_key(roster, {held->key.secret.copy(), held->key.public_key});
  const auto both = std::make_shared<const RememberingCommittee>(roster.committee, *place, std::move(own));
  return {both, both, *place};
}

std::optional<SeatTransaction> word_on_seat(const Members& members, const Identity& self, std::span<const HeldKey> keys, Time now) {
  const CommitteeChain& committees = members.committees;
  const NetworkId& net = committees.at(0).name;
  for (const SeatChange& join : members.newcomers) {
    const auto held = join.hospital == self ? std::ranges::find(keys, join.key->key, &HeldKey::public_key) : keys.end();
    if (held != keys.end()) return sign_seat_change(net, join, self, held->key, now);
  }
  const HeldKey *seated = seated_key(keys, committees.newest(), self), *coming = coming_key(keys, committees, self);
  if (seated == nullptr || coming == nullptr || !coming->rotates || *coming->rotates > now) return std::nullopt;
  return sign_seat_change(net, {SeatAction::rotate, self, SeatKey::of(ConsensusKey::of(coming->key))}, self, seated->key, now);
}

}  // namespace caduceus
