#include "test/sim/roles_custody.h"

#include "test/sim/roles_authority.h"
#include "test/sim/roles_cluster.h"
#include "test/sim/roles_newcomer.h"
#include "test/sim/roles_opener.h"
#include "test/sim/roles_share_disk.h"
#include "test/sim/roles_slot_owner.h"

namespace caduceus::sim {
namespace {

constexpr std::size_t most_stirred = 4;
// The hospitals before this one are honest and stay: newcomers, doctors and the patient's mail are theirs.
constexpr std::size_t unreliable_hospital = 3;

}  // namespace

CustodyRun::CustodyRun(RolesCluster& cluster) : cluster_(cluster), checker_(cluster) {
  const RolesSetup& setup = cluster.setup();
  if (setup.faults.cheats) liar_.emplace(cluster, cluster.hospital(unreliable_hospital));
  const auto number = [&] { return setup.hospitals + people_.size(); };
  people_.push_back(std::make_unique<AuthorityNode>(cluster, number()));
  for (std::size_t i = 0; i < setup.custody->newcomers; ++i) {
    // The third of each three wants the name of the first, at another hospital.
    const std::string name = "new-" + std::to_string(i % 3 == 2 ? i - 2 : i);
    const Identity who{i % 3 == 1 ? Role::patient : Role::doctor, {name}, 1};
    people_.push_back(std::make_unique<NewcomerNode>(cluster, number(), who, i % unreliable_hospital));
  }
  if (setup.custody->openers == 0) return;
  auto owner = std::make_unique<SlotOwnerNode>(cluster, number());
  owner_ = owner.get();
  people_.push_back(std::move(owner));
  for (std::size_t i = 0; i < setup.custody->openers; ++i) people_.push_back(std::make_unique<OpenerNode>(cluster, number(), i));
}

void CustodyRun::stir() {
  if (cluster_.is_healed() || checker_.in_force() == nullptr || change_ || stirred_ == most_stirred) return;
  constexpr std::array ways{&CustodyRun::rotate, &CustodyRun::lose_shares, &CustodyRun::seat_newcomer, &CustodyRun::expel};
  const std::size_t first = cluster_.kernel().rng().below(ways.size());
  for (std::size_t i = 0; i < ways.size(); ++i) {
    if (!(this->*ways.at((first + i) % ways.size()))()) continue;
    ++stirred_;
    return;
  }
}

SeatKey CustodyRun::new_key() { return SeatKey::of(ConsensusKey::of(BlsKey::random(cluster_.kernel().rng()))); }

bool CustodyRun::begin_change(SeatChange change) {
  count(name(change.action));
  change_ = std::move(change);
  epoch_ = cluster_.ledger().seated().epoch;
  return true;
}

bool CustodyRun::rotate() {
  const std::vector<Seat> seats = cluster_.ledger().seated().seats;
  const Seat& seat = seats[cluster_.kernel().rng().below(seats.size())];
  return seat.since == Time() && begin_change({SeatAction::rotate, seat.hospital, new_key()});
}

bool CustodyRun::seat_newcomer() {
  const Identity& last = cluster_.hospital(cluster_.setup().hospitals - 1).identity();
  if (cluster_.world().genesis().place_of(last) || cluster_.ledger().seated().seat_of(last) != nullptr) return false;
  return begin_change({SeatAction::join, last, new_key(), SeatAddresses{{"a:1"}, {"a:2"}, {"a:3"}}});
}

bool CustodyRun::do_all_honest_hold() const {
  const auto holds = [&](const Seat& seat) { return lies(seat.hospital) || checker_.holds(cluster_.hospital_of(seat.hospital)); };
  return std::ranges::all_of(cluster_.ledger().seated().seats, holds);
}

// An honest holder that goes is a fault, and must not come on top of a lost file.
bool CustodyRun::expel() {
  if (has_expelled_ || (!liar_ && !do_all_honest_hold())) return false;
  has_expelled_ = true;
  return begin_change({SeatAction::expel, cluster_.hospital(unreliable_hospital).identity()});
}

// Of the 2k − 1 that confirm a sharing only k − 1 may fail. Beside a liar no file is lost during a round.
bool CustodyRun::lose_shares() {
  if (!do_all_honest_hold() || (liar_ && cluster_.ledger().custody_view().value().round.phase != sup::RoundPhase::over)) return false;
  const std::vector<Seat> seats = cluster_.ledger().seated().seats;
  cluster_.hospital_of(seats[cluster_.kernel().rng().below(seats.size())].hospital).lose_shares();
  count("lost_files");
  return true;
}

void CustodyRun::press_for_change() {
  RolesLedger& ledger = cluster_.ledger();
  const sup::Seated seated = ledger.seated();
  if (seated.epoch != epoch_) change_.reset();
  if (!change_) return;
  const auto say = [&](const Identity& who, const EncodedG2& key) {
    ledger.submit(SupTransaction(SeatTransaction{{*change_, who, key, false, ledger.now()}, {}}));
  };
  for (const Seat& seat : seated.seats) {
    const bool is_own = seat.hospital == change_->hospital;
    if (is_own == (change_->action == SeatAction::rotate)) say(seat.hospital, seat.key);
  }
  if (change_->action == SeatAction::join) say(change_->hospital, change_->key->key);
}

bool CustodyRun::lets_out(const HospitalNode& hospital, Bytes& word) {
  sup::CustodyWord said = decode<sup::CustodyWord>(word).value();
  checker_.speaks(hospital, said);
  if (!lies(hospital.identity())) return true;
  const bool is_said = liar_->say(said);
  word = encode(said);
  return is_said;
}

bool CustodyRun::lets_out(const HospitalNode& hospital, const Identity& caller, const roles::RecordRequest& request,
                          roles::RecordResponse& response) {
  checker_.answers(hospital, caller, request, response);
  return !lies(hospital.identity()) || liar_->answer(request, response);
}

}  // namespace caduceus::sim
