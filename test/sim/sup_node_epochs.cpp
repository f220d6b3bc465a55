// Takes a simulated replica from epoch to epoch, as the product's host does.
#include "test/sim/sup_node.h"

namespace caduceus::sim {
namespace {

constexpr std::uint64_t planted_delay = 1000;  // ms, by which a planted bug puts one step of entering an epoch off

}  // namespace

sup::Membership SupNode::take_seat(CommitteeChain committees) {
  committees_ = std::move(committees);
  sitting_ = &cluster_.sitting(committees_);
  const Roster& roster = sitting_->committees.newest();
  if (has_seat()) key_ = cluster_.members_.key(roster, place());
  // A liar without a seat signs by the key that it had.
  if (!key_) key_ = cluster_.members_.key(committees_.at(0), hospital_ % cluster_.setup_.replicas);
  votes_ = sup::UnverifiedVotes(*roster.committee);
  gossip_.moved_on();
  return {roster.name, *roster.committee, *key_, place(), sitting_->rules, cluster_.timing_, Time(1'000'000), cluster_.net_};
}

void SupNode::enter(const CommitteeChain& longer) {
  // Who has stolen a key, or is about to lose it, may stay behind and go on with it.
  const bool loses_key = longer.newest().began->closing.change.hospital == SupMembers::identity_of(hospital_);
  if (!is_honest() && loses_key && cluster_.kernel_.happens(2)) stays_behind_ = true;
  if (stays_behind_) return;
  if (is_honest()) cluster_.checker_.ends(number_, longer);
  const auto later = [&](std::function<void()> what) {
    cluster_.kernel_.after(planted_delay, [this, life = life_, what = std::move(what)] {
      if (is_running() && life == life_) what();
    });
  };
  const auto keep = [this, longer] {
    if (longer.epoch() > disk_.committees.epoch()) disk_.committees = longer;
  };
  has(Plant::begin_before_the_end_is_durable) ? later(keep) : keep();
  if (has(Plant::vote_in_the_old_epoch)) return later([this, longer] { begin(longer); });
  if (cluster_.setup_.faults.torn && !cluster_.is_healed_ && cluster_.kernel_.happens(20)) return crash();
  begin(longer);
}

void SupNode::begin(const CommitteeChain& longer) {
  if (longer.epoch() <= committees_.epoch()) return;
  const auto key_before = key_;  // the old replica refers to it
  replica_ = std::make_unique<sup::Replica>(take_seat(longer), std::move(*replica_));
  outdated_ = disk_.unsynced.size();
  cluster_.broadcast(*this, sup::newest_end(committees_));
  flush();
}

void SupNode::heard_in(std::size_t hospital, EpochNumber epoch) {
  const auto word = gossip_.heard(committees_, hospital, epoch, cluster_.kernel_.now());
  if (word) cluster_.tell(*this, hospital, *word);
}

bool SupNode::hears_of_epochs(std::size_t from, const sup::Message& message) {
  if (const auto* asked = std::get_if<AskEpochs>(&message)) {
    cluster_.tell(*this, from, committees_.answer(*asked));
    return true;
  }
  if (const auto* ends = std::get_if<EpochEnds>(&message)) {
    if (stays_behind_ || ends->newest <= committees_.epoch()) return true;
    CommitteeChain longer = committees_;
    if (const auto added = longer.add(*ends); !added) {
      if (cluster_.node_of(from).is_honest()) cluster_.checker_.refuses(added.error());
      return true;
    }
    if (longer.epoch() > committees_.epoch()) enter(longer);
    if (is_running() && ends->newest > committees_.epoch()) heard_in(from, ends->newest);
    return true;
  }
  const auto shown = sup::epoch_shown(message);
  if (!shown || *shown == committees_.epoch() || (*shown < committees_.epoch() && !sup::is_of_one_epoch(message))) return false;
  heard_in(from, *shown);
  return true;
}

}  // namespace caduceus::sim
