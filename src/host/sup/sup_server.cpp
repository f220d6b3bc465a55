#include "host/sup/sup_server.h"

#include <iostream>

#include "host/sup/remembering_committee.h"

namespace caduceus {
namespace {

constexpr std::uint64_t look_every = 250;  // ms at least
constexpr std::uint64_t word_every = 2000;
// A hospital has caught up if its newest block is at most so many ms old.
constexpr std::uint64_t current_age = 10'000;

}  // namespace

OwnSeat take_seat(const sup::Genesis& genesis, const Roster& roster, const Identity& self, std::span<const HeldKey> keys) {
  const auto place = roster.place_of(self);
  const HeldKey* held = seated_key(keys, roster, self);
  if (held == nullptr) {
    if (place) std::clog << "ALARM: this hospital lacks its consensus key and cannot vote: see caduceus hospital members\n";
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

SupMember SupMember::founder(const sup::Genesis& genesis, sup::Place place, BlsKey key) {
  SupMember member{genesis.hospitals.items.at(place).identity, genesis.committees(), {}, {}};
  for (const sup::Hospital& hospital : genesis.hospitals.items) {
    if (hospital.identity != member.self) member.peers.push_back(hospital.identity);
  }
  member.keys = [key = std::make_shared<const BlsKey>(std::move(key))] {
    std::vector<HeldKey> keys;
    keys.push_back({{key->secret.copy(), key->public_key}, {}, {}});
    return keys;
  };
  return member;
}

Result<std::unique_ptr<SupServer>> SupServer::open(boost::asio::io_context& loop, const sup::Genesis& genesis, SupMember member,
                                                   store::Store& store, const Options& options) {
  TRY(auto sup_store, SupStore::open(store, genesis.network(), options.kept_blocks));
  if (sup_store->epoch() > member.committees.epoch()) {
    return failure("the folder's epochs end before its store of SUP does: caduceus hospital members fetches them again");
  }
  return std::unique_ptr<SupServer>(new SupServer(loop, genesis, std::move(member), std::move(sup_store), store, options));
}

SupServer::SupServer(boost::asio::io_context& loop, const sup::Genesis& genesis, SupMember member, std::unique_ptr<SupStore> sup_store,
                     store::Store& store, const Options& options)
    : genesis_(genesis),
      member_(std::move(member)),
      first_rules_(genesis_.rules(member_.committees.at(0))),
      store_(std::move(sup_store)),
      dealing_(genesis_.seat_rules()),
      ledger_({genesis_.network(), *member_.committees.at(0).committee, first_rules_, mblock_hash(genesis_.first_mblock()),
               genesis_.anchoring, genesis_.timing.observe, sup::most_verified_in_time(genesis_.timing.base), dealing_.rules()},
              *store_) {
  pool_.emplace(loop, options.threads);
  service_.emplace(genesis_, ledger_, dealing_, *store_, *pool_, options.threads, [this] { look_at_members(); });
  const auto seat = [this](const Roster& roster) { return take_seat(genesis_, roster, member_.self, member_.keys()); };
  const auto check = [this](std::size_t thread, const Roster& roster, const sup::Rules& rules) {
    return service_->body_check(thread, roster, rules);
  };
  const auto precompute = [this](const sup::FetchResponse& response) { dealing_.precompute(response); };
  node_ = std::make_unique<SupNode>(NodeParts{loop, genesis_, member_.committees, member_.peers, seat, member_.keep, store, *store_,
                                              ledger_, *pool_, options.threads, check, member_.store_folder, precompute},
                                    *service_);
  service_->serve(*node_);
}

void SupServer::start(Transport& transport) {
  node_->start(transport);
  look_at_members();
}

void SupServer::speak(Bytes word, SupService::Then then) {
  const std::vector<HeldKey> keys = member_.keys();
  const CommitteeChain& committees = node_->committees();
  const HeldKey* seated = seated_key(keys, committees.newest(), member_.self);
  if (seated == nullptr) return then(Refusal::of(Reject::seat_signer));
  submit(sign_custody_word(committees.at(0).name, std::move(word), member_.self, seated->key), std::move(then));
}

void SupServer::seen(std::span<const MblockHeader> mblocks) {
  for (const MblockHeader& header : mblocks) ledger_.step({header, node_->now()});
  node_->pool_changed();
}

void SupServer::look_at_members() {
  const CommitteeChain& committees = node_->committees();
  const bool is_new_epoch = !members_ || members_->committees.epoch() != committees.epoch();
  if (!is_new_epoch && node_->now() < next_look_) return;
  next_look_ = node_->now() + look_every;
  Members now{committees, {}};
  const Roster& roster = committees.newest();
  for (sup::Motion& motion : sup::motions_in(TrieDraft(state().state()), roster.seats, NodeClock::wall())) {
    const bool is_approved = motion.approvers.size() >= roster.committee->quorum();
    if (motion.change.addresses && is_approved) now.newcomers.push_back(std::move(motion.change));
  }
  if (is_new_epoch || now.newcomers != members_->newcomers) {
    members_ = std::move(now);
    node_->meet(*members_);
    for (const auto& hear : hearers_) hear(*members_);
  }
  say_on_seat();
}

// A newcomer that could not vote at once would be one of the f that may fail.
void SupServer::say_on_seat() {
  const sup::Replica& replica = node_->replica();
  const SupHeader& newest = replica.committed().block.header;
  const bool has_caught_up = epoch_of(newest.view) == node_->committees().epoch() && !replica.is_behind() && !replica.abstention() &&
                             distance(newest.time, NodeClock::wall()) <= current_age && service_->has_med_caught_up();
  if (!has_caught_up || node_->now() < next_word_) return;
  next_word_ = node_->now() + word_every;
  auto word = word_on_seat(*members_, member_.self, member_.keys(), NodeClock::wall());
  if (!word) return;
  service_->submit(*std::move(word), [this](const sup::Reply& reply) {
    const auto* refusal = std::get_if<Refusal>(&reply);
    const std::string why = refusal == nullptr ? "" : refusal->explanation.value;
    if (std::exchange(refused_, why) != why && !why.empty())
      std::clog << "SUP: the change of this hospital's membership is pending: " << why << '\n';
  });
}

}  // namespace caduceus
