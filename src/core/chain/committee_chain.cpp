#include "core/chain/committee_chain.h"

#include <algorithm>
#include <array>

#include "core/chain/committee.h"

namespace caduceus {

SeatKey SeatKey::of(const ConsensusKey& key) {
  CHECK(key.for_lists.has_value());
  return {EncodedG2::of(key.key), EncodedG1::of(key.possession), *key.for_lists};
}

Checked<void> SeatKey::verify() const {
  TRY(const G2 bls, key.value());
  TRY(const G1 proof, possession.value());
  return ConsensusKey{bls, proof, for_lists}.verify();
}

std::string_view name(SeatAction action) {
  constexpr std::array<std::string_view, 4> names{"join", "rotate", "leave", "expel"};
  return names.at(static_cast<std::size_t>(action));
}

Checked<void> SeatChange::check() const {
  const bool has_its_parts = key.has_value() != unseats() && addresses.has_value() == (action == SeatAction::join);
  const bool has_fit_successor = !successor || (action == SeatAction::leave && *successor != hospital);
  if (hospital.role != Role::hospital || !has_its_parts || !has_fit_successor) return reject(Reject::seat_change);
  return {};
}

void change_seats(std::vector<Seat>& seats, const SeatChange& change, Time time) {
  auto seat = std::ranges::find(seats, change.hospital, &Seat::hospital);
  if (change.key) {
    if (seat == seats.end()) seat = seats.emplace(seat);
    *seat = {change.hospital, change.key->key, change.key->for_lists.key, time};
  } else if (seat != seats.end()) {
    seats.erase(seat);
  }
}

SupRoots closing_roots() {
  SupRoots roots;
  roots.state.fill(0xff);
  return roots;
}

std::optional<std::uint16_t> Roster::place_of(const Identity& hospital) const {
  const auto found = std::ranges::find(seats, hospital, &Seat::hospital);
  if (found == seats.end()) return std::nullopt;
  return static_cast<std::uint16_t>(found - seats.begin());
}

std::vector<std::string> Roster::names_of(const SignerSet& signers) const {
  std::vector<std::string> names;
  for (std::size_t place = 0; place < std::min<std::size_t>(signers.size(), seats.size()); ++place) {
    if (signers.contains(place)) names.push_back(seats[place].hospital.name.value);
  }
  return names;
}

bool signs_by_lists(std::span<const Seat> seats) {
  return seats.size() <= SignaturePart::most_listed &&
         std::ranges::all_of(seats, [](const Seat& one) { return one.for_lists.has_value(); });
}

Checked<std::shared_ptr<const Committee>> committee_of(std::span<const Seat> seats, EpochNumber epoch) {
  if (signs_by_lists(seats)) {
    std::vector<Bytes32> keys;
    for (const Seat& seat : seats) keys.push_back(*seat.for_lists);
    return std::make_shared<const ListCommittee>(std::move(keys), epoch);
  }
  std::vector<G2> keys;
  for (const Seat& seat : seats) {
    TRY(const G2 key, seat.key.value());
    keys.push_back(key);
  }
  return std::make_shared<const BlsCommittee>(keys, epoch);
}

CommitteeChain::CommitteeChain(Roster genesis, unsigned commit_depth, MakeCommittee make)
    : rosters_(std::make_shared<std::vector<std::shared_ptr<const Roster>>>(1, std::make_shared<const Roster>(std::move(genesis)))),
      commit_depth_(commit_depth),
      make_(make) {}

const Roster& CommitteeChain::at(EpochNumber epoch) const {
  CHECK(epoch < rosters_->size());
  return *(*rosters_)[epoch];
}

const SeatChange* CommitteeChain::departure_of(const Identity& hospital) const {
  for (const auto& roster : *rosters_) {
    const SeatChange* change = roster->began ? &roster->began->closing.change : nullptr;
    if (change != nullptr && change->unseats() && change->hospital == hospital) return change;
  }
  return nullptr;
}

const SeatAddresses* CommitteeChain::addresses_of(const Identity& hospital) const {
  for (EpochNumber began = epoch(); began > 0; --began) {
    const SeatChange& change = at(began).began->closing.change;
    if (change.addresses && change.hospital == hospital) return &*change.addresses;
  }
  return nullptr;
}

Checked<void> CommitteeChain::add(const EpochEnd& end) {
  TRY_VOID(caduceus::verify(newest().name, *newest().committee, commit_depth_, end.proof));
  return add_verified(end);
}

Checked<void> CommitteeChain::add_verified(const EpochEnd& end) {
  const SupHeader& block = end.proof.block;
  if (end.epoch() != epoch() || !is_closing(block) || block.body != body_hash(encode(end.closing))) return reject(Reject::epoch_end);
  Roster next{end.closing.last, newest().seats, {}, end};
  change_seats(next.seats, end.closing.change, end.closing.time);
  if (next.seats.empty() || next.seats.size() > SignerSet::most_signers || epoch() == last_epoch) return reject(Reject::epoch_end);
  TRY(next.committee, make_(next.seats, epoch() + 1));
  auto rosters = std::make_shared<std::vector<std::shared_ptr<const Roster>>>(*rosters_);
  rosters->push_back(std::make_shared<const Roster>(std::move(next)));
  rosters_ = std::move(rosters);
  return {};
}

Checked<void> CommitteeChain::add(const EpochEnds& ends) {
  for (const EpochEnd& end : ends.ends.items) {
    if (end.epoch() == epoch()) TRY_VOID(add(end));
  }
  return {};
}

EpochEnds CommitteeChain::answer(const AskEpochs& asked) const {
  EpochEnds answer{epoch(), {}};
  for (EpochNumber ended = asked.from; ended < epoch() && answer.ends.items.size() < EpochEnds::most; ++ended) {
    answer.ends.items.push_back(*at(ended + 1).began);
  }
  return answer;
}

Checked<const Roster*> CommitteeChain::roster_of(const SupHeader& block) const {
  const EpochNumber its = epoch_of(block.view);
  if (its > epoch()) return reject(Reject::epoch_unknown);
  if (its < epoch() && block.height > at(its + 1).began->closing.height) return reject(Reject::epoch_ended);
  return &at(its);
}

Checked<void> CommitteeChain::verify(const CommitProof& proof) const {
  if (is_closing(proof.block)) return reject(Reject::block_closing);
  TRY(const Roster* const roster, roster_of(proof.block));
  return caduceus::verify(roster->name, *roster->committee, commit_depth_, proof);
}

}  // namespace caduceus
