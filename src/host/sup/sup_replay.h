// Replays SUP's committed blocks from the first one on, and checks certificates, signatures, and what follows from each
// block. A small store of its own says where it is, so that a replay that was killed goes on there.
#pragma once

#include "core/sup/genesis.h"
#include "core/sup/sup_ledger.h"
#include "host/runtime/migrations.h"
#include "host/runtime/stored_value.h"

namespace caduceus {

class SupReplay {
 public:
  static constexpr std::array<std::string_view, 3> columns{"place", "state", "revocations"};
  static constexpr ChainMigrations migrations{};
  static constexpr std::size_t most_at_once = 64;  // blocks that are verified together
  using State = std::shared_ptr<const sup::SupState>;

  // Goes on where `work` is, if that is of this network, and else begins at genesis. Verifies signatures on this many
  // threads. `committees` has the epochs of all blocks that will be added. REQUIRES: `work` and `genesis` outlive this object.
  [[nodiscard]] static Result<std::unique_ptr<SupReplay>> open(store::Store& work, const sup::Genesis& genesis, CommitteeChain committees,
                                                               std::size_t threads);
  ~SupReplay();
  SupReplay(const SupReplay&) = delete;
  SupReplay& operator=(const SupReplay&) = delete;

  // Forget all that `work` has. begin() goes on at genesis, begin_above() above this block, begin_at() with a block
  // whose parent and state are not to be had.
  [[nodiscard]] Result<void> begin();
  void begin_above(const SupHeader& header, State state);
  void begin_at(Height first);
  // Sets the state after the newest block. From here on blocks are executed.
  void set_state(State state) { state_ = std::move(state); }

  [[nodiscard]] Height next() const { return at_.next; }
  // Returns the newest block. Genesis has height 0, and its hash is the network's. Returns nothing before the first
  // block if its parent is not known.
  [[nodiscard]] const std::optional<SupHeader>& newest() const { return at_.newest; }
  [[nodiscard]] BlockHash newest_hash() const;
  // Returns the state after the newest block, or null while blocks are not executed.
  [[nodiscard]] const State& state() const { return state_; }
  [[nodiscard]] std::uint64_t executed() const { return at_.executed; }
  [[nodiscard]] std::uint64_t transactions() const { return at_.transactions; }

  // Adds the next blocks, and calls `then` after each. Failure: the first block that is not right, by hash, height and
  // Reject.
  using Then = std::function<Result<void>()>;
  [[nodiscard]] Result<void> add(const std::vector<SupBlock>& blocks, const Then& then);
  // Checks a block that is not committed yet, on top of `parent`, if that is known, and of the state after `parent`.
  // Returns the state after the block. Failure: as add().
  [[nodiscard]] Result<State> check_above(const SupBlock& block, const SupHeader* parent, const State& before);
  // Saves where the replay is. Whoever opens `work` goes on from here.
  [[nodiscard]] Result<void> save();

 private:
  struct Thread;
  // Place is what stands in `work`.
  struct Place {
    NetworkId net{};
    Height next{1};
    std::optional<SupHeader> newest;
    bool has_state = false;  // the state's nodes are in `work`
    std::uint64_t executed = 0;
    std::uint64_t transactions = 0;
    static auto fields(auto& self, auto visit) {
      return visit(self.net, self.next, self.newest, self.has_state, self.executed, self.transactions);
    }
  };

  void start(Height at, const std::optional<SupHeader>& header);
  SupReplay(store::Store& work, const sup::Genesis& genesis, CommitteeChain committees, std::size_t threads);
  [[nodiscard]] Result<void> check_signatures(std::span<const SupBlock> blocks);
  // REQUIRES: all blocks are of this roster's epoch.
  [[nodiscard]] Result<void> check_signatures(const Roster& roster, std::span<const SupBlock> blocks);
  // Returns the state after a block on top of `parent`, or null without the state before it.
  [[nodiscard]] Result<State> after(const SupHeader& parent, const State& before, const SupBlock& block) const;
  [[nodiscard]] Checked<void> follows(const SupHeader& parent, const SupHeader& header) const;
  [[nodiscard]] BlockHash hash_of(const SupHeader& header) const;

  store::Store& work_;
  const sup::Genesis& genesis_;
  NetworkId net_;
  CommitteeChain committees_;
  sup::Rules first_rules_;
  sup::SupTerms terms_;
  TrieNodes state_nodes_, revocation_nodes_;
  std::vector<std::unique_ptr<Thread>> threads_;
  Place at_;
  State state_, saved_;  // the nodes of saved_ are in `work`
};

}  // namespace caduceus
