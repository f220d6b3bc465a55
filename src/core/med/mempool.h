// Holds what waits for a block of MED (docs/protocol.md §8 Pools, §9): hospitals' bundles, patients' calls, and
// evidence, each with its signatures verified. Nobody can fill the pool for others. Each of n hospitals is sure of an
// n-th of the bytes, and may use what the others leave. An account may have PoolLimits::account_calls calls.
#pragma once

#include <map>
#include <set>

#include "core/med/signing.h"
#include "core/med/state.h"

namespace caduceus::med {

// ItemKind and ItemId are what is announced of an item, and asked for.
enum class ItemKind : Byte { bundle = 0, call = 1, evidence = 2 };
constexpr bool is_known(ItemKind kind) { return kind <= ItemKind::evidence; }
struct ItemId {
  ItemKind kind = ItemKind::bundle;
  // Hash of what stands on chain. An item that was signed again, or whose signature was blinded, is the same item.
  Bytes32 hash{};

  static auto fields(auto& self, auto visit) { return visit(self.kind, self.hash); }
  friend auto operator<=>(const ItemId&, const ItemId&) = default;
};
using Item = std::variant<SignedBundle, SignedCall, ReuseEvidence>;
[[nodiscard]] ItemId id_of(const Item& item);
[[nodiscard]] ItemId id_of(const Bundle& bundle);
[[nodiscard]] ItemId id_of(const Call& call);

struct PoolLimits {
  std::size_t bytes = 64U << 20U;  // of all bundles
  std::size_t calls = 1U << 16U;
  std::size_t account_calls = 16;
  std::size_t evidence = 256;
};

class Mempool {
 public:
  explicit Mempool(const PoolLimits& limits = {}) : limits_(limits) {}

  // Add an item if it is valid on top of the state, or may become so: a call whose number is not the account's next
  // waits for those before it. If there is no room for a bundle, the hospital that has most here loses its newest ones,
  // and has to hand them in again. Errors: Reject::pool_known; pool_share if the bundle's own hospital has most, or the
  // account has too many calls; pool_full for calls and evidence; and Transition's.
  [[nodiscard]] Checked<ItemId> add(Signed<SignedBundle> bundle, const State& state, const BlockPlace& next);
  [[nodiscard]] Checked<ItemId> add(Signed<SignedCall> call, const State& state);
  [[nodiscard]] Checked<ItemId> add(Signed<ReuseEvidence> evidence, const State& state);

  [[nodiscard]] bool contains(const ItemId& id) const { return items_.contains(id); }
  // Returns nullptr if the item is not here.
  [[nodiscard]] const Item* find(const ItemId& id) const;
  // Returns the items that came first, at most `most`.
  [[nodiscard]] std::vector<ItemId> ids(std::size_t most) const;
  [[nodiscard]] std::size_t size() const { return items_.size(); }

  // Checks that these calls of one account will follow the state, and returns those that add() would take now. Calls whose
  // numbers the state has used are skipped. Errors: Reject::call_number if another call waits under a number; Transition's.
  [[nodiscard]] Checked<std::vector<SignedCall>> missing_calls(std::span<const SignedCall> calls, const State& state,
                                                               const BlockPlace& next) const;

  // Drops what is on chain after a block, or has become invalid.
  void sweep(const State& state, const BlockPlace& next);

  // Makes the body of a block on top of this state, of at most MedBody::most_bytes. Calls and evidence go in as they
  // came. Hospitals take turns by fair queueing: each of n hospitals has its oldest bundles in the block, up to an n-th
  // of it, whatever the others hand in. If the signers of two bundles cancel each other, the later bundle waits for the
  // next block.
  [[nodiscard]] Signed<MedBody> assemble(const NetworkId& net, const State& parent, const BlockPlace& place) const;

 private:
  struct Entry {
    Item item;
    std::size_t size = 0;
    std::uint64_t number = 0;  // counts arrivals
  };
  // Share is what one hospital has in the pool.
  struct Share {
    std::size_t bytes = 0;
    std::set<std::uint64_t> numbers;  // arrival numbers of its bundles
  };
  [[nodiscard]] ItemId keep(const ItemId& id, Item item);
  // Returns what may go into a block above this state. It is in the order of arrival, but each bundle's place goes to
  // the bundle whose turn it is: the one that would be done first if all hospitals filled the block at once, each as
  // fast as the others. An account's calls take their places in the order of their numbers.
  [[nodiscard]] std::vector<const Entry*> in_turn(const State& parent, const BlockPlace& place) const;
  void remove(std::map<ItemId, Entry>::iterator entry);

  PoolLimits limits_;
  std::map<ItemId, Entry> items_;
  std::map<std::uint64_t, ItemId> by_arrival_;
  std::map<Identity, Share> shares_;
  std::map<Identity, std::map<std::uint64_t, ItemId>> calls_;  // by number; one item for each account and number
  std::size_t bytes_ = 0;
  std::size_t call_count_ = 0;
  std::size_t evidence_count_ = 0;
  std::uint64_t arrived_ = 0;
};

}  // namespace caduceus::med
