// Holds SUP's state after a block (docs/protocol.md §8), and answers what others ask it for. A state never changes, and
// versions share their nodes.
#pragma once

#include "core/chain/revocation.h"
#include "core/sup/ledger.h"
#include "core/sup/state_entries.h"
#include "core/trie/trie_draft.h"

namespace caduceus::sup {

// Anchor is MED's newest anchored block.
struct Anchor {
  MblockHash block{};
  Height height;
  friend bool operator==(const Anchor&, const Anchor&) = default;
};

class SupState final : public LedgerState {
 public:
  // REQUIRES: `after.state` is the root of the state trie, `after.revocations` that of the list.
  SupState(const SupRoots& after, PatriciaTrie state, PatriciaTrie revocations);
  // Makes the state of genesis. It has nothing but MED's block 0, as the anchor.
  [[nodiscard]] static std::shared_ptr<const SupState> genesis(const MblockHash& med_genesis);
  // Opens a committed version from its nodes. REQUIRES: the stores outlive the state.
  [[nodiscard]] static std::shared_ptr<const SupState> open(const SupRoots& roots, const TrieStore& state, const TrieStore& revocations);

  // The next functions are what roles ask SUP for.

  // Returns what core/crypto/emergency.h checks a request against, or nothing if none is committed under htxU.
  [[nodiscard]] std::optional<CommittedEmergency> emergency_request(const TransactionHash& htxu) const;
  [[nodiscard]] std::optional<EmergencyRecord> emergency(const TransactionHash& htxu) const;
  // Visits all requests committed from this height on, block by block, while visit() returns true. A patient finds hers
  // by their marks.
  void for_each_emergency(Height since, const std::function<bool(const TransactionHash& htxu, const EmergencyRecord& record)>& visit) const;
  [[nodiscard]] std::optional<DisputeRecord> dispute(const TransactionHash& dispute) const;

  // Says whether the doctor is on his hospital's revocation list, or that hospital is gone. prove_revocation() proves the
  // list to who has only the root (verify_revocation()).
  [[nodiscard]] bool is_revoked(const Identity& hospital, const Identity& doctor) const;
  [[nodiscard]] TrieProof prove_revocation(const Identity& hospital, const Identity& doctor) const;

  [[nodiscard]] std::optional<Account> account(const Identity& identity) const;
  [[nodiscard]] std::optional<PatientAccount> patient_account(const Identity& account) const;

  [[nodiscard]] Anchor anchor() const { return {roots.anchor, roots.anchor_height}; }
  // Returns the observed blocks above the anchor, in the order of observation.
  [[nodiscard]] std::vector<ObservedBlock> observed() const;
  // Returns the newest Sblock. sblock() has those below it that an Mblock above the anchor may name.
  [[nodiscard]] SblockTip tip() const;
  [[nodiscard]] std::optional<SblockRecord> sblock(Height height) const;

  // Returns when a transaction of any kind was committed. It is the answer to a client that asks again.
  [[nodiscard]] std::optional<Committed> committed(const TransactionHash& htx) const;
  [[nodiscard]] std::optional<Equivocation> evidence(Place replica, EpochNumber epoch = 0) const;
  // Returns the change of the committee by which this epoch begins, once a block has it.
  [[nodiscard]] std::optional<SeatChange> change_into(EpochNumber epoch) const;
  // Returns the change by which a hospital left, or was expelled.
  [[nodiscard]] std::optional<SeatChange> departure(const Identity& hospital) const;

  [[nodiscard]] const PatriciaTrie& state() const { return state_; }
  [[nodiscard]] const PatriciaTrie& revocations() const { return revocations_; }

 private:
  PatriciaTrie state_;
  PatriciaTrie revocations_;
};

// Returns the ledger's state as SUP's. REQUIRES: it is SUP's (CHECK).
[[nodiscard]] const SupState& as_sup(const StateRef& state);

// Checks this node's state after the block, `own`, against the committed revocation list. A node whose list differs
// stops, with an alarm (docs/protocol.md §8). Errors: Reject::revocation_root.
[[nodiscard]] Checked<void> check_revocations(const SupHeader& committed, const LedgerState& own);

}  // namespace caduceus::sup
