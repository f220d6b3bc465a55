// Signs and remembers the records that a doctor writes (docs/protocol.md §5): one signature over one visit's, under a
// slot that is used once (R5), over crashes too. The mark of a slot is on disk before its signature is made, and the
// whole delivery before anything of it leaves. So what was begun is delivered as it was signed, however often it takes.
#pragma once

#include <set>

#include "core/crypto/one_time_string.h"
#include "core/roles/doctor/session/doctor.h"
#include "core/roles/doctor/session/doctor_tables.h"
#include "core/roles/messages/records.h"

namespace caduceus::roles {

// A record that was read once and hashed. Its bytes stay in their file until the hospital has them.
struct RecordDraft {
  ByteArray<16> upload{};
  Bytes32 salt{};
  Bytes32 record{};  // hEMR under this salt
  std::uint64_t size = 0;  // of the EMR
  Text<0, 256> title;
  Text<1, 128> media_type;
  Text<1, 4096> file;  // where the bytes lie

  static auto fields(auto& self, auto visit) {
    return visit(self.upload, self.salt, self.record, self.size, self.title, self.media_type, self.file);
  }
};

// Says where a delivery goes that was signed in an emergency. Any hospital that accepts the emergency may take it instead.
struct EmergencyRoute {
  Identity hospital;  // for which it is signed
  bool is_unanswered = false;  // That hospital was sent the delivery, and may have stored it.

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.is_unanswered); }
};

// A delivery that is signed, and not known to be taken by the hospital.
struct PendingDelivery {
  Deliver deliver;
  List<RecordDraft, 4096, 1> drafts;  // in the order of the delivery's records
  std::optional<EmergencyRoute> route{};  // is stored in a table of its own; without it, the delivery goes to the doctor's hospital

  [[nodiscard]] const Identity& hospital(const DoctorSelf& self) const { return route ? route->hospital : self.hospital(); }
  [[nodiscard]] std::vector<TransactionHash> hashes(const DoctorSelf& self) const;
  [[nodiscard]] std::span<const RecordNote> notes() const;

  // The notes stand last, since release 0.1.0 kept deliveries without them.
  static auto fields(auto& self, auto visit) {
    auto& deliver = self.deliver;
    return visit(deliver.patient, deliver.group, deliver.licence, deliver.records, self.drafts, deliver.notes);
  }
};

// Tables 43 and 44.
inline constexpr Table<Byte, SlotMark> doctor_slots{doctor_table::doctor_slots};  // one, under 0
inline constexpr Table<Bytes32, PendingDelivery> doctor_deliveries{doctor_table::doctor_deliveries};  // by what was signed

// It has the keys of doctor_deliveries.
inline constexpr Table<Bytes32, EmergencyRoute> emergency_routes{doctor_table::emergency_routes};
// By hospital and htxM: when a record was written that another hospital stores, until it is final on MED.
inline constexpr Table<std::pair<Identity, TransactionHash>, Time> unpublished_outside{doctor_table::unpublished_outside};

// Draws an upload's id and a salt for a record, whose bytes hash() hashes under that salt.
[[nodiscard]] RecordDraft draft_record(const std::function<Bytes32(const Bytes32& salt)>& hash, Rng& rng);

// Takes a slot as SlotLedger::take() does, with the ledger's mark in this step. There is no slot until a step with the mark is on disk and
// SlotLedger::persisted() was told so.
[[nodiscard]] Checked<std::optional<ReservedSlot>> reserve_slot(WriteSet& step, SlotLedger& ledger, Time now, Time newest_sblock);

// Signs the delivery of these drafts to the route's hospital, or else to the doctor's own, and keeps it until forget_delivery().
// REQUIRES: 1 to 4,096 drafts; no notes, or one for each draft.
[[nodiscard]] PendingDelivery sign_delivery(WriteSet& step, const DoctorSelf& self, const Identity& patient,
                                            std::vector<RecordDraft> drafts, ReservedSlot slot, Time now, Rng& rng,
                                            std::vector<RecordNote> notes = {}, std::optional<EmergencyRoute> route = {});
// Signs the same records under another slot and the doctor's licence of now, and keeps this delivery in place of the one before. The records'
// hashes do not change. REQUIRES: the hospital refused the one before.
[[nodiscard]] PendingDelivery sign_again(WriteSet& step, const DoctorSelf& self, PendingDelivery before, ReservedSlot slot, Rng& rng);
// Does the same for another route. Another hospital gives the records other hashes, under which they are remembered from now on.
// REQUIRES: no hospital has stored the one before.
[[nodiscard]] PendingDelivery reroute(WriteSet& step, const DoctorSelf& self, const PendingDelivery& before,
                                      std::optional<EmergencyRoute> route, ReservedSlot slot, Rng& rng);
