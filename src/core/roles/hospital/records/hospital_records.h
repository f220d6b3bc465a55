// Keeps a hospital's records: what it knows of each beside its bytes, which lie elsewhere, sealed under a key of their
// own (host/hospital/state/record_store.h).
#pragma once

#include "core/roles/hospital/state/tables.h"
#include "core/roles/messages/records.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

struct HeldRecord {
  Identity patient;
  RecordPlace place;
  RecordTerms terms;  // htxM = hash_of(terms)
  std::uint32_t batch_size = 1;  // n
  Bytes32 body{};  // names the record's bytes in the record store
  Text<0, 256> title;
  Text<1, 128> media_type;
  std::uint64_t size = 0;  // of the EMR
  Secret<Scalar> factor;  // s_α^j
  Blob<0, 65'536> proof;  // InBundle of its bundle, once there is one
  bool is_erased = false;  // then title, factor, keywords and bytes are gone
  Tail<RecordNote> note{};  // the writer's, if he wrote one

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.place, self.terms, self.batch_size, self.body, self.title, self.media_type, self.size, self.factor,
                 self.proof, self.is_erased, self.note);
  }
};

// Proves under which bundle's root a record stands: RecordHead::proof holds it. Which block has the bundle, whoever reads the record asks MED.
struct InBundle {
  BundleHead bundle;
  MerkleProof path;
  static auto fields(auto& self, auto visit) { return visit(self.bundle, self.path); }
};

// Tables 16 and 17.
inline constexpr Table<TransactionHash, HeldRecord> held_records{hospital_table::held_records};
inline constexpr Table<std::pair<Identity, RecordPlace>, TransactionHash> records_by_place{hospital_table::records_by_place};

// Returns a patient's record with its htxM. Errors: record_unknown, record_erased.
[[nodiscard]] Checked<std::pair<TransactionHash, HeldRecord>> record_at(const WriteSet& step, const Identity& patient,
                                                                        const RecordPlace& place);

using RecordsAsked = std::vector<std::pair<TransactionHash, HeldRecord>>;
// Returns the records at these places, in their order, as a request of this time is answered. The same request gets the same bytes whenever it
// comes (§6), so a bundle's proof is there only if the bundle was closed before any hospital could answer the request. A place where there is no
// record has one that is erased, under no htxM. A hidden record counts as erased.
[[nodiscard]] RecordsAsked records_at(const WriteSet& step, const Identity& patient, std::span<const RecordPlace> places, Time asked);
// Checks that something can be given. Errors: record_erased, record_unknown when there is none of these records.
[[nodiscard]] Checked<void> check_any_is_here(const RecordsAsked& records);

// Table 29.
inline constexpr Table<TransactionHash, ErasureReceipt> erasure_receipts{hospital_table::erasure_receipts};

// A record is destroyed on order (docs/protocol.md §5, R9): its key and salt first, by whoever keeps its bytes; then
// what else is known of it.
// Where its bytes are; nothing when it was erased: erasure_receipts has the receipt. Reject::record_unknown.
[[nodiscard]] Checked<std::optional<Bytes32>> body_to_erase(const WriteSet& step, const TransactionHash& htxm);
// The bytes are gone, and the receipt says so. The patient gets it.
void record_erasure(WriteSet& step, const ErasureReceipt& receipt);

// A record has a doctor. The desk's notices have this name there, which no hospital hires.
[[nodiscard]] Identity desk();
[[nodiscard]] inline bool is_notice(const HeldRecord& record) { return record.terms.doctor == desk(); }

// Returns the factors of so many records from the patient's batch `first` on. No batch has more than most_records_in_batch.
[[nodiscard]] std::vector<Secret<Scalar>> new_factors(const InitialFactors& initial, std::uint32_t first, std::size_t records);

}  // namespace caduceus::roles
