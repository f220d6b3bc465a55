// Takes records into a hospital: from its doctors, from any doctor in an emergency, and from a hospital that closes, which hands them over.
#pragma once

#include "host/hospital/mail/record_letters.h"
#include "host/hospital/state/record_context.h"

namespace caduceus {

// What a hospital's doctors hand in (docs/protocol.md §5): the bytes of records, part by part, and the signed group that makes them a
// patient's. The records of a hospital that closes come the same way (§14).
class RecordDeliveries {
 public:
  RecordDeliveries(RecordContext& context, RecordLetters& letters, std::uint64_t hold_days);
  void start() { sweep(); }

  void on(RecordCall call, roles::Upload upload);
  void on(RecordCall call, roles::Deliver delivery);
  void on(const RecordCall& call, const roles::AskLinked& ask);

  using UploadId = std::pair<Identity, ByteArray<16>>;  // the doctor's
  struct Arriving {
    Bytes32 salt{};
    std::uint64_t size = 0;
    std::uint64_t bytes = 0;  // that are here
    std::optional<RecordWriter> writer;  // until all are
    std::optional<roles::UploadedRecord> whole;
    Time touched;
    bool is_taken = false;  // by a delivery, which is under way
    std::string_view document_type{};  // of a patient's upload, by its first bytes
    std::optional<RecordDigest> digest{};
    std::optional<roles::AskedHold> hold{};  // unless the whole body has to be read for it
  };
  // Errors: Reject::handover_unwanted, hospital_gone; visit_unknown for a patient whose records wait for new keys.
  [[nodiscard]] Checked<void> check_uploader(const Identity& caller) const;
  // Returns nullptr if there is no such upload.
  [[nodiscard]] const Arriving* find(const UploadId& id) const { return arriving_.contains(id) ? arriving_.at(id).get() : nullptr; }
  // Forgets an upload whose body has become a record's.
  void release(const UploadId& id) { arriving_.erase(id); }
  // Returns the hold that a record's labels ask for. Any thread may call it.
  [[nodiscard]] roles::AskedHold hold_for(ByteView record) const;
  // Erases a whole upload that was refused.
  void discard(const UploadId& id);

 private:
  static constexpr std::uint64_t life = 3'600'000;  // ms
  static constexpr std::size_t most_uploads = 8192;  // of a doctor
  static constexpr std::size_t most_open = 64;  // of these: what is not whole holds a descriptor
  static constexpr std::size_t most_of_patient = 4;

  // Errors: Reject::hospital_busy; for a patient also document_size, document_type; as uploads_allowed().
  [[nodiscard]] Checked<void> begin(const UploadId& id, const roles::Upload& first);
  // Returns how many uploads the caller may have here, if one of this size is allowed at all.
  // Errors: as employer_of(); for another hospital's doctor also Reject::caller_other without an emergency, and too_long.
  [[nodiscard]] Checked<std::size_t> uploads_allowed(const Identity& caller, std::uint64_t size) const;
  [[nodiscard]] bool may_begin(const Identity& uploader, std::size_t most) const;
  // Checks the author's standing and right to write. It counts the records of another hospital's doctor in the step.
  // Errors: as employer_of() and count_emergency_writes(); Reject::sup_behind.
  [[nodiscard]] Checked<void> admit_author(roles::WriteSet& step, const Identity& author, const roles::Deliver& delivery) const;
  void append(const RecordCall& call, const std::shared_ptr<Arriving>& arriving, roles::Upload upload);
  // All its bytes are here: they become durable.
  void finish(const RecordCall& call, const std::shared_ptr<Arriving>& arriving);
  // Runs on a worker. Errors: Reject::hospital_busy, record_damaged.
  [[nodiscard]] Checked<roles::AskedHold> read_hold(const Arriving& arriving, const Bytes32& id) const;
  // It is to come again, from its beginning.
  void give_up(const RecordCall& call, const std::shared_ptr<Arriving>& arriving, Reject reason);
  void check(const RecordCall& call, const Identity& employer, roles::Deliver delivery, std::vector<roles::UploadedRecord> uploads);
  void take(const RecordCall& call, const roles::Deliver& delivery, const std::vector<roles::UploadedRecord>& uploads, std::uint32_t batch,
            std::vector<Secret<Scalar>> factors);
  // Its uploads are free for another delivery.
  void give_back(const RecordCall& call, const roles::Deliver& delivery, Reject reason);
  [[nodiscard]] Checked<std::vector<roles::UploadedRecord>> uploads_of(const Identity& doctor, const roles::Deliver& delivery) const;
  // What nobody delivered goes.
  void sweep();
  void erase_bodies(const std::vector<Bytes32>& bodies);

  RecordContext& context_;
  RecordLetters& letters_;
  std::uint64_t hold_days_;
  std::map<UploadId, std::shared_ptr<Arriving>> arriving_;
};

}  // namespace caduceus