// Notes whether the route's hospital may have stored the delivery. REQUIRES: it has a route.
void note_unanswered(WriteSet& step, PendingDelivery& delivery, bool is_unanswered);
[[nodiscard]] std::vector<PendingDelivery> pending_deliveries(const WriteSet& step);
// Drops a delivery that the hospital has, or will never take.
void forget_delivery(WriteSet& step, const DoctorSelf& self, const PendingDelivery& delivery);

// What a hospital's refusal means for a delivery.
enum class RefusedDelivery : std::uint8_t {
  waits,  // The same delivery can be taken later.
  wants_bytes,  // The hospital does not have the records' bytes, or not any more.
  wants_signature,  // Slot or licence are too old by now: sign_again().
  is_over,  // It will never be taken, and nothing of it is in the chart.
};
[[nodiscard]] RefusedDelivery meaning_of(const Refusal& refusal);
// Says whether a refusal concerns only this hospital or this emergency, so that another one may still take the records.
[[nodiscard]] bool leaves_other_routes(const Refusal& refusal);

// What a doctor has written, as his agent remembers it: so that a record is written once, and can be corrected and
// withdrawn later.
struct WrittenRecord {
  Bytes32 digest{};  // of its bytes; zeros when it was signed by release 0.1.0
  Time written;
  Text<0, 256> title;
  std::optional<TransactionHash> replaces;
  bool withdraws = false;
  std::optional<RecordPlace> place;  // none until the hospital has the record
  Tail<Identity> outside{};  // the hospital for which it is signed, unless that is the doctor's own

  [[nodiscard]] const Identity& hospital(const Identity& home) const { return outside.value ? *outside.value : home; }
  static auto fields(auto& self, auto visit) {
    return visit(self.digest, self.written, self.title, self.replaces, self.withdraws, self.place, self.outside);
  }
};

// Tables 53 and 55.
inline constexpr Table<Bytes32, TransactionHash> written_digests{doctor_table::written_digests};
// By patient and htxM.
inline constexpr Table<std::pair<Identity, TransactionHash>, WrittenRecord> written_records{doctor_table::written_records};

// FormerRecord is what stays of a lost record once it, or its correction, has been signed again.
struct FormerRecord {
  bool is_corrected = false;
  std::optional<TransactionHash> replaces;

  static auto fields(auto& self, auto visit) { return visit(self.is_corrected, self.replaces); }
};
inline constexpr Table<Bytes32, FormerRecord> former_records{doctor_table::former_records};  // by digest

// The salt under which the bytes of this patient's records are hashed for table 53. Keys of tables are not sealed, so the hash must tell
// nothing to whoever has no `agent`, the key of the agent's tables: many records can be guessed.
[[nodiscard]] Secret<Bytes32> digest_salt(const SecretKey& agent, const Identity& patient);

// Remembers the records of a delivery that was just signed; `digests` are of their bytes, in their order.
void remember_signed(WriteSet& step, const DoctorSelf& self, const PendingDelivery& delivery, std::span<const Bytes32> digests);
// Remembers where the hospital put them, and drops the delivery.
void remember_delivered(WriteSet& step, const DoctorSelf& self, const PendingDelivery& delivery, const Delivered& delivered);
// Drops a delivery that the hospital will never take: its records can be written again.
void forget_refused(WriteSet& step, const DoctorSelf& self, const PendingDelivery& delivery);

struct Written {
  TransactionHash htxm{};
  WrittenRecord record;
};
// Lists what was written for a patient: what was delivered by place, then what waits.
[[nodiscard]] std::vector<Written> written_for(const WriteSet& step, const Identity& patient);
// Lists the patients for whom anything was written. An emergency brings no card, so the doctor has not met all of them.
[[nodiscard]] std::set<Identity> patients_written_for(const WriteSet& step);

// WrittenIndex answers questions about such a list without searching it. Each answer is null if there is no such record.
class WrittenIndex {
 public:
  // REQUIRES: the list outlives the index.
  explicit WrittenIndex(std::span<const Written> all);

  [[nodiscard]] const Written* find(const TransactionHash& htxm) const { return in(records_, htxm); }
  // Finds the record that corrects or withdraws this one.
  [[nodiscard]] const Written* successor_of(const TransactionHash& htxm) const { return in(successors_, htxm); }
  // Finds the first record that has these bytes. One that was withdrawn does not count: that may have been a mistake.
  [[nodiscard]] const Written* with_digest(const Bytes32& digest) const { return in(digests_, digest); }

 private:
  using Map = std::map<Bytes32, const Written*>;
  [[nodiscard]] static const Written* in(const Map& map, const Bytes32& key);

  Map records_, successors_, digests_;
};

}  // namespace caduceus::roles
