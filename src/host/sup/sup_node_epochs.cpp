// Takes a node from epoch to epoch (docs/protocol.md §14): it makes each end durable before the next replica says
// anything, and keeps its peers in step.
#include <iostream>

#include "host/runtime/system.h"
#include "host/sup/sup_node.h"

namespace caduceus {
namespace {

// NoKey is that of a learner, which signs nothing.
class NoKey final : public CommitteeKey {
 public:
  [[nodiscard]] SignaturePart sign(ByteView /*statement*/) const override { halt("a hospital outside the committee was about to sign"); }
};

Checked<CommitteeChain> extended(CommitteeChain chain, const EpochEnds& ends) {
  TRY_VOID(chain.add(ends));
  return chain;
}

}  // namespace

SupNode::Sitting::Sitting(const NodeParts& parts, CommitteeChain all)
    : committees(std::move(all)),
      seat(parts.take_seat(committees.newest())),
      rules(parts.genesis.rules(committees.newest())),
      on_fetched(parts.on_fetched),
      votes{sup::UnverifiedVotes(*seat.committee), {}},
      orders{sup::UnverifiedVotes(*seat.committee), {}} {
  if (!seat.key) seat.key = std::make_shared<NoKey>();
  const Roster& roster = committees.newest();
  for (std::size_t thread = 0; thread < parts.threads; ++thread) {
    verifiers.emplace_back(roster.name, *seat.committee, rules, parts.body_check(thread, roster, rules), &committees);
  }
}

sup::Membership SupNode::membership() const {
  const Sitting& now = *sitting_;
  return {now.committees.newest().name, *now.seat.committee,      *now.seat.key, now.seat.place, now.rules, parts_.genesis.timing,
          parts_.genesis.time,          now.committees.at(0).name};
}

void SupNode::enter(CommitteeChain longer) {
  disk_.run_before_next([keep = parts_.keep, longer] { keep(longer); });
  const std::shared_ptr<Sitting> before = std::exchange(sitting_, std::make_shared<Sitting>(parts_, std::move(longer)));
  replica_ = std::make_unique<sup::Replica>(membership(), std::move(*replica_));
  places_ = ReplicaPeers(committees().newest(), parts_.peers);
  gossip_.moved_on();
  const SeatChange& change = committees().newest().began->closing.change;
  std::clog << "SUP: epoch " << committees().epoch() << " begins, with " << committees().newest().seats.size()
            << " hospitals: " << name(change.action) << ' ' << change.hospital.name.value << '\n';
  // Peers hear of the end before anything of the new epoch.
  for (PeerId peer(1); is_replica(peer); ++peer) {
    if (connected_[peer.value()]) say(sup::newest_end(committees()), peer);
  }
  service_.on_epoch();
  flush();
}

void SupNode::meet(const Members& members) {
  caduceus::meet(*transport_, parts_.peers, members, &SeatAddresses::sup);
  places_ = ReplicaPeers(committees().newest(), parts_.peers);
  connected_.resize(parts_.peers.size() + 1);
  timeouts_.resize(connected_.size());
}

void SupNode::heard_in(PeerId peer, EpochNumber epoch) {
  if (const auto word = gossip_.heard(committees(), peer.value(), epoch, now())) say(*word, peer);
}

// A single new end is verified on the loop, since the peer's next frame may be the first proposal of the new epoch. A node
// that lacks more has to catch up anyway, and leaves them to a worker.
void SupNode::receive_epochs(PeerId from, ByteView frame) {
  const auto message = decode<sup::Message>(frame.subspan(1));
  if (!message) return ban(from, std::string(explain(message.error())));
  if (const auto* asked = std::get_if<AskEpochs>(&*message)) return say(committees().answer(*asked), from);
  const auto& ends = std::get<EpochEnds>(*message);
  const EpochNumber own = committees().epoch();
  if (ends.newest <= own) return;
  const auto& all = ends.ends.items;
  const auto first = std::ranges::find(all, own, &EpochEnd::epoch);
  const bool has_several = std::ranges::find(first, all.end(), own + 1, &EpochEnd::epoch) != all.end();
  if (!has_several) return take_epochs(from, ends.newest, extended(committees(), ends));
  if (std::exchange(is_verifying_epochs_, true)) return;
  parts_.pool.run([this, from, ends, known = committees(), lives = lives_](std::size_t /*thread*/) -> WorkerPool::Then {
    return [this, from, newest = ends.newest, longer = extended(known, ends), lives] {
      if (!*lives) return;
      is_verifying_epochs_ = false;
      take_epochs(from, newest, longer);
    };
  });
}

void SupNode::take_epochs(PeerId from, EpochNumber newest, Checked<CommitteeChain> longer) {
  if (!longer) return ban(from, std::string(explain(longer.error())));
  flush();
  if (longer->epoch() > committees().epoch()) enter(*std::move(longer));
  if (newest > committees().epoch()) heard_in(from, newest);
}

}  // namespace caduceus
