#include "host/med/med_node.h"

#include <iostream>

#include "host/med/med_upkeep.h"
#include "host/runtime/epoch_files.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

std::size_t size_of_answer(const med::Message& message) {
  using namespace med;
  if (const auto* items = std::get_if<GetItems>(&message)) return items->items.items.size();
  if (std::holds_alternative<GetSblock>(message)) return 1;
  const bool is_long = std::holds_alternative<GetBody>(message) || std::holds_alternative<GetSketch>(message) ||
                       std::holds_alternative<GetParts>(message) || std::holds_alternative<AskHeaders>(message) ||
                       std::holds_alternative<AskEpochs>(message);
  return is_long ? 256 : 0;
}

// Limits what a peer may send before it is decoded. A peer that sends faster has to wait.
constexpr std::size_t most_unverified = 2 * med::most_message_bytes;

constexpr std::chrono::seconds ban_time{60};

// Returns what counts against a peer until it is verified: items. Bodies have a header's work each, and there is one
// certificate at a time.
std::size_t size_of(const med::Job& job) {
  if (const auto* bundle = std::get_if<med::SignedBundle>(&job.what)) return encode(*bundle).size();
  if (const auto* call = std::get_if<med::SignedCall>(&job.what)) return encode(*call).size();
  if (const auto* evidence = std::get_if<ReuseEvidence>(&job.what)) return encode(*evidence).size();
  return 0;
}

bool brings_blocks(const med::Message& message) {
  return std::holds_alternative<med::HeaderList>(message) || std::holds_alternative<med::Body>(message) ||
         std::holds_alternative<med::Sketch>(message) || std::holds_alternative<med::Parts>(message);
}

// Returns what still counts of an output during a state sync, whose result replaces the node's chain.
med::Output without_blocks(med::Output output) {
  med::Output rest;
  rest.has_new_epoch = output.has_new_epoch;
  rest.sends = std::move(output.sends);
  rest.banned = std::move(output.banned);
  return rest;
}

}  // namespace

bool MedAnswers::admit(med::Peer peer, const med::Message& message) {
  const std::size_t size = size_of_answer(message);
  if (size == 0) return true;
  std::size_t& open = open_[peer];
  if (open + size > most) return false;
  open += size;
  admitted_[peer] += size;
  return true;
}

void MedAnswers::sent(const Parts& parts) {
  for (const auto& [peer, size] : parts) {
    const auto found = open_.find(peer);
    found->second -= size;
    if (found->second == 0) open_.erase(found);
  }
}

MedTerms MedTerms::of(const sup::Genesis& genesis) {
  return {genesis.network(), genesis.med, genesis.first_mblock(), genesis.authority.parameters, genesis.committees()};
}

Result<MedTerms> MedTerms::of(const sup::Genesis& genesis, const std::filesystem::path& folder) {
  MedTerms terms = of(genesis);
  TRY(terms.committees, load_epochs(folder, terms.committees));
  terms.folder = folder;
  return terms;
}

MedNode::MedNode(boost::asio::io_context& loop, const MedTerms& terms, std::vector<Identity> peers, store::Store& store,
                 MedStore& med_store, WorkerPool& pool, std::size_t threads, Events events, std::optional<std::uint64_t> kept_bodies)
    : terms_(terms),
      peers_(std::move(peers)),
      store_(med_store),
      pool_(pool),
      events_(std::move(events)),
      clock_(
          loop,
          [this] {
            node_->tick(clock_.now());
            flush();
          },
          [this] { flush(); }),
      disk_(loop, store),
      unverified_(most_unverified),
      questions_(loop),
      upkeep_(std::make_unique<MedUpkeep>(loop, *this, store, disk_, kept_bodies)) {
  for (std::size_t i = 0; i < threads; ++i) workers_.push_back(std::make_unique<Worker>(terms));
  node_.emplace(terms.committees, terms.parameters, terms.genesis, store_.recover(), store_, clock_.now(), NodeClock::wall());
}

MedNode::~MedNode() { *lives_ = false; }

void MedNode::start(Transport& transport) {
  transport_ = &transport;
  meet({node_->committees(), {}});
  upkeep_->start();
  flush();
}

bool MedNode::is_joining() const { return upkeep_->is_joining(); }

