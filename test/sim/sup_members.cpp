#include "test/sim/sup_members.h"

#include "core/chain/bls_committee.h"
#include "core/chain/list_committee.h"
#include "test/sim/stand_in_committee.h"

namespace caduceus::sim {

SupMembers::SupMembers(const SupSetup& setup, Rng& rng) : setup_(setup), seats_(1) {
  for (std::size_t hospital = 0; hospital < setup.replicas; ++hospital) {
    const SeatKey key = make_key(rng);
    seats_[0].push_back({identity_of(hospital), key.key, setup.lists ? std::optional(key.for_lists.key) : std::nullopt, {}});
  }
}

Identity SupMembers::identity_of(std::size_t hospital) { return {Role::hospital, {std::to_string(hospital)}}; }

std::size_t SupMembers::number_of(const Seat& seat) { return std::stoul(seat.hospital.name.value); }

CommitteeChain SupMembers::genesis(const NetworkId& net) const {
  const CommitteeChain::MakeCommittee make = setup_.real_signatures ? committee_of : stand_in_committee_of;
  return {{net, seats_[0], make(seats_[0], 0).value()}, setup_.depth, make};
}

std::shared_ptr<const CommitteeKey> SupMembers::key(const Roster& roster, std::size_t place) const {
  const EncodedG2& key = roster.seats[place].key;
  if (!setup_.real_signatures) return std::make_shared<StandInKey>(stand_in_number(key));
  return signs_by_lists(roster.seats) ? secrets_.at(key).by_list : secrets_.at(key).by_bls;
}

// Proofs of possession are for the product's ledger, so these keys have none.
SeatKey SupMembers::make_key(Rng& rng) {
  SeatKey key;
  if (!setup_.real_signatures) {
    key.key = stand_in_public_key(stand_ins_++);
    return key;
  }
  BlsKey secret = BlsKey::random(rng);
  key.key = EncodedG2::of(secret.public_key);
  const auto by_list = std::make_shared<ListCommitteeKey>(secret);
  key.for_lists.key = by_list->public_key();
  secrets_.emplace(key.key, Signers{by_list, std::make_shared<BlsCommitteeKey>(std::move(secret))});
  return key;
}

SeatChange SupMembers::draft(SeatAction action, std::size_t hospital, Rng& rng) {
  SeatChange change{action, identity_of(hospital)};
  if (!change.unseats()) change.key = make_key(rng);
  if (action == SeatAction::join) change.addresses = SeatAddresses{{"sim:1"}, {"sim:2"}, {"sim:3"}};
  return change;
}

std::vector<Seat> SupMembers::seats_after(const SeatChange& change) const {
  std::vector<Seat> seats = seats_.back();
  change_seats(seats, change, {});
  return seats;
}

void SupMembers::ask_for(SeatChange change) {
  seats_.push_back(seats_after(change));
  changes_.push_back(std::move(change));
}

}  // namespace caduceus::sim
