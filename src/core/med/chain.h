// Holds MED as a full node has it (docs/protocol.md §9): headers, the states after the valid bodies, and what is
// anchored. It is pure: bodies come with their signatures verified, and anchors from SUP.
#pragma once

#include "core/med/header_tree.h"
#include "core/med/signing.h"
#include "core/med/state.h"

namespace caduceus::med {

class Chain {
 public:
  // Limits the bodies that are here, or asked for, before their parents': 256 MiB at most.
  static constexpr std::size_t most_waiting = 32;

  // Goes on from where the chain was. `recent` is as HeaderTree takes it, and `after_root` is the state after the root.
  // A new chain has the genesis block and an empty state.
  Chain(const MedParameters& parameters, const MblockHeader& genesis, std::span<const MblockHeader> recent, State after_root);
  // Adds a block above the root that was valid before a restart, and the state after it. REQUIRES: parents come first.
  void restore(const MblockHeader& header, State after);

  [[nodiscard]] const HeaderTree& headers() const { return tree_; }
  // Returns the newest block of the branch that counts: all its bodies are valid, and it has most work above the
  // anchor.
  [[nodiscard]] const HeldHeader& best() const { return tree_.best_block(); }
  [[nodiscard]] const HeldHeader& anchor() const { return tree_.root(); }
  // Returns the state after a block. REQUIRES: the block is in the tree, its body is valid, and it is not below the
  // anchor (CHECK).
  [[nodiscard]] const State& state(const MblockHash& block) const;
  // Reads the same state from the host's store from now on, so that memory holds only what was not written yet. Does
  // nothing if the block is gone.
  void set_stored(const MblockHash& block, State state);
  // Returns where a block above this one would stand.
  [[nodiscard]] BlockPlace place_above(const HeldHeader& parent) const;

  // Errors: as HeaderTree::add().
  [[nodiscard]] Checked<const HeldHeader*> add(const MblockHeader& header, Time now);

  // Returns headers whose bodies are to be fetched next, lowest first: those on the way to the announced anchor; or
  // those on the way to the best header, then all others, with what is heavier than the best block first. So who keeps
  // back the heaviest block's body holds up nobody, and SUP's hospitals hold what they vote for, also where it is
  // lighter (R17.2). Bodies that wait already are left out. With these, at most most_waiting bodies are fetched before
  // their parents' turn. They never hold up a block whose parent is valid.
  [[nodiscard]] std::vector<const HeldHeader*> missing(std::size_t most) const;
  // Returns true if this body would be taken: its header is held, and nothing is known of the body yet.
  [[nodiscard]] bool is_wanted(const MblockHash& block) const;

  // Executed is a block that became valid, with the state after it. It is to be stored, parents first.
  struct Executed {
    MedBlock block;
    MblockHash hash{};
    State state;
  };
  // Takes the body of a wanted block. The body is executed as soon as the parent's is, and so are those that waited for
  // it. A refused block is invalid for good, and so are all above it. The refusal of a body that waited is not
  // reported. REQUIRES: the block is wanted (CHECK), and the body was verified as this header's. Errors:
  // Reject::mblock_state, and Transition's.
  [[nodiscard]] Checked<std::vector<Executed>> add(const MblockHash& block, Signed<MedBody> body);
  // Marks a wanted block as invalid, because its own body does not verify.
  void set_invalid(const MblockHash& block);

  // Takes a block that SUP has anchored. The anchor binds as soon as the block is held and its body is valid; all that
  // does not grow on it goes then. Until then missing() leads to its branch. An anchor that is not above the one that
  // binds says nothing new.
  void set_anchor(const MblockHash& block, Height height);
  // Returns the announced anchor while it does not bind yet.
  [[nodiscard]] const std::optional<MblockHash>& awaited_anchor() const { return awaited_; }
  // Returns the height up to which there is one branch, whether its blocks are held or not.
  [[nodiscard]] Height anchored() const { return std::max(anchor().height(), awaited_height_); }
  // Returns true if the awaited anchor is invalid here: SUP's hospitals and this node disagree on a rule, and the node
  // must stop.
  [[nodiscard]] bool is_diverged() const;
  // Returns the headers that became final since the last call, lowest first.
  [[nodiscard]] std::vector<MblockHeader> take_final() { return std::exchange(final_, {}); }

 private:
  [[nodiscard]] Checked<State> execute(const HeldHeader& held, const MedBody& body) const;
  void bind_anchor();
  void forget_waiting();

  HeaderTree tree_;
  std::uint64_t epoch_length_;
  std::map<MblockHash, State> states_;  // states after the root and after each valid block above it
  std::map<MblockHash, Signed<MedBody>> waiting_;  // bodies that wait for their parents
  std::optional<MblockHash> awaited_;
  Height awaited_height_;
  std::vector<MblockHeader> final_;
};

}  // namespace caduceus::med
