// Follows SUP's committee from genesis through its epochs (docs/protocol.md §14). Each committee names the next one, so
// whoever has genesis and the ends of the epochs can check any certificate.
//
//   CommitteeChain chain = genesis.committees();
//   if (chain.lacks(proof)) TRY_VOID(chain.add(ask(AskEpochs{chain.epoch()})));
//   TRY_VOID(chain.verify(proof));
#pragma once

#include <memory>

#include "core/chain/commit.h"
#include "core/chain/seat.h"

namespace caduceus {

// Closing is the body of every block that stands above the last block of an epoch, in that epoch. Such blocks are not
// part of the chain: the commit of one of them ends the epoch.
struct Closing {
  BlockHash last{};  // the last block, on which the next epoch begins
  Height height;     // of the last block
  Time time;         // of the last block
  SeatChange change;

  static auto fields(auto& self) { return std::tie(self.last, self.height, self.time, self.change); }
  friend bool operator==(const Closing&, const Closing&) = default;
};

// Returns the roots of a closing block. No state has them, so that a header tells that it closes.
[[nodiscard]] SupRoots closing_roots();
[[nodiscard]] inline bool is_closing(const SupHeader& header) { return header.roots == closing_roots(); }

// EpochEnd proves how an epoch ended. Two hospitals may have different proofs of the same closing.
struct EpochEnd {
  Closing closing;
  CommitProof proof;  // of a closing block

  [[nodiscard]] EpochNumber epoch() const { return epoch_of(proof.block.view); }
  static auto fields(auto& self) { return std::tie(self.closing, self.proof); }
  friend bool operator==(const EpochEnd&, const EpochEnd&) = default;
};

// AskEpochs asks for the ends of this epoch and those after it.
struct AskEpochs {
  EpochNumber from = 0;

  static auto fields(auto& self) { return std::tie(self.from); }
  friend bool operator==(const AskEpochs&, const AskEpochs&) = default;
};
struct EpochEnds {
  static constexpr std::size_t most = 64;
  EpochNumber newest = 0;  // the sender's epoch
  List<EpochEnd, most> ends;  // the oldest first

  static auto fields(auto& self) { return std::tie(self.newest, self.ends); }
  friend bool operator==(const EpochEnds&, const EpochEnds&) = default;
};

// Roster is the committee of one epoch.
struct Roster {
  // All that the committee signs names this, in place of the network: the hash of the block on which the epoch begins.
  BlockHash name{};
  std::vector<Seat> seats;
  std::shared_ptr<const Committee> committee;
  std::optional<EpochEnd> began = std::nullopt;  // the end of the epoch before

  [[nodiscard]] EpochNumber epoch() const { return committee->epoch(); }
  [[nodiscard]] std::optional<std::uint16_t> place_of(const Identity& hospital) const;
  // Returns the names of those who signed a certificate of this epoch.
  [[nodiscard]] std::vector<std::string> names_of(const SignerSet& signers) const;
};

// Says whether these members sign by lists after genesis: they are few, and each has a key for that. Else they use BLS.
[[nodiscard]] bool signs_by_lists(std::span<const Seat> seats);
// Makes the committee of an epoch after genesis. Errors: Reject::point_… of a key.
[[nodiscard]] Checked<std::shared_ptr<const Committee>> committee_of(std::span<const Seat> seats, EpochNumber epoch);

// A copy is cheap, and does not change with the original. Any thread may read one.
class CommitteeChain {
 public:
  using MakeCommittee = decltype(&committee_of);

  CommitteeChain() = default;  // REQUIRES: a chain is assigned before any other use.
  // Begins with epoch 0, whose name is the network's. The simulator has a `make` of its own.
  CommitteeChain(Roster genesis, unsigned commit_depth, MakeCommittee make = committee_of);

  [[nodiscard]] EpochNumber epoch() const { return newest().epoch(); }
  [[nodiscard]] const Roster& newest() const { return *rosters_->back(); }
  // REQUIRES: the epoch is not above the newest (CHECK).
  [[nodiscard]] const Roster& at(EpochNumber epoch) const;
  [[nodiscard]] unsigned commit_depth() const { return commit_depth_; }
  // Returns the change by which a hospital left or was expelled, or null.
  [[nodiscard]] const SeatChange* departure_of(const Identity& hospital) const;
  // Returns the addresses with which a hospital joined last, or null for one that has not joined since genesis.
  [[nodiscard]] const SeatAddresses* addresses_of(const Identity& hospital) const;

  // Adds the end of the newest epoch. Errors: Reject::epoch_end if it is no such thing, and as verify() of a CommitProof.
  [[nodiscard]] Checked<void> add(const EpochEnd& end);
  // Does the same without the signatures, for an end that was verified before it was stored.
  [[nodiscard]] Checked<void> add_verified(const EpochEnd& end);
  // Adds those of the ends that follow the newest epoch. Errors: as add(); the ends before the false one stay.
  [[nodiscard]] Checked<void> add(const EpochEnds& ends);
  [[nodiscard]] EpochEnds answer(const AskEpochs& asked) const;

  // Says that a proof is of an epoch whose committee is not known here.
  [[nodiscard]] bool lacks(const CommitProof& proof) const { return epoch_of(proof.block.view) > epoch(); }
  // Returns the committee that may certify this block of the chain. Errors: Reject::epoch_unknown; epoch_ended for a
  // height above the last block of its epoch.
  [[nodiscard]] Checked<const Roster*> roster_of(const SupHeader& block) const;
  // Checks that a block of the chain is committed. Errors: as roster_of() and verify() of a CommitProof;
  // Reject::block_closing for a closing block.
  [[nodiscard]] Checked<void> verify(const CommitProof& proof) const;

 private:
  std::shared_ptr<const std::vector<std::shared_ptr<const Roster>>> rosters_;  // by epoch
  unsigned commit_depth_ = 3;
  MakeCommittee make_ = nullptr;
};

}  // namespace caduceus
