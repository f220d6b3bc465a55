// Takes records into a hospital: from its doctors, and from a hospital that closed. One delivery of a doctor's is one
// batch of one patient's, under one signature (docs/protocol.md §5).
#pragma once

#include "core/crypto/catalogue_grant.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/messages/restore.h"
#include "core/roles/records/record_hold.h"
#include "core/threshold/proof.h"

namespace caduceus::roles {

// An upload whose bytes are all at the hospital.
struct UploadedRecord {
  Bytes32 body{};  // under which they are kept
  Bytes32 hash{};  // hEMR
  std::uint64_t size = 0;
  std::optional<RecordDigest> digest{};  // if it came in one piece; a wallet has the digest of no longer record
  AskedHold asked{};

  static auto fields(auto& self, auto visit) { return visit(self.body, self.hash, self.size, self.digest, self.asked); }
};

// What the hospital answered to a delivery, in case that it comes again.
struct TakenDelivery {
  Bytes32 delivery{};  // H of it
  Delivered answer;

  static auto fields(auto& self, auto visit) { return visit(self.delivery, self.answer); }
};

inline constexpr Table<TransactionHash, RecordDigest> record_digests{hospital_table::record_digests};
inline constexpr Table<std::pair<Identity, Slot>, TakenDelivery> taken_deliveries{hospital_table::taken_deliveries};  // by doctor and slot
inline constexpr Table<Identity, std::uint32_t> batches_of_patients{hospital_table::batches_of_patients};  // the newest one's number
// Holds a number under 0: up to it, batches of any patient may have been given out before the hospital was restored from a backup.
// Under 2 is the time of that restore, in units of batch_pace.
inline constexpr Table<Byte, std::uint32_t> batches_before_restore{hospital_table::batches_before_restore};
// Holds bodies that a delivery is about to make its own, and bodies that are being erased on order. A crash in between, or blobs whose
// service does not answer, leaves them here to be erased.
inline constexpr Table<Bytes32, Byte> bodies_in_doubt{hospital_table::bodies_in_doubt};
struct Doubt {
  static constexpr Byte delivery = 1, erasure = 2;  // what was under way
};

// Says whether a slot's epoch is near enough to now. Clocks differ, and a delivery may have had to wait; MED's own limit is twice as far, since
// the record still has to get there.
[[nodiscard]] bool is_timely(Epoch epoch, Time now, std::uint64_t length);
// Hashes what was signed and uploaded. Notes are left out: a hospital of release 0.1.0 was sent the same delivery without them.
[[nodiscard]] Bytes32 delivery_hash(const Deliver& delivery);
// Finds what was answered to this delivery before.
// Errors: slot_used, when another delivery came under its slot.
[[nodiscard]] Checked<std::optional<Delivered>> delivered_before(const WriteSet& step, const Deliver& delivery);

// Checks what can be seen of a delivery without its signatures: whose it is, that its slot may still be used, and that lines, uploads and
// words belong together.
// Errors: caller_other, request_licence, slot_device, slot_epoch, delivery_records.
struct DeliveryTerms {
  Identity employer;  // the hospital that the caller's account names
  std::uint64_t epoch_length = 600'000;  // ms
};
[[nodiscard]] Checked<void> check_delivery(const DeliveryTerms& terms, const Identity& caller, const Deliver& delivery,
                                           std::span<const UploadedRecord> uploads, Time now);

// Checks that no record of the group came before in another delivery, and that none stands in it twice.
// Errors: delivery_records.
[[nodiscard]] Checked<void> check_new(const WriteSet& step, const Identity& hospital, const RecordGroup& group);

// Checks that a record which is corrected or withdrawn is this patient's, and was written by the doctor who delivers.
// Errors: note_records; delivery_records, when there is not one note for each record.
[[nodiscard]] Checked<void> check_notes(const WriteSet& step, const Deliver& delivery);

// The number of the patient's next batch.
[[nodiscard]] std::uint32_t next_batch(const WriteSet& step, const Identity& patient);
// Notes that bodies are about to be stored. REQUIRES: this step is on disk before the bodies are made durable.
void expect_bodies(WriteSet& step, std::span<const UploadedRecord> uploads);

struct BatchParties {
  Identity patient, signer, hospital;
};
struct IncomingRecord {
  UploadedRecord upload;
  Time written;
  Text<0, 256> title;
  Text<1, 128> media_type;
  RecordNote note{};
};
// Stores checked records as the patient's next batch, and queues the messages about them. The caller queues them for MED.
// REQUIRES: `factors` are those of next_batch().
Delivered store_batch(WriteSet& step, const BatchParties& parties, std::span<const IncomingRecord> records,
                      std::vector<Secret<Scalar>> factors);

// Makes a checked delivery the patient's next batch, which waits to be published, and of which she is to hear. Another patient's delivery may
// have been taken while this one was verified, so what depends on the tables is checked again.
// REQUIRES: its signature and licence were verified; `batch` is next_batch(), and `factors` are those of that batch.
// Errors: those of delivered_before(), check_new() and check_notes(); nothing is written then.
[[nodiscard]] Checked<Delivered> take_delivery(WriteSet& step, const Identity& hospital, const Deliver& delivery,
                                               std::span<const UploadedRecord> uploads, std::uint32_t batch,
                                               std::vector<Secret<Scalar>> factors);

// Table 93 has the hospitals whose records this one has agreed to keep.
inline constexpr Table<Identity, Byte> taken_over{hospital_table::taken_over};
// Table 94 has the records that wait. Their places and factors mean nothing. Table 95 has them by patient.
inline constexpr Table<TransactionHash, HeldRecord> inherited_records{hospital_table::inherited_records};
inline constexpr Table<std::pair<Identity, TransactionHash>, Byte> inherited_by_patient{hospital_table::inherited_by_patient};

// Says whether the record is here: it waits, or is its patient's already.
[[nodiscard]] bool has_inherited(const WriteSet& step, const HandedRecord& record);
// A record of a hospital that closed (docs/protocol.md §14, "A hospital closes") waits here until its patient visits,
// and is then hers like any other, under a new place (hospital_readmission.h).
// Keeps a record whose bytes are here. REQUIRES: it is not here yet. Errors: Reject::record_hash if the bytes are not
// those of its terms; delivery_records if it is no patient's, or claims to be this hospital's own.
[[nodiscard]] Checked<void> inherit(WriteSet& step, const Identity& self, const HandedRecord& record, const UploadedRecord& body);
// Lets a record that waits do so for this patient: she may have replaced her keys since it came.
void readdress(WriteSet& step, const HandedRecord& record);

// Returns the first record after this htxM that a successor is to get: a patient's, or one that waits here; not one that is
// erased, nor a notice of the desk's.
[[nodiscard]] std::optional<HeldRecord> next_to_hand_over(const WriteSet& step, const std::optional<TransactionHash>& after);
// Makes the word to a patient, in English and Chinese. She reads it as a record of the desk's.
[[nodiscard]] std::string closing_notice(const Identity& hospital, const Identity& successor);

}  // namespace caduceus::roles
