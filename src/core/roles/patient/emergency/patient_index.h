// The patient's index on MED, and the keyslot that her biometrics open (docs/protocol.md §5). Scans are used here and forgotten: what
// leaves is a keyslot for the hospitals that are to hold it, its hash, and sealed entries.
#pragma once

#include <set>

#include "core/base/codec.h"
#include "core/clinical/read/topics.h"
#include "core/med/emr_index.h"
#include "core/roles/emergency/vault_slots.h"
#include "core/roles/messages/emergency.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/patient/session/patient_tables.h"

namespace caduceus::roles::patient {

// OwnSlot is her keyslot. Of one of version 3, which is too long for a backup, it has only the hash (patient_matching.h).
struct OwnSlot {
  std::optional<Keyslot> keyslot;  // of version 1 or 2
  Bytes32 matching{};              // H(slot) otherwise

  // Returns H(slot), which stands on MED.
  [[nodiscard]] Bytes32 hash() const { return keyslot ? keyslot_hash(*keyslot) : matching; }
};

}  // namespace caduceus::roles::patient

// An OwnSlot is encoded as its Keyslot, or as the byte 3 and the hash.
template <>
struct caduceus::Codec<caduceus::roles::patient::OwnSlot> {
  static constexpr Byte matching_version = 3;

  static void write(auto& writer, const roles::patient::OwnSlot& slot) {
    if (slot.keyslot) return caduceus::write(writer, *slot.keyslot);
    caduceus::write(writer, matching_version);
    caduceus::write(writer, slot.matching);
  }
  static Checked<void> read(Reader& reader, roles::patient::OwnSlot& slot) {
    slot = {};
    Reader ahead = reader;
    TRY(const ByteView version, ahead.take(1));
    if (version.front() != matching_version) return caduceus::read(reader, slot.keyslot.emplace());
    reader = ahead;
    return caduceus::read(reader, slot.matching);
  }
};

namespace caduceus::roles::patient {

struct Vault {
  VaultKey key;  // VK
  OwnSlot slot;
  List<Identity, med::IndexLimits::holders, 1> holders;  // ascending
  bool is_held = false;                                  // by all of them
  std::optional<std::uint64_t> call;                     // that names the slot on MED
  bool is_on_med = false;
  Tail<List<Identity, 4096>> retired{};  // hospitals that take tokens of keyslots alone (R20), also after she enrols again

  static auto fields(auto& self, auto visit) {
    return visit(self.key, self.slot, self.holders, self.is_held, self.call, self.is_on_med, self.retired);
  }
};

// What an entry says. One that release 0.1.0 wrote has no form: it has a token that is good for ever.
struct EntryForm {
  bool has_slot_token = true;  // τ_j of the keyslot (R20)
  bool unused = false;  // Earlier releases stored a flag here.
  static auto fields(auto& self, auto visit) { return visit(self.has_slot_token, self.unused); }
};
// A record's entry.
struct IndexedRecord {
  std::uint32_t n = 0;  // entry_id(VK, n)
  std::uint64_t call = 0;  // that wrote it, or wrote it anew
  bool is_on_med = false;  // in this form or the one before
  Tail<EntryForm> form{};

