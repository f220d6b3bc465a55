// Brings records that were signed to their hospital (docs/protocol.md §5), now or with a later operation.
// Until the hospital has them, their bytes are in DIR/unsent, an encrypted file each, so that the doctor may move or
// delete the files that they were written from.
#pragma once

#include "client/doctor/session/doctor_session.h"
#include "client/operation/command.h"
#include "client/operation/report.h"
#include "core/crypto/one_time_string.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "host/files/data_file_io.h"

namespace caduceus {

// Each slot for a doctor's signatures is used once, whatever happened to his folder (docs/protocol.md §3 R5).
// Takes a slot that no signature was made under, on this device or, as far as MED knows, on a copy of its folder.
// Failure: SUP or MED cannot be reached, or the clock is wrong.
[[nodiscard]] Result<ReservedSlot> take_slot(DoctorSession& session);

// Opens the bytes of a record. Failure: they cannot be read, are too long for a record, or have another size than this one.
[[nodiscard]] Result<DataFileReader> open_record_file(const DataFile& file, std::optional<std::uint64_t> size = {});

// Makes an empty folder for temporary files that are about to be written as records. REQUIRES: drop_unsent() follows, once
// they are kept or refused.
[[nodiscard]] Result<std::filesystem::path> make_scratch(DoctorSession& session);
// Makes such a folder with one temporary file in it.
[[nodiscard]] Result<DataFile> make_scratch_file(DoctorSession& session, const std::string& name, ByteView bytes);
// Encrypts a draft's bytes into a durable file, which the draft names then. Failure: they are not the bytes that it has hashed.
[[nodiscard]] Result<void> keep_file(DoctorSession& session, const DataFile& from, roles::RecordDraft& draft);
// Returns that file.
[[nodiscard]] DataFile file_of(const DoctorSession& session, const roles::RecordDraft& draft);
// Erases files that no delivery waits with.
void drop_unsent(DoctorSession& session);

// Whether the hospital was asked for this delivery before. If so it may have the records, or a part of their bytes.
enum class Delivery : std::uint8_t { first, again };

// Returns "1.2" for a record at the doctor's hospital, and "h1:1.2" for one at another.
[[nodiscard]] std::string written_number(const DoctorSession& session, const Identity& hospital, const RecordPlace& place);
// Says that the patient has not added the doctor's hospital, and where to record instead.
[[nodiscard]] Message not_linked_in_words(const DoctorSession& session);

// Delivers what was signed, and remembers the records' places. Errors: it is kept, and a later operation sends it; or
// the hospital will never take it, and nothing of it is in the chart. The message says which. It may sign `pending` anew, in an emergency
// also for another hospital.
[[nodiscard]] Result<roles::Delivered> deliver(DoctorSession& session, roles::PendingDelivery& pending, Delivery which);
// Finds the delivery with which this record waits, if that was signed in an emergency.
[[nodiscard]] std::optional<roles::PendingDelivery> waiting_in_emergency(const DoctorSession& session, const TransactionHash& htxm);
// Forgets a delivery with its records and their copies. REQUIRES: no hospital has stored it.
[[nodiscard]] Result<void> discard_delivery(DoctorSession& session, const roles::PendingDelivery& pending);

constexpr std::uint64_t any_size = ~std::uint64_t{0};
// Delivers what earlier operations signed, and tells which records are in the chart now. Those of more than so many
// bytes wait for an operation that has the time. Errors: something waits still, or is refused for good.
[[nodiscard]] Result<void> deliver_waiting(DoctorSession& session, std::uint64_t most_bytes = any_size);

constexpr std::uint64_t quickly_sent = 8'000'000;  // bytes
// Does the same before an operation that has work of its own, which does not depend on it. What goes wrong is among the
// report's troubles.
void deliver_first(DoctorSession& session, Report& report, std::uint64_t most_bytes = quickly_sent);

// The input of an operation that shows what this computer has, and delivers first unless it is offline.
struct OfflineInput {
  bool is_offline = false;

  void declare(const Command& command) {
    command.add_flag("--offline", is_offline, "Use only local data, without contacting the network"_t);
  }
  void deliver_first(DoctorSession& session, Report& report) const {
    if (!is_offline) caduceus::deliver_first(session, report);
  }
};

}  // namespace caduceus
