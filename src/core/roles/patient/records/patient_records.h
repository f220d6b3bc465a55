// Keeps the patient's records: what her hospitals and its writer told her of each, its bytes where they are not too
// long, and where it stands on MED (docs/protocol.md §5). A record counts as verified once a final block of MED has it;
// until then it is shown as what it is.
#pragma once

#include "core/crypto/vault.h"
#include "core/roles/letter.h"
#include "core/roles/patient/session/patient.h"
#include "core/roles/patient/session/patient_tables.h"

namespace caduceus::roles::patient {

// Names a record by its hospital and its place there.
struct RecordName {
  Identity hospital;
  RecordPlace place;

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.place); }
  friend auto operator<=>(const RecordName&, const RecordName&) = default;
};

// Where a record stands on MED, as the light client saw it last.
struct OnMed {
  MblockHash block{};
  Height height;
  bool is_final = false;

  static auto fields(auto& self, auto visit) { return visit(self.block, self.height, self.is_final); }
  friend bool operator==(const OnMed&, const OnMed&) = default;
};

struct HeldRecord {
  RecordNotice notice;  // its bytes stand in a table of their own
  std::optional<OnMed> on_med;
  std::optional<ErasureReceipt> erased;
  Tail<Identity> keeper{};  // the successor that has the record, if its hospital has closed

  static auto fields(auto& self, auto visit) { return visit(self.notice, self.on_med, self.erased, self.keeper); }
  [[nodiscard]] TransactionHash htxm() const { return hash_of(notice.terms); }
  [[nodiscard]] RecordName name() const { return {keeper.value.value_or(notice.terms.hospital), notice.place}; }
};
using RecordBytes = Blob<0, RecordNotice::most_inline>;

// Tables 63 to 66, 81 and 85.
inline constexpr Table<RecordName, HeldRecord> held_records{patient_table::held_records};
inline constexpr Table<TransactionHash, RecordBytes> record_bytes{patient_table::record_bytes};
inline constexpr Table<TransactionHash, RecordName> records_by_hash{patient_table::records_by_hash};
// Has the names that records had before a re-admission or a succession, since earlier grants use those.
inline constexpr Table<RecordName, TransactionHash> renumbered_records{patient_table::renumbered_records};
// Of a hospital's batch, n: once told, for ever.
inline constexpr Table<std::pair<Identity, std::uint32_t>, std::uint32_t> batch_sizes{patient_table::batch_sizes};
// That overtook the letter about their record.
inline constexpr Table<std::pair<Identity, TransactionHash>, ErasureReceipt> early_receipts{patient_table::early_receipts};
// H(Keyslot), counted from 0: all whose tokens stood in her index.
inline constexpr Table<std::uint32_t, Bytes32> token_slots{patient_table::token_slots};

// An upload that the patient has withdrawn. Its hospital has erased the title, too, so a new device or a wallet with new keys needs this to
// say which document a doctor had read before.
struct WithdrawnDocument {
  std::optional<RecordName> name;  // none under later keys
  Text<0, 256> title;

  static auto fields(auto& self, auto visit) { return visit(self.name, self.title); }
};
inline constexpr Table<TransactionHash, WithdrawnDocument> withdrawn_documents{patient_table::withdrawn_documents};  // by htxM

// Takes a hospital's word of a record, whose letter was verified. True: the record is new. Told again, nothing changes. Errors:
// Reject::letter_parties (the record of a hospital that this one has not taken over), visit_unknown, record_place (outside its batch, another n than before, or another record
// at this place), record_hash (of the bytes that came with it).
[[nodiscard]] Checked<bool> take_notice(WriteSet& step, const Identity& from, RecordNotice notice);
// Takes a receipt, which waits if she has not been told of its record yet. Errors: Reject::letter_parties, visit_unknown, signature_…
[[nodiscard]] Checked<void> take_erasure(WriteSet& step, const G1& ppub, const VerificationKey& hospital, const ErasureReceipt& receipt);
// Notes what the light client says now; nothing: no block has the record. One whose block is final stays as it is.
void seen_on_med(WriteSet& step, const RecordName& name, const std::optional<OnMed>& now);

[[nodiscard]] std::vector<HeldRecord> records_of(const WriteSet& step);
// Reads one row for each.
[[nodiscard]] std::vector<Identity> hospitals_with_records(const WriteSet& step);
// Errors: Reject::record_unknown.
[[nodiscard]] Checked<HeldRecord> record_at(const WriteSet& step, const RecordName& name);
// Computes the factors s_α^j of records of one hospital. REQUIRES: the places ascend. Errors: Reject::visit_unknown, record_unknown.
[[nodiscard]] Checked<std::vector<Secret<Scalar>>> factors_of(const WriteSet& step, const Identity& hospital,
                                                              std::span<const RecordPlace> places);
// Does the same for any records, in their order. Each link is decoded once, and each batch's chain is computed once.
[[nodiscard]] Checked<std::vector<Secret<Scalar>>> factors_by_name(const WriteSet& step, std::span<const RecordName> records);

// Remembers a keyslot, H(Keyslot), whose tokens stand in her index: readings by them are found for ever.
void remember_token_slot(WriteSet& step, const Bytes32& slot);
[[nodiscard]] std::vector<Bytes32> all_token_slots(const WriteSet& step);
struct RecordToken {
  RecordName name;
  SecretKey token;
};
// Computes every τ_j that a reading of her records can be marked by: for each record that of release 0.1.0, then one for each keyslot (R20).
[[nodiscard]] std::vector<RecordToken> tokens_of(const WriteSet& step, std::span<const Bytes32> slots);

// What the writers of the patient's records say of them (core/roles/letter.h, RecordNote): keywords for her index, and
// which earlier record one corrects or withdraws.
// Table 86, by the htxM of the record that the note came with.
inline constexpr Table<TransactionHash, RecordNote> record_notes{patient_table::record_notes};

[[nodiscard]] std::optional<RecordNote> note_of(const WriteSet& step, const TransactionHash& htxm);
// Whether another record of the same hospital corrects or withdraws this one.
[[nodiscard]] bool is_replaced(const WriteSet& step, const TransactionHash& htxm);

// Table 89, under keys that begin with a hospital: notes that overtook the letter of their record, or of the record that
// it replaces. Only what stands in record_notes counts.
inline constexpr Table<std::pair<Identity, TransactionHash>, RecordNote> early_notes{patient_table::early_notes};

}  // namespace caduceus::roles::patient