void MedNode::restart() {
  flush();
  CommitteeChain committees = node_->committees();
  const std::optional<CommitProof> newest = node_->sup();
  node_.reset();
  if (const auto read = store_.reload(terms_.net, terms_.genesis); !read) halt(read.error().message);
  node_.emplace(std::move(committees), terms_.parameters, terms_.genesis, store_.recover(), store_, clock_.now(), NodeClock::wall());
  if (newest) node_->follow(*newest);
  keyslot_news_.has_gap = true;
  last_before_restart_ = last_;
  connections_.clear();
  for (auto& [peer, connection] : connected_) {
    connection = ++last_;
    connections_.emplace(connection, peer);
    node_->connected(connection);
  }
  clock_.flush_soon();
}

void MedNode::meet(const Members& members) {
  node_->follow(members.committees);
  caduceus::meet(*transport_, peers_, members, &SeatAddresses::med);
}

void MedNode::follow(const CommitProof& newest) {
  node_->follow(newest);
  clock_.flush_soon();
}

void MedNode::seek(const MblockHeader& header) {
  if (is_joining()) return;
  const auto good = node_->seek(header, NodeClock::wall());
  // A leader that lies lists a thousand, every turn.
  if (const Tick now = clock_.now(); !good && now >= complains_) {
    complains_ = now + med::Node::seek_period;
    std::clog << "a hospital submitted an invalid block for observation: " << explain(good.error()) << '\n';
  }
  clock_.flush_soon();
}

Checked<med::ItemId> MedNode::submit(med::SignedItem item) {
  clock_.flush_soon();
  return node_->submit(std::move(item));
}

med::Candidate MedNode::candidate(const Identity& miner) { return node_->candidate(miner, NodeClock::wall()); }

Checked<void> MedNode::mined(med::Candidate candidate) {
  if (is_joining()) return {};
  clock_.flush_soon();
  return node_->mined(std::move(candidate), NodeClock::wall());
}

Checked<void> MedNode::offered(med::Candidate block, const std::optional<CommitProof>& named) {
  if (is_joining()) return reject(Reject::mblock_parent);
  clock_.flush_soon();
  return node_->offered(std::move(block), named, NodeClock::wall());
}

std::string MedNode::name_of(PeerId peer) const {
  return is_peer(peer) ? to_string(peers_[peer.value() - 1]) : "client " + std::to_string(peer.value());
}

void MedNode::ban(PeerId peer, const std::string& why) {
  on_trouble(name_of(peer) + ": " + why);
  transport_->ban(peer, ban_time);
}

std::vector<Identity> MedNode::connected() const {
  std::vector<Identity> all;
  all.reserve(connected_.size());
  for (const auto& [peer, connection] : connected_) all.push_back(peers_[peer.value() - 1]);
  return all;
}

void MedNode::on_up(PeerId peer, const Caller& /*who*/) {
  unverified_.connected(peer, peer, *transport_);
  questions_.connected(peer);
  if (!is_peer(peer)) return;
  std::clog << name_of(peer) << " is connected\n";
  connected_.emplace(peer, ++last_);
  connections_.emplace(last_, peer);
  node_->connected(last_);
  upkeep_->connected(peer);
  clock_.flush_soon();
}

void MedNode::on_down(PeerId peer) {
  questions_.disconnected(peer);
  unverified_.disconnected(peer, peer);
  const auto connection = connected_.find(peer);
  if (connection == connected_.end()) return;
  std::clog << name_of(peer) << " is not connected any more\n";
  node_->disconnected(connection->second);
  upkeep_->disconnected(peer);
  connections_.erase(connection->second);
  connected_.erase(connection);
  clock_.flush_soon();
}

void MedNode::on_trouble(const std::string& what) { std::clog << what << '\n'; }

void MedNode::on_frame(PeerId from, Bytes frame) {
  const auto channel = static_cast<Channel>(frame.front());
  if (channel == Channel::relay && is_peer(from)) {
    upkeep_->receive(from, ByteView(frame).subspan(1));
  } else if (channel == Channel::consensus && is_peer(from)) {
    receive(from, std::move(frame));
  } else if (channel == Channel::request) {
    frame.erase(frame.begin());
    events_.on_request(from, std::move(frame));
  } else {
    ban(from, "a frame of a channel that is not theirs");
  }
}

void MedNode::work(PeerId from, std::size_t size, std::function<Then(Worker&)> job) {
  unverified_.add(from, size, *transport_);
  pool_.run([this, from, size, job = std::move(job), lives = lives_](std::size_t thread) -> WorkerPool::Then {
    return [this, from, size, then = job(*workers_[thread]), lives] {
      if (!*lives) return;
      then();
      unverified_.done(from, size, *transport_);
    };
  });
}

