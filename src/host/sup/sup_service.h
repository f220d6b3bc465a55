// Does what a hospital's node does for those who ask it (core/sup/query.h). It takes transactions, passes them on to
// the other hospitals, says when they are committed, and proves what stands in the state.
#pragma once

#include <list>

#include "core/med/query.h"
#include "core/sup/query.h"
#include "host/runtime/system.h"
#include "host/sup/dealing_precomputer.h"
#include "host/sup/sup_node.h"

namespace caduceus {

// Relay has transactions that a hospital verified, for the others' pools.
using Relay = List<SupTransaction, 256, 1>;

class SupService final : public Service {
 public:
  // `look_at_members` is called after each commit, and when an epoch begins. REQUIRES: all arguments outlive the service.
  SupService(const sup::Genesis& genesis, sup::SupLedger& ledger, DealingPrecomputer& dealing, const SupStore& store, WorkerPool& pool,
             std::size_t threads, std::function<void()> look_at_members);
  ~SupService() override;

  // Returns the check that consensus uses for bodies on a thread, in an epoch. It does not verify a transaction again
  // whose signatures were verified when it came here.
  [[nodiscard]] sup::BodyCheck body_check(std::size_t thread, const Roster& roster, const sup::Rules& rules);
  // Med is MED's node in this hospital.
  struct Med {
    std::function<void(const CommitProof&)> follow;  // takes SUP's newest block
    std::function<void(const MblockHeader&)> seek;   // takes a header that is to be observed, and not held here
    // Takes a client's item that belongs to MED and came here, as if it had come to MED's port.
    std::function<void(med::Item, std::function<void(const med::Response&)>)> submit;
    std::function<Height()> anchored;  // returns the height of the newest final block that is held
  };
  void supervise(Med med) { med_ = std::move(med); }
  // Says that MED's node, if there is one, holds what SUP has anchored. Else the hospital could not vote for what is observed.
  [[nodiscard]] bool has_med_caught_up() const { return !med_.anchored || med_.anchored() + 1 >= ledger_.state().anchor().height; }
  // Begins to serve. REQUIRES: the node has not started.
  void serve(SupNode& node) {
    node_ = &node;
    dealing_.follow(ledger_.shared_state());
    found_ = node.replica().committed().height();
  }

  // Submits a transaction of this hospital itself, as a client does. `then` is called once, on the loop.
  using Then = std::function<void(const sup::Reply&)>;
  void submit(SupTransaction transaction, Then then) { receive({{}, {}, std::move(then)}, std::move(transaction)); }

  void on_frame(PeerId from, Channel channel, Bytes content) override;
  void on_down(PeerId peer) override;
  void on_committed(const std::vector<SupBlock>& blocks) override;
  void on_epoch() override { look_at_members_(); }
  void on_turn() override;

 private:
  // Forwards a request that submits something to MED (docs/protocol.md §8, Pools). Returns false if it is none.
  [[nodiscard]] bool pass_on(PeerId from, ByteView content);
  // Asker is who is to hear of a transaction. A relay needs no answer.
  struct Asker {
    PeerId peer;
    std::optional<std::uint64_t> number;
    Then then;  // set for the hospital itself, which is no peer
    bool is_early = false;  // the peer relayed it before it had verified it
    [[nodiscard]] bool waits() const { return number || then; }
  };
  struct Waiting {
    SupTransaction transaction;
    Asker asker;
  };
  struct Thread;

  void answer(const Asker& asker, const sup::Reply& reply);
  void receive(const Asker& asker, SupTransaction transaction);
  // Says whether a word about the master secrets is looked at, which takes a worker's time. A client may bring the
  // authority's alone, and a peer one a second. A hospital proposes its own word itself, if its peers have dropped it.
  [[nodiscard]] bool may_bring(const Asker& asker, const CustodyTerms& terms);
  // Relays a transaction before it is verified, if nothing else is to be done: then all hospitals verify it side by side.
  void relay_early(const SupTransaction& transaction);
  // Says whether a false transaction shows that who sent it is not honest.
  [[nodiscard]] bool is_liar(const Asker& asker);
  // Has a transaction wait for its verification. The hospital's own go first.
  void wait(Waiting one);
  // Drops all else that waits of a peer that sent what no honest peer does.
  void forget(PeerId liar);
  void ask(const Asker& asker, const sup::AskStatus& question);
  void ask(const Asker& asker, const sup::AskBlock& question);
  void ask(const Asker& asker, const sup::AskProof& question);
  void ask(const Asker& asker, const AskEpochs& question) { answer(asker, node_->committees().answer(question)); }
  // Verifies as one batch all that came while the last ones were verified.
  void verify();
  void pool(std::vector<Checked<VerifiedTransaction>> verified, const std::vector<Asker>& askers);
  // Sends transactions to the followers that were not told of them early.
  void pass_on(const Relay& relay, const std::vector<PeerId>& told);
  // Returns true if the state's word against a transaction counts. A node that has just started, or is behind, may not
  // know better.
  [[nodiscard]] bool is_current() const { return node_->replica().committed().height() > found_ && !node_->replica().is_behind(); }

  static constexpr std::size_t most_waiting = 16'384;    // transactions not verified yet
  static constexpr std::size_t most_in_batch = 32;
  static constexpr std::size_t most_passed_on = 64;
  static constexpr std::size_t most_open_requests = 65'536;  // requests that wait for a commit
  // A hospital that has relayed a false transaction early does so with none for this many ms. Its peers ban it for two
  // within half of that.
  static constexpr std::uint64_t early_pause = 60'000;

  const sup::Genesis& genesis_;
  sup::SupLedger& ledger_;
  DealingPrecomputer& dealing_;
  const SupStore& store_;
  WorkerPool& workers_;
  SupNode* node_ = nullptr;
  Med med_;
  std::function<void()> look_at_members_;
  std::vector<std::unique_ptr<Thread>> threads_;
  std::deque<Waiting> waiting_;
  std::deque<Waiting> until_current_;
  bool is_verifying_ = false;
  std::vector<PeerId> told_early_;  // who has the one transaction that is being verified
  Tick relays_early_;               // from then on
  std::map<PeerId, Tick> on_probation_;  // until when, of peers whose early relay was false
  std::map<PeerId, Tick> words_until_;  // up to when a peer has used up its words
  std::multimap<TransactionHash, Asker> open_;
  std::size_t passed_on_ = 0;  // passed on to MED, and not answered yet
  Height found_;  // newest committed height when the node started
};

}  // namespace caduceus
