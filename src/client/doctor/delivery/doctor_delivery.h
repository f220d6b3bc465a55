// Brings records that were signed to their hospital (docs/protocol.md §5), now or with a later operation.
// Until the hospital has them, their bytes lie in DIR/unsent, a file each, so that whoever wrote them may move or
// delete what he wrote them from.
#pragma once

#include <fstream>

#include "client/doctor/session/doctor_session.h"
#include "client/operation/command.h"
#include "client/operation/report.h"
#include "core/crypto/one_time_string.h"
#include "core/roles/doctor/records/doctor_deliveries.h"

namespace caduceus {

// Each slot for a doctor's signatures is used once, whatever happened to his folder (docs/protocol.md §3 R5).
// Takes a slot that no signature was made under, on this device or, as far as MED knows, on a copy of its folder.
// Failure: SUP or MED cannot be reached, or the clock is wrong.
[[nodiscard]] Result<ReservedSlot> take_slot(DoctorSession& session);

// A file that is read piece by piece, as many bytes as it had in the beginning.
class RecordFile {
 public:
  // Failure: it cannot be read, or has another size than this one.
  [[nodiscard]] static Result<RecordFile> open(const std::filesystem::path& path, std::optional<std::uint64_t> size = {});
  [[nodiscard]] std::uint64_t size() const { return size_; }
  // Reads at most so many bytes from there on. Failure: it changed meanwhile.
  [[nodiscard]] Result<SecretBytes> read(std::uint64_t offset, std::size_t most);

 private:
  RecordFile(std::filesystem::path path, std::uint64_t size) : path_(std::move(path)), in_(path_, std::ios::binary), size_(size) {}

  std::filesystem::path path_;
  std::ifstream in_;
  std::uint64_t size_;
};

// A folder for files that are about to be written as records. REQUIRES: drop_unsent() follows, once they are kept or refused.
[[nodiscard]] Result<std::filesystem::path> make_scratch(DoctorSession& session);
// Keeps a draft's file, of which the draft has the new place then. It is a link where the file system allows it, else a copy.
[[nodiscard]] Result<void> keep_file(DoctorSession& session, roles::RecordDraft& draft);
// Where a draft's bytes lie.
[[nodiscard]] std::filesystem::path file_of(const DoctorSession& session, const roles::RecordDraft& draft);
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
