#include "host/sup/sup_node.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <iostream>

#include "host/runtime/system.h"
#include "host/sup/resumption_file.h"
#include "host/sup/verification_queue.h"

namespace caduceus {
namespace {

// Limits what a peer may send before it is verified. A peer that sends faster has to wait.
constexpr std::size_t most_unverified = 8U << 20U;

constexpr std::chrono::seconds ban_time{60};

// A proposal or a TIMEOUT shows how its sender entered its view, and so leads there. Who sends one that does not has his
// next turn after this time: valid messages of views that nobody is in would else keep a worker busy.
constexpr std::chrono::milliseconds rest_time{50};

void after_a_rest(boost::asio::io_context& loop, std::function<void()> then) {
  const auto timer = std::make_shared<boost::asio::steady_timer>(loop, rest_time);
  timer->async_wait([timer, then = std::move(then)](const boost::system::error_code& /*error*/) { then(); });
}

}  // namespace

SupNode::SupNode(NodeParts parts, Service& service)
    : parts_(std::move(parts)),
      service_(service),
      sitting_(std::make_shared<Sitting>(parts_, parts_.committees)),
      places_(committees().newest(), parts_.peers),
      gossip_(parts_.genesis.timing.base),
      disk_(parts_.loop, parts_.store),
      wall_(parts_.store_folder),
      clock_(
          parts_.loop,
          [this] {
            tick();
            flush();
          },
          [this] { flush(); }),
      connected_(parts_.peers.size() + 1),
      timeouts_(connected_.size()),
      unverified_(most_unverified),
      questions_(parts_.loop) {
  const Roster& first = committees().at(0);
  auto recovered = parts_.sup_store.recover(sup::initial_safety(genesis_certificate(first.name, first.committee->size())));
  recovered.resumption = must_read(stored_resumption(parts_.store_folder));
  replica_ = std::make_unique<sup::Replica>(membership(), parts_.ledger, parts_.sup_store, recovered, clock_.now(), wall_.read(Time()));
}

SupNode::~SupNode() { *lives_ = false; }

void SupNode::start(Transport& transport) {
  transport_ = &transport;
  flush();
}

std::string SupNode::name_of(PeerId peer) const {
  return is_replica(peer) ? "hospital " + parts_.peers[peer.value() - 1].name.value : "client " + std::to_string(peer.value());
}

std::vector<PeerId> SupNode::followers() const {
  std::vector<PeerId> peers;
  for (PeerId peer(1); is_replica(peer); ++peer) {
    if (places_.has_seat(peer) || connected_[peer.value()]) peers.push_back(peer);
  }
  return peers;
}

std::vector<sup::Place> SupNode::connected() const {
  std::vector<sup::Place> places;
  for (PeerId peer(1); is_replica(peer); ++peer) {
    if (places_.has_seat(peer) && connected_[peer.value()]) places.push_back(places_.place_of(peer));
  }
  std::ranges::sort(places);
  return places;
}

void SupNode::ban(PeerId peer, const std::string& why) {
  on_trouble(name_of(peer) + ": " + why);
  if (is_replica(peer)) {
    unverified_.done(peer, queue_.drop(peer), *transport_);
    timeouts_[peer.value()].clear();
  }
  transport_->ban(peer, ban_time);
}

void SupNode::ban_soon(PeerId peer, const std::string& why) {
  boost::asio::post(parts_.loop, [this, peer, why, lives = lives_] {
    if (*lives) ban(peer, why);
  });
}

void SupNode::on_up(PeerId peer, const Caller& /*who*/) {
  unverified_.connected(peer, peer, *transport_);
  questions_.connected(peer);
  if (!is_replica(peer)) return;
  connected_[peer.value()] = true;
  std::clog << name_of(peer) << " is connected\n";
  if (committees().epoch() > 0) say(sup::newest_end(committees()), peer);
}

void SupNode::on_down(PeerId peer) {
  if (is_replica(peer)) {
    connected_[peer.value()] = false;
    std::clog << name_of(peer) << " is not connected any more\n";
  }
  questions_.disconnected(peer);
  unverified_.disconnected(peer, peer);
  service_.on_down(peer);
}

void SupNode::on_trouble(const std::string& what) { std::clog << what << '\n'; }

void SupNode::on_frame(PeerId from, Bytes frame) {
  const auto channel = static_cast<Channel>(frame.front());
  const bool is_of_replicas = channel == Channel::consensus || channel == Channel::relay || channel == Channel::early_relay;
  const bool is_known = channel == Channel::request || (is_replica(from) && is_of_replicas);
  if (!is_known) {
    ban(from, "a frame of a channel that is not theirs");
  } else if (channel == Channel::consensus) {
    receive(from, std::move(frame));
  } else {
    frame.erase(frame.begin());
    const std::size_t size = frame.size() + question_charge;
    unverified_.add(from, size, *transport_);
    questions_.add(from, [this, from, channel, size, frame = std::move(frame)](bool is_there) mutable {
      if (is_there) service_.on_frame(from, channel, std::move(frame));
      unverified_.done(from, size, *transport_);
    });
  }
}

void SupNode::receive(PeerId from, Bytes frame) {
  const Glimpse seen = glimpse(frame);
  if (seen.kind == kind_of<AskEpochs> || seen.kind == kind_of<EpochEnds>) return receive_epochs(from, frame);
  if (const auto epoch = seen.epoch(); epoch && *epoch != committees().epoch()) return heard_in(from, *epoch);
  const auto is_own = [&](const auto& said) { return said && places_.has_seat(from) && said->voter == places_.place_of(from); };
  if (is_own(seen.order)) return count(sitting_->orders, *seen.order);
  if (is_own(seen.vote) && epoch_of(seen.vote->view) == committees().epoch()) {
    count(sitting_->votes, *seen.vote);
    if (seen.kind == kind_of<sup::Vote>) return;
  }
  unverified_.add(from, frame.size(), *transport_);
  unverified_.done(from, queue_.add(from, {seen.kind, seen.view, std::move(frame)}), *transport_);
  verify();
}

// A replica learns nothing from a repeated TIMEOUT, which comes until its sender has left the view. Of the first one
// the replica keeps all it can use: the TIMEOUT itself, also if it is of a later view, and the newest certificate, also
// if its block is still missing.
bool SupNode::is_known(PeerId from, const VerificationQueue::Message& message) const {
  if (message.view) {
    if (message.frame == timeouts_[from.value()]) return true;
    // A replica that resumes follows the survivors' time-outs, also of views that it has left.
    if (replica_->abstention() && message.kind == kind_of<sup::Timeout>) return false;
    return is_outdated(*message.view, replica_->view(), replica_->safety().high_qc.view);
  }
  const bool is_answer = message.kind == kind_of<sup::FetchResponse> || message.kind == kind_of<sup::SnapshotOffer> ||
                         message.kind == kind_of<sup::SnapshotPart>;
  return is_answer && !replica_->is_behind();
}

// An honest hospital may have had a seat when it was asked, or may have been in this node's last epoch when it spoke.
SupNode::Verified SupNode::verify(const Sitting& sitting, std::size_t thread, sup::Place sender, ByteView frame) {
  auto message = decode<sup::Message>(frame.subspan(1));
  if (!message) return {{}, Result(tl::unexpected(message.error()))};
  const auto shown = sup::epoch_shown(*message);
  const EpochNumber own = sitting.committees.epoch();
  if (shown > own || (sup::is_of_one_epoch(*message) && shown < own)) return {shown, {}};
  Result verified = sitting.verifiers[thread].verify(sender, *std::move(message));
  if (sender >= sitting.seat.committee->size() && !verified) return {};
  // An answer to what this node asked for in its last epoch may have blocks above the last one of that.
  if (!verified && verified.error() == Reject::epoch_ended) return {shown, {}};
  if (const auto* fetched = verified ? std::get_if<sup::FetchResponse>(&verified->value()) : nullptr) sitting.on_fetched(*fetched);
  return {{}, std::move(verified)};
}

void SupNode::verify() {
  while (verifying_ < parts_.threads) {
    auto next = queue_.take();
    if (!next) return;
    const PeerId from = next->from;
    const std::size_t size = next->message.frame.size();
    if (is_known(from, next->message)) {
      unverified_.done(from, size, *transport_);
      queue_.done(from);
      continue;
    }
    if (next->message.kind == kind_of<sup::Timeout>) timeouts_[from.value()] = next->message.frame;
    ++verifying_;
    ++verifications_;
    const sup::Place sender = places_.place_of(from);
    const View said = next->message.view.value_or(View(0));
    parts_.pool.run([this, from, sender, said, size, frame = std::move(next->message.frame), sitting = sitting_,
                     lives = lives_](std::size_t thread) -> WorkerPool::Then {
      auto verified = std::make_shared<const Verified>(verify(*sitting, thread, sender, frame));
      return [this, from, sender, said, size, verified = std::move(verified), sitting, lives] {
        if (!*lives) return;
        --verifying_;
        unverified_.done(from, size, *transport_);
        if (verified->epoch) heard_in(from, *verified->epoch);
        if (verified->message && sitting == sitting_) step(sender, *verified->message);
        end_turn(from, said);
        verify();
      };
    });
  }
}

void SupNode::end_turn(PeerId from, View said) {
  if (said <= replica_->view()) return queue_.done(from);
  after_a_rest(parts_.loop, [this, from, lives = lives_] {
    if (!*lives) return;
    queue_.done(from);
    verify();
  });
}

void SupNode::count(Ballot& ballot, const sup::Vote& vote) {
  if (vote.view > ballot.certified) ballot.waiting.add(vote);
  certify();
}

void SupNode::certify() {
  certify(
      sitting_->votes, replica_->votes(),
      [self = place()](const sup::Verifier& verifier, const auto& votes) { return verifier.certify(self, votes); },
      [](const sup::Vote& vote) { return vote; });
  certify(
      sitting_->orders, replica_->orders(),
      [self = place()](const sup::Verifier& verifier, const auto& orders) { return verifier.certify_orders(self, orders); },
      [](const sup::Vote& vote) { return sup::Order{vote}; });
}

template <class Make, class Said>
void SupNode::certify(Ballot& ballot, const sup::Votes& verified, Make make, Said said) {
  for (auto votes = ballot.waiting.take(verified); !votes.empty(); votes = ballot.waiting.take(verified)) {
    parts_.pool.run_first(
        [this, &ballot, votes = std::move(votes), make, said, sitting = sitting_, lives = lives_](std::size_t thread) -> WorkerPool::Then {
          const sup::Verifier& verifier = sitting->verifiers[thread];
          if (auto certificate = make(verifier, votes)) {
            return [this, &ballot, certificate = *std::move(certificate), sitting, lives] {
              if (!*lives || sitting != sitting_) return;
              ballot.certified = std::max(ballot.certified, certificate.value().view);
              tick();
              replica_->step(certificate);
              clock_.flush_soon();
            };
          }
          std::vector<Result> each;
          for (const sup::Vote& vote : votes) each.push_back(verifier.verify(vote.voter, said(vote)));
          return [this, votes, each = std::move(each), sitting, lives] {
            if (!*lives || sitting != sitting_) return;
            for (std::size_t i = 0; i < each.size(); ++i) step(votes[i].voter, each[i]);
          };
        });
  }
}

bool SupNode::may_ask(sup::Place sender, const sup::Message& message) {
  if (!std::holds_alternative<sup::FetchRequest>(message) && !std::holds_alternative<sup::SnapshotRequest>(message)) return true;
  const auto [question, is_new] = unanswered_.emplace(sender, message.index());
  if (is_new) asked_.insert(*question);
  return is_new;
}

void SupNode::step(sup::Place sender, const Result& message) {
  if (!message) {
    ban(places_.peer_of(sender), std::string(explain(message.error())));
    return;
  }
  if (!may_ask(sender, message->value())) return;
  tick();
  replica_->step(*message);
  clock_.flush_soon();
}

void SupNode::pool_changed() {
  tick();
  replica_->pool_changed();
  clock_.flush_soon();
}

void SupNode::tick() {
  replica_->trust_clock(wall_.is_vouched_for());
  replica_->tick(clock_.now(), wall_.read(replica_->committed().block.header.time));
  look_for_resumption();
}

void SupNode::look_for_resumption() {
  constexpr std::uint64_t pause = 1000;  // ms
  if (!replica_->abstention() || now() < next_look_) return;
  next_look_ = now() + pause;
  const auto found = stored_resumption(parts_.store_folder);
  if (!found) return on_trouble(found.error().message);
  if (*found) replica_->resume(**found);
}

void SupNode::flush() {
  sup::Output output = replica_->take_output();
  if (output.diverged) halt("a quorum certified a block that is invalid here: " + std::string(explain(*output.diverged)));
  if (output.abstention) {
    std::clog << "ALARM: another node signs on SUP in this hospital's name: is the machine that it was restored from still on? "
              << "This one waits until " << output.abstention->until.value() << ", in ms since 1970\n";
  }
  if (output.is_back) std::clog << "restored: votes on SUP again\n";
  const auto answered = [this, asked = std::exchange(asked_, {})] {
    for (const auto& one : asked) unanswered_.erase(one);
  };
  const std::optional<EpochEnd> ended = output.ended;
  if (output.is_empty()) {
    answered();
  } else {
    const store::Batch batch = parts_.sup_store.batch_of(output);
    send(sup::take_urgent(output, fence_));
    const auto rest = std::make_shared<const sup::Output>(std::move(output));
    disk_.write(batch, [this, answered, rest, sitting = sitting_] {
      if (sitting == sitting_) send(rest->send);
      answered();
      if (rest->safety) fence_ = sup::fence(*rest->safety);
      if (!rest->committed.empty()) parts_.sup_store.written(rest->committed.back().header.height);
      replica_->written(*rest);
      clock_.flush_soon();
    });
    if (!rest->committed.empty()) service_.on_committed(rest->committed);
  }
  if (ended) {
    CommitteeChain longer = committees();
    if (const auto good = longer.add_verified(*ended); !good) halt("the next committee is invalid: " + std::string(explain(good.error())));
    return enter(std::move(longer));
  }
  certify();
  service_.on_turn();
  clock_.wake_at(replica_->next_tick());
}

void SupNode::say(const sup::Message& message, std::span<const PeerId> peers) {
  if (peers.empty()) return;
  const Frame frame = frame_of(Channel::consensus, message);
  for (const PeerId peer : peers) transport_->send(peer, frame);
}

void SupNode::send(const std::vector<sup::Send>& messages) {
  for (const sup::Send& send : messages) {
    if (send.to) {
      say(send.message, places_.peer_of(*send.to));
    } else {
      say(send.message, followers());
    }
  }
}

}  // namespace caduceus