  static auto fields(auto& self, auto visit) { return visit(self.n, self.call, self.is_on_med, self.form); }
};

// Tables 77 to 80, and 82.
inline constexpr Table<Byte, Vault> vaults{patient_table::vaults};  // one, under 0
inline constexpr Table<TransactionHash, IndexedRecord> indexed_records{patient_table::indexed_records};
inline constexpr Table<Byte, std::uint32_t> next_entry{patient_table::next_entry};  // one, under 0
inline constexpr Table<std::uint64_t, med::SignedCall> calls{patient_table::calls};  // by number, until a final block has them
inline constexpr Table<EntryId, TransactionHash> old_entries{patient_table::old_entries};  // that are to go, each with its record

// Table 112: names the list token that a final block was seen to have in a hospital's entry (docs/protocol.md §7). No backup has
// it: MED says it again.
inline constexpr Table<Identity, Bytes32> hospital_entries{patient_table::hospital_entries};

// The records for which a full index has no room. Their hospitals list them all the same.
inline constexpr Table<TransactionHash, bool> index_overflow{patient_table::index_overflow};

constexpr std::size_t first_index_page = 64;  // entries that go to MED together with a new keyslot

// What a final block says of the index's size. It includes entries that this device does not know.
struct IndexSize {
  std::size_t entries = 0;
  bool is_extended = false;
};

// Her account on MED.
struct MedAccount {
  const NetworkId& net;
  const AggregateKey& key;
  bool is_extended = false;  // a final block has the extended index, so a call may have several operations
  [[nodiscard]] Bytes32 index_key() const;  // its name
};

// Draws a new VK, and makes a slot for it: whoever opened the one before does not read on (R10), and its tokens are worth nothing (R20). What the
// index had is written anew, by add_calls(); then the slot goes to the holders, then to MED; then the old entries go.
// Errors: Reject::template_unusable.
[[nodiscard]] Checked<StoreKeyslot> enrol_biometrics(WriteSet& step, const PatientSelf& self, std::span<const Template> scans,
                                                     std::vector<Identity> holders, Rng& rng);
// Puts a new VK and its slot in the place of those before, as enrol_biometrics() says.
void begin_vault(WriteSet& step, VaultKey key, OwnSlot slot, std::vector<Identity> holders);
// Whether the holders are to get the slot. One of version 1 or 2 replaces its predecessor there at once, so it waits until all
// entries stand on MED under the new VK.
[[nodiscard]] bool is_slot_due(const WriteSet& step);
// Notes that all holders have it.
void slot_is_held(WriteSet& step);
// Puts another hospital in place of a holder that has gone. The keyslot is due again, and so is the call that names its holders.
// A slot of version 3 is left as it is: patient_matching.h follows the members.
void replace_holder(WriteSet& step, const Identity& gone, const Identity& instead);
[[nodiscard]] std::optional<Vault> vault_of(const WriteSet& step);

// Lists the records that are to get an entry. A final block of MED has them, since what no doctor signed is never there; they were not erased, and
// no later record corrects or withdraws them, and the patient has not excluded them. Those that keep_best() left out are not listed.
[[nodiscard]] std::vector<HeldRecord> records_to_index(const WriteSet& step);
// Counts the records that the index can still take. MED refuses a call beyond that, and then every later one: even one that deletes.
[[nodiscard]] std::size_t room_in_index(const WriteSet& step, IndexSize size);
// Counts the entries that have to go before the hospitals' entries of a new keyslot fit.
[[nodiscard]] std::size_t shortage_in_index(const WriteSet& step, IndexSize size);
// Lists the records that have an entry, or may get one.
[[nodiscard]] std::vector<HeldRecord> indexable_records(const WriteSet& step);
// Takes these, the best first, and gives up those for which there will be no room. REQUIRES: no calls wait.
void keep_best(WriteSet& step, std::span<const HeldRecord> ranked, IndexSize size);
[[nodiscard]] std::size_t count_index_rows(const WriteSet& step, TableId table);
// Lists the records whose entries are final and to be written anew: those of release 0.1.0, those whose token is good for ever, and those whose
// record has a new number.
[[nodiscard]] std::vector<HeldRecord> records_to_write_anew(const WriteSet& step);
[[nodiscard]] bool is_entry_outdated(const WriteSet& step, const TransactionHash& htxm);
// Marks the entry of a record whose place changed, so that it is written anew: its token was of the old place.
void write_anew(WriteSet& step, const TransactionHash& htxm);
// An entry's earlier form serves until the new one is final, unless the record has moved to a successor or to a new link.
[[nodiscard]] bool is_found_by_entry(const WriteSet& step, const HeldRecord& record);
// Counts the records that a doctor would not find in an emergency, though he should.
[[nodiscard]] std::size_t count_outside_index(const WriteSet& step);
// Counts the records that an emergency would seek at a hospital that has gone.
[[nodiscard]] std::size_t count_stranded(const WriteSet& step);

struct RecordToIndex {
  HeldRecord record;
  clinical::Topics topics = 0;  // Their names are the entry's only keywords, because MED keeps every entry for ever.
  std::uint32_t version = 1;  // one above the entry's on MED, where there is one
};
// Returns false while a page of operations waits, or as many bytes as a recovery backup allows.
[[nodiscard]] bool has_room_for_entries(const WriteSet& step);
// Makes calls for MED: that the slot is held, if that is new; entries for these records, as far as `most` calls wait at a time. `next` is the
// number of the account's call after MED's newest final block. Errors: Reject::keyslot_unknown (no biometrics enrolled), and factors_of()'s.
[[nodiscard]] Checked<void> add_calls(WriteSet& step, const MedAccount& account, std::uint64_t next, std::span<const RecordToIndex> records,
                                      std::size_t most, Rng& rng);
// Lists the hospitals whose entries are to be compared with MED. A linked hospital has an entry, unless the patient has
// excluded it, or it does not know yet of an exclusion: it would list what is excluded.
[[nodiscard]] std::vector<Identity> hospital_entries_due(const WriteSet& step);
// Makes the call that writes or deletes a hospital's entry, unless `stored`, which a final block has, is right.
// REQUIRES: biometrics are enrolled.
void settle_hospital_entry(WriteSet& step, const MedAccount& account, std::uint64_t next, const Identity& hospital,
                           const std::optional<SealedEntry>& stored, Rng& rng);
struct StoredHospitalEntry {
  Identity hospital;
  std::optional<SealedEntry> stored;  // in a final block
};
// Makes the calls that switch to a held slot: entries for these records as far as they fit, and then one call with the
// hospitals' entries and the slot. So the earlier slot works until this one does. Errors: as add_calls().
[[nodiscard]] Checked<void> add_slot_calls(WriteSet& step, const MedAccount& account, std::uint64_t next,
                                           std::span<const RecordToIndex> records, std::span<const StoredHospitalEntry> hospitals,
                                           Rng& rng);
// Makes old entries of those whose records were erased, corrected, withdrawn or excluded.
void leave_out_replaced(WriteSet& step);
// Lists the old entries that are to go now: all, once the slot is final; before that only `shortage`. Excluded records
// come first, and hospitals last.
[[nodiscard]] std::vector<EntryId> entries_to_delete(const WriteSet& step, std::size_t shortage = 0);
// Makes a call for that. REQUIRES: MED has the entry, since it never takes a call that deletes another one, nor any after it.
void delete_entry(WriteSet& step, const MedAccount& account, std::uint64_t next, const EntryId& id, Rng& rng);
void delete_entries(WriteSet& step, const MedAccount& account, std::uint64_t next, std::span<const EntryId> ids, Rng& rng);
// Returns the operations of one of the wallet's own calls.
[[nodiscard]] std::vector<med::IndexOperation> operations_in(const Call& call);
// Lists the entries that the waiting calls write or delete.
[[nodiscard]] std::vector<EntryId> entries_in_calls(const WriteSet& step);
// Lists the calls in their order; they are the same bytes until they are final.
[[nodiscard]] std::vector<med::SignedCall> calls_to_submit(const WriteSet& step);
// Notes that a final block has the account's calls below this number.
void calls_are_final(WriteSet& step, std::uint64_t next);

// Lists the hospitals that are to take tokens of keyslots alone from now on (RetireTokens): the slot and all entries of their records are final.
[[nodiscard]] std::vector<Identity> hospitals_to_tell(const WriteSet& step);
// Notes that the hospital has it on disk.
void tokens_are_retired(WriteSet& step, const Identity& hospital);
[[nodiscard]] bool has_retired_tokens(const WriteSet& step, const Identity& hospital);

// Counts the records that the index names and the wallet lacks. A wallet recovered after a restore has no other trace of a loss.
[[nodiscard]] std::size_t count_missing_indexed(const WriteSet& step);

}  // namespace caduceus::roles::patient
