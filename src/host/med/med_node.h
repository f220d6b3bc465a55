// Runs a node of MED (core/med/node.h) between its network, its disk, its workers and its clock. The event loop owns
// it.
//
//   frame → pool: decode → loop: receive → take_output → pool: verify → loop: verified → … → disk: one synced write
//   → loop: send
#pragma once

#include <filesystem>
#include <map>
#include <utility>

#include "core/med/keyslot_news.h"
#include "core/med/message.h"
#include "core/sup/genesis.h"
#include "host/med/med_store.h"
#include "host/runtime/channel.h"
#include "host/runtime/flow_control.h"
#include "host/runtime/member_peers.h"
#include "host/runtime/node_clock.h"
#include "host/runtime/runtime.h"
#include "host/runtime/system.h"

namespace caduceus {

// Counts what MED's peers asked for and the network was not given yet, because it waits for the disk. A peer that asks
// for more than the limit is not answered.
class MedAnswers {
 public:
  // Limits what one peer may ask for, counted in items. A body, or a list of headers, is as much as 256 items. An
  // honest peer asks for eight bodies and 1,024 items at a time.
  static constexpr std::size_t most = 4096;

  // Returns true if there is room for the answer to this message. There always is for a message that is no question.
  [[nodiscard]] bool admit(med::Peer peer, const med::Message& message);

  using Parts = std::map<med::Peer, std::size_t>;
  // Returns what was admitted since the last call, which is answered together.
  [[nodiscard]] Parts take() { return std::exchange(admitted_, {}); }
  void sent(const Parts& parts);

 private:
  Parts open_;  // all that is not sent
  Parts admitted_;  // all that was admitted and not taken
};

// MedTerms say what MED is, to all its nodes.
struct MedTerms {
  NetworkId net{};
  MedParameters parameters;
  MblockHeader genesis;
  SystemParameters keys;
  CommitteeChain committees{};  // whose certificates bind; a chain that is only replayed needs none
  std::filesystem::path folder{};  // where the ends of epochs are kept (host/runtime/epoch_files.h)

  [[nodiscard]] static MedTerms of(const sup::Genesis& genesis);
  // Adds the epochs that this folder has. Failure: as load_epochs().
  [[nodiscard]] static Result<MedTerms> of(const sup::Genesis& genesis, const std::filesystem::path& folder);
};

class MedUpkeep;

class MedNode final : public TransportEvents {
 public:
  // Worker is what each thread of the pool has of its own.
  struct Worker {
    explicit Worker(const MedTerms& terms) : verifier(terms.net, terms.keys, cached_identities) {}
    static constexpr std::size_t cached_identities = 1U << 14U;
    SystemRandom random;
    med::SignatureVerifier verifier;
  };
  // Events tell what happens beside the chain. They are called on the loop.
  struct Events {
    std::function<void(PeerId from, Bytes content)> on_request;
    std::function<void()> on_best_changed;
    // Is called with blocks that became valid, parents first, when they are on disk.
    std::function<void(const std::vector<med::Chain::Executed>&)> on_executed;
  };

  // `threads` is how many the pool has; `peers` are the transport's configured peers, in this order. REQUIRES: all that
  // is referred to outlives the node.
  MedNode(boost::asio::io_context& loop, const MedTerms& terms, std::vector<Identity> peers, store::Store& store, MedStore& med_store,
          WorkerPool& pool, std::size_t threads, Events events, std::optional<std::uint64_t> kept_bodies);
  MedNode(const MedNode&) = delete;
  MedNode& operator=(const MedNode&) = delete;
  ~MedNode() override;

  void start(Transport& transport);
  // Takes the members as the node's own hospital knows them. REQUIRES: start() was called.
  void meet(const Members& members);

  // Do what med::Node's functions of these names do.
  void follow(const CommitProof& newest);
  void seek(const MblockHeader& header);
  // Errors: as med::Node::submit().
  [[nodiscard]] Checked<med::ItemId> submit(med::SignedItem item);
  [[nodiscard]] med::Candidate candidate(const Identity& miner);
  // Errors: as med::Node::mined().
  [[nodiscard]] Checked<void> mined(med::Candidate candidate);
  [[nodiscard]] std::vector<med::Message> answer_stranger(const med::Message& question) { return node_->answer_stranger(question); }
  // Errors: as med::Node::offered().
  [[nodiscard]] Checked<void> offered(med::Candidate block, const std::optional<CommitProof>& named);

  void send(PeerId peer, Frame frame) { transport_->send(peer, std::move(frame)); }
  // Bans a peer that sent what no honest peer sends.
  void ban(PeerId peer, const std::string& why);
  // Runs a job on a worker, and charges this peer `size` bytes for it. The job's result is called on the loop, if the
  // node is still there.
  using Then = std::function<void()>;
  void work(PeerId from, std::size_t size, std::function<Then(Worker&)> job);
  // Is what a question costs its asker beside its bytes, until it is answered.
  static constexpr std::size_t question_charge = 64U << 10U;
  // Answers on the loop, in the asker's turn, if the asker is still there then.
  void answer(PeerId from, Then answer);

  [[nodiscard]] const med::Node& node() const { return *node_; }
  [[nodiscard]] const MedStore& store() const { return store_; }
  // Returns who has set a keyslot since the last call.
  [[nodiscard]] med::KeyslotNews take_keyslot_news() { return std::exchange(keyslot_news_, {}); }
  [[nodiscard]] std::vector<Identity> connected() const;
  // Returns the configured peers, in the order of their PeerIds.
  [[nodiscard]] const std::vector<Identity>& peers() const { return peers_; }

  // Returns what MedUpkeep's function of this name returns.
  [[nodiscard]] bool is_joining() const;
  // Starts the state machine again from the store. REQUIRES: a state sync has written its last batch, and is_joining() still holds.
  void restart();

  void on_up(PeerId peer, const Caller& who) override;
  void on_frame(PeerId from, Bytes frame) override;
  void on_down(PeerId peer) override;
  void on_trouble(const std::string& what) override;

 private:
  [[nodiscard]] bool is_peer(PeerId peer) const { return peer.value() <= peers_.size(); }
  [[nodiscard]] std::string name_of(PeerId peer) const;
  void receive(PeerId from, Bytes frame);
  void verify(med::Job job);
  void flush();
  void deliver(const med::Output& output);

  const MedTerms& terms_;
  std::vector<Identity> peers_;
  MedStore& store_;
  WorkerPool& pool_;
  Events events_;
  std::vector<std::unique_ptr<Worker>> workers_;
  NodeClock clock_;
  std::optional<med::Node> node_;
  DiskWriter disk_;
  Transport* transport_ = nullptr;
  FlowControl<PeerId> unverified_;
  FairQueue questions_;
  MedAnswers answers_;
  med::KeyslotNews keyslot_news_;
  Tick complains_;  // seek() complains of a refusal from then on
  // Each connection is a peer of its own to the state machine.
  std::map<PeerId, med::Peer> connected_;
  std::map<med::Peer, PeerId> connections_;
  med::Peer last_;
  med::Peer last_before_restart_;
  std::unique_ptr<MedUpkeep> upkeep_;
  std::shared_ptr<bool> lives_ = std::make_shared<bool>(true);
};

}  // namespace caduceus
