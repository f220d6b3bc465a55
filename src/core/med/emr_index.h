// Implements the EMR index, which is MED's one contract (docs/protocol.md §5, §9). Under a patient's index key, which
// is the name of her account, it has the sealed entries from which she, or a doctor in an emergency, finds her records.
// It also names the hospitals that hold the keyslot which opens them. Only her account writes. Looking something up is
// a local call: nothing about who looks is ever sent.
#pragma once

#include <functional>
#include <variant>

#include "core/chain/med_transaction.h"
#include "core/crypto/vault.h"

namespace caduceus::med {

// StorageView is a contract's storage. Keys have at most most_storage_key bytes, values 1 to most_trie_value.
class StorageView {
 public:
  virtual ~StorageView() = default;
  [[nodiscard]] virtual std::optional<Bytes> get(ByteView key) const = 0;
  // Returns true if calls may have several operations, and the higher limits hold (docs/protocol.md §9, "The extended index").
  [[nodiscard]] virtual bool is_extended() const { return false; }
};
constexpr std::size_t most_storage_key = 48;

// StorageChange sets a value. An empty value takes the key out.
struct StorageChange {
  Bytes key;
  Bytes value;
  friend bool operator==(const StorageChange&, const StorageChange&) = default;
};

// A contract is a native, deterministic function from a view of its own storage and a call to what changes there.
// REQUIRES: the account's signature and the call's number were checked.
struct Contract {
  std::string_view name;
  // Errors: why the call is invalid there.
  Checked<std::vector<StorageChange>> (*run)(const StorageView& storage, const Call& call) = nullptr;
};

// Returns the contract that a call names, or nullptr if there is none.
[[nodiscard]] const Contract* find_contract(std::string_view name);

using EntryId = ByteArray<16>;

// IndexLimits say what an account may have.
struct IndexLimits {
  static constexpr std::uint32_t entries = 4096;
  static constexpr std::uint64_t bytes = 8U << 20U;  // of sealed entries
  static constexpr std::uint32_t extended_entries = 4 * entries;
  static constexpr std::uint64_t extended_bytes = 4 * bytes;
  static constexpr std::size_t operations = 32;  // in one call
  static constexpr std::size_t holders = 16;
};

// PutEntry adds an entry of version 1, or replaces one by its next version.
struct PutEntry {
  SealedEntry entry;
  static auto fields(auto& self, auto visit) { return visit(self.entry); }
};
struct DeleteEntry {
  EntryId id{};
  static auto fields(auto& self, auto visit) { return visit(self.id); }
};
// SetSlot says where the keyslot lies, and replaces what was said before. Holders ascend.
struct SetSlot {
  Bytes32 slot{};  // H(slot)
  List<Identity, IndexLimits::holders, 1> holders;
  static auto fields(auto& self, auto visit) { return visit(self.slot, self.holders); }
  friend bool operator==(const SetSlot&, const SetSlot&) = default;
};
using IndexOperation = std::variant<PutEntry, DeleteEntry, SetSlot>;

// Makes the input of a call whose operations all happen, or none. REQUIRES: 1 to IndexLimits::operations of them.
[[nodiscard]] Bytes index_input(std::vector<IndexOperation> operations);
// Errors: as decode().
[[nodiscard]] Checked<std::vector<IndexOperation>> operations_of(const Call& call);

// IndexRecord is what stands under the account itself.
struct IndexRecord {
  std::uint32_t entries = 0;
  std::uint64_t bytes = 0;
  std::optional<SetSlot> slot;
  static auto fields(auto& self, auto visit) { return visit(self.entries, self.bytes, self.slot); }
  friend bool operator==(const IndexRecord&, const IndexRecord&) = default;
};

// Return where things stand in the contract's storage.
[[nodiscard]] Bytes index_record_key(std::string_view index_key);
[[nodiscard]] Bytes index_entry_key(std::string_view index_key, const EntryId& id);

// Runs a call whose input index_input() made. Errors: Reject::index_version, index_entry_unknown,
// index_limit, index_holders, and as decode().
inline constexpr std::string_view emr_index_name = "emr-index";
[[nodiscard]] Checked<std::vector<StorageChange>> run_emr_index(const StorageView& storage, const Call& call);
inline constexpr Contract emr_index{emr_index_name, run_emr_index};

}  // namespace caduceus::med