void MedNode::answer(PeerId from, Then answer) {
  unverified_.add(from, question_charge, *transport_);
  questions_.add(from, [this, from, answer = std::move(answer)](bool is_there) {
    if (is_there) answer();
    unverified_.done(from, question_charge, *transport_);
  });
}

void MedNode::receive(PeerId from, Bytes frame) {
  const auto connection = connected_.find(from);
  if (connection == connected_.end()) return;
  const std::size_t size = frame.size();
  work(from, size, [this, from, peer = connection->second, frame = std::move(frame)](Worker&) -> Then {
    auto message = std::make_shared<Checked<med::Message>>(decode<med::Message>(ByteView(frame).subspan(1)));
    return [this, from, peer, message = std::move(message)] {
      if (!connections_.contains(peer)) return;
      if (!*message) return ban(from, std::string(explain(message->error())));
      if (is_joining() && brings_blocks(**message)) return;
      if (!answers_.admit(peer, **message)) return;
      node_->receive(peer, std::move(**message), NodeClock::wall());
      clock_.flush_soon();
    };
  });
}

void MedNode::verify(med::Job job) {
  const auto from = connections_.find(job.peer);
  const std::size_t size = from == connections_.end() ? 0 : size_of(job);  // a peer that is gone is not paused
  const PeerId peer = from == connections_.end() ? PeerId() : from->second;
  work(peer, size, [this, job = std::make_shared<med::Job>(std::move(job))](Worker& own) -> Then {
    auto result = std::make_shared<med::JobResult>(med::run(std::move(*job), own.verifier, own.random));
    return [this, result = std::move(result)] {
      if (result->peer <= last_before_restart_) return;
      node_->verified(std::move(*result));
      clock_.flush_soon();
    };
  });
}

void MedNode::flush() {
  med::Output output = node_->take_output();
  if (output.is_diverged) halt("SUP anchored a block of MED that is invalid here, or not on the branch that it anchored before");
  if (output.has_new_epoch) {
    disk_.run_before_next([folder = terms_.folder, committees = node_->committees()] {
      if (const auto kept = keep_epochs_synced(folder, committees); !kept) halt(kept.error().message);
    });
    meet({node_->committees(), {}});
  }
  for (med::Job& job : output.jobs) verify(std::move(job));
  output.jobs.clear();
  if (is_joining()) {
    for (const med::Peer peer : output.given_up) {
      if (connections_.contains(peer)) node_->connected(peer);  // its bodies were dropped here
    }
    output = without_blocks(std::move(output));
  }
  const bool is_best_changed = output.is_best_changed;
  MedAnswers::Parts answered = answers_.take();
  if (!output.is_empty()) {
    const store::Batch batch = store_.batch_of(output);
    disk_.write(batch, [this, output = std::make_shared<const med::Output>(std::move(output)), answered = std::move(answered)] {
      deliver(*output);
      answers_.sent(answered);
    });
  } else {
    answers_.sent(answered);
  }
  if (is_best_changed) events_.on_best_changed();
  if (const auto next = node_->next_tick()) clock_.wake_at(*next);
}

void MedNode::deliver(const med::Output& output) {
  for (auto& [block, state] : store_.written(output)) node_->stored(block, std::move(state));
  keyslot_news_.add(output.executed);
  if (!output.executed.empty() && events_.on_executed) events_.on_executed(output.executed);
  if (output.is_best_changed || !output.final.empty()) {
    const med::Chain& chain = node_->chain();
    std::clog << "MED: newest block " << chain.best().height().value() << ' ' << to_hex(chain.best().hash) << ", anchored "
              << chain.anchor().height().value() << ' ' << to_hex(chain.anchor().hash) << '\n';
  }
  for (const med::Send& send : output.sends) {
    if (const auto to = connections_.find(send.peer); to != connections_.end()) {
      transport_->send(to->second, frame_of(Channel::consensus, send.message));
    }
  }
  for (const med::Banned& banned : output.banned) {
    if (const auto who = connections_.find(banned.peer); who != connections_.end()) ban(who->second, std::string(explain(banned.reason)));
  }
  for (const med::Peer peer : output.given_up) {
    const auto who = connections_.find(peer);
    if (who == connections_.end()) continue;
    on_trouble(name_of(who->second) + " withheld blocks that it announced");
    transport_->disconnect(who->second);
  }
}

}  // namespace caduceus
