// Holds MED's state after a block, and changes it by the next one (docs/protocol.md §3 R5, §5, §9). The state is one
// trie, whose root stands in the header. A state never changes, and versions share their nodes. So a reorganisation
// undoes nothing: it goes on from the state at the fork.
#pragma once

#include "core/chain/med_body.h"
#include "core/chain/med_transaction.h"
#include "core/med/emr_index.h"
#include "core/trie/trie_update.h"

namespace caduceus::med {

enum class Table : Byte { used = 1, retired = 2, calls = 3, storage = 4, extended = 5 };

// StateKey says where things stand in the trie.
struct StateKey {
  static Bytes table(Table table) { return {static_cast<Byte>(table)}; }
  // Makes the key for the slots that an identity used in an epoch. Keys go by epoch first.
  static Bytes used(Epoch epoch, const Identity& signer);
  static Bytes retired(const Identity& signer);
  static Bytes calls(const Identity& account);
  // Makes the key that has a value once the index is extended.
  static Bytes extended() { return table(Table::extended); }
  static Bytes storage(std::string_view contract, ByteView key);
};

// UsedSlots has slot numbers, ascending.
using UsedSlots = List<std::uint16_t, 1U << 16U, 1>;

// Limits how far a slot's epoch may lie before and after that of the median time past (R5). Used slots are kept for as
// long.
constexpr std::uint64_t epochs_back = 1008;
constexpr std::uint64_t epochs_ahead = 12;

// Returns the newest of these slots that belongs to a device.
[[nodiscard]] std::optional<Slot> newest_of_device(const UsedSlots& used, Epoch epoch, std::uint8_t device);

class State {
 public:
  State() = default;  // the state of genesis has nothing
  explicit State(PatriciaTrie trie) : trie_(std::move(trie)) {}

  [[nodiscard]] Bytes32 root() const { return trie_.root(); }
  [[nodiscard]] bool is_used(const Identity& signer, const Slot& slot) const;
  // Returns the slots used in an epoch; none if there is no entry.
  [[nodiscard]] UsedSlots used_slots(const Identity& signer, Epoch epoch) const;
  [[nodiscard]] bool is_retired(const Identity& signer) const;
  // Returns the number of the account's next call.
  [[nodiscard]] std::uint64_t next_call(const Identity& account) const;
  // Returns a value of a contract's storage.
  [[nodiscard]] std::optional<Bytes> stored(std::string_view contract, ByteView key) const;
  // Visits a contract's keys that begin with `prefix`, in their order, while visit() returns true. `key` is as the
  // contract knows it.
  void for_each_stored(std::string_view contract, ByteView prefix, const std::function<bool(ByteView key, ByteView value)>& visit) const;

  [[nodiscard]] const PatriciaTrie& trie() const { return trie_; }

 private:
  PatriciaTrie trie_;
};

// BlockPlace is what is known of a block before the state after it is.
struct BlockPlace {
  Height height;
  Time median_time_past;  // median time of the 11 blocks up to its parent
  std::uint64_t epoch_length = 0;  // ms
  bool extends_index = false;  // these 11 blocks all signal (header_tree.h)
};

// Returns true if no block at this place, or later on its branch, can have what the signer signs under this slot: the
// slot is used, its epoch is over, or the signer retired.
[[nodiscard]] bool is_spent(const State& parent, const BlockPlace& place, const Identity& signer, const Slot& slot);

// Transition changes the state by one block. It is a pure function, a step at a time: a miner tries what it has, a node
// takes what the block lists.
//
//   Transition after(parent_state, {median time past, epoch length, height});  // forgets slots of old epochs
//   auto valid = after.apply(bundle);                                          // a refused one leaves no trace
//   State state = after.state();
class Transition {
 public:
  Transition(const State& parent, const BlockPlace& place);

  // REQUIRES: the bundle's signatures were verified. Errors: Reject::slot_epoch, slot_used, signer_retired.
  [[nodiscard]] Checked<void> apply(const Bundle& bundle);
  // Errors: Reject::call_number, contract_unknown, signer_retired, and the contract's.
  [[nodiscard]] Checked<void> apply(const Call& call);
  // REQUIRES: the evidence was verified. Errors: Reject::signer_retired.
  [[nodiscard]] Checked<void> apply(const ReuseEvidence& evidence);
  // Applies a whole body, up to the first refusal. After a refusal the transition is of no use. Errors: as the calls
  // above.
  [[nodiscard]] Checked<void> apply(const MedBody& body);

  // Returns the state after what was applied so far.
  [[nodiscard]] State state() const { return State(draft_.updated()); }

 private:
  [[nodiscard]] Checked<void> check_signer(const Identity& signer) const;
  // Adds the slot to those of its signer and epoch, as they are in `used` or in the draft.
  using UsedByKey = std::map<Bytes, UsedSlots>;
  [[nodiscard]] Checked<void> use(const Identity& signer, const Slot& slot, UsedByKey& used) const;

  BlockPlace place_;
  Epoch now_;  // epoch of the median time past
  TrieDraft draft_;
};

}  // namespace caduceus::med
