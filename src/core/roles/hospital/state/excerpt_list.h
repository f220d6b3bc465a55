// Stores lists of excerpts: the hospital's own, and those that it holds for other members (docs/protocol.md §7, "Excerpts"). A list
// has the newest change of each address, in the order of their numbers. No row here names a patient.
#pragma once

#include "core/roles/hospital/state/tables.h"
#include "core/roles/messages/emergency.h"
#include "core/roles/storage/long_value.h"

namespace caduceus::roles {

struct ExcerptListHead {
  std::uint64_t newest = 0;  // the highest number
  std::uint64_t excerpts = 0, bytes = 0;  // count the ciphertexts
  std::uint64_t cursor = 0;  // the last number that the list's keeper itself has given to this holder
  Time as_of{};  // of a copy; it may be older than what the node knows, since an idle round writes nothing
  bool was_fetched = false;  // by another member, from this hospital as the list's keeper

  static auto fields(auto& self, auto visit) {
    return visit(self.newest, self.excerpts, self.bytes, self.cursor, self.as_of, self.was_fetched);
  }
};

// Describes the newest change at an address.
struct ExcerptEntry {
  std::uint64_t number = 0;
  Wiped<Bytes32> token{};  // σ_A
  std::uint32_t size = 0;  // of the ciphertext

  [[nodiscard]] bool is_withdrawal() const { return size == 0; }
  static auto fields(auto& self, auto visit) { return visit(self.number, self.token, self.size); }
};

struct ChangeSummary {
  Bytes32 address{};

  static auto fields(auto& self, auto visit) { return visit(self.address); }
  static ChangeSummary of(const ListedChange& listed) { return {listed.change.address}; }
  static bool should_move(const ListedChange& listed) { return listed.change.sealed.value.size() >= least_long_value; }
};
using StoredChange = LongValue<ListedChange, ChangeSummary>;

// The first part of each key is the hospital whose list it is.
inline constexpr Table<Identity, ExcerptListHead> excerpt_lists{hospital_table::excerpt_lists};
inline constexpr Table<std::pair<Identity, std::uint64_t>, StoredChange> excerpt_changes{hospital_table::excerpt_changes};
inline constexpr Table<std::pair<Identity, Bytes32>, ExcerptEntry> excerpt_entries{hospital_table::excerpt_entries};

[[nodiscard]] ExcerptListHead excerpt_list_of(const WriteSet& step, const Identity& hospital);
// Returns the number of a list's next change. Holders read by number, so changes have to be stored in the order of their numbers.
[[nodiscard]] std::uint64_t next_excerpt_number(const WriteSet& step, const Identity& hospital, Time now);

// Says whether the list has neither this change's number nor a higher one at its address.
[[nodiscard]] bool is_new_change(const WriteSet& step, const ExcerptChange& change);
// Stores a new change in place of the older one at its address, and returns whether it was new. REQUIRES: its signature is valid.
bool store_change(WriteSet& step, ListedChange listed);

// Returns the rows that fit one answer to AskExcerptChanges.
[[nodiscard]] std::vector<StoredChange> changes_after(const WriteSet& step, const Identity& hospital, std::uint64_t after);

// Erases a holder's change whose blob is lost, and moves the cursor back, so that it is fetched again.
void forget_change(WriteSet& step, const Identity& hospital, const Bytes32& address);
// Erases up to `most` changes of a list, and its head with the last one. Returns whether the list is gone.
bool drop_excerpt_list(WriteSet& step, const Identity& hospital, std::size_t most);

}  // namespace caduceus::roles
