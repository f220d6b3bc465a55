#include "core/roles/hospital/record_mail.h"

#include "core/roles/hospital/hospital_notifications.h"
#include "core/roles/hospital/hospital_patients.h"
#include "core/roles/hospital/hospital_tables.h"
#include "core/roles/own_pages.h"
#include "core/roles/record_origin.h"

namespace caduceus::roles {
namespace {

// What was mailed since the wallet last asked for its history.
struct MailedRecords {
  std::uint32_t count = 0;
  std::uint64_t bytes = 0;
  Time last{};  // when the last one was written

  static auto fields(auto& self, auto visit) { return visit(self.count, self.bytes, self.last); }
};
constexpr Table<Identity, MailedRecords> mailed_records{hospital_table::mailed_records};

bool admit_to_mail(WriteSet& step, const HeldRecord& record) {
  // A record with a note may have an allergy or a stop, and its copy in the mailbox outlives a restore of the hospital.
  constexpr std::uint32_t most_with_notes = 1024;
  constexpr std::uint64_t most_bytes = 32U << 20U;
  static_assert(most_bytes >= least_mailed_records * RecordNotice::most_inline);
  constexpr std::uint64_t pause = 3'600'000;  // ms; a message raises the patient's notification

  const auto mailed = step.get(mailed_records, record.patient);
  if (!mailed) return true;
  const bool has_room = mailed->count < (record.note.value ? most_with_notes : least_mailed_records) && mailed->bytes < most_bytes;
  if (!has_room && distance(mailed->last, record.terms.written) < pause) return false;
  const std::uint64_t size = record.size <= RecordNotice::most_inline ? record.size : 0;
  MailedRecords after{mailed->count, mailed->bytes, record.terms.written};
  if (has_room) after = {mailed->count + 1, mailed->bytes + size, record.terms.written};
  step.put(mailed_records, record.patient, after);
  return true;
}

}  // namespace

bool loads_pages(const WriteSet& step, const Identity& patient) { return step.get(mailed_records, patient).has_value(); }

void set_loads_pages(WriteSet& step, const Identity& patient, bool does) {
  const auto before = step.get(mailed_records, patient);
  if (!does && before) step.erase(mailed_records, patient);
  if (does && (!before || before->count > 0)) step.put(mailed_records, patient, MailedRecords{});
}

void mail_record(WriteSet& step, const TransactionHash& htxm, const HeldRecord& record) {
  if (origin_of(record.terms.doctor) == RecordOrigin::patient) {
    notify(step, {record.patient, NewRecord{htxm}});
  } else {
    if (!admit_to_mail(step, record)) return;
    announce(step, {record.patient, NewRecord{htxm}}, NotificationKind::record);
  }
  if (record.note.value) notify(step, {record.patient, NewNote{htxm}});
}

}  // namespace caduceus::roles
