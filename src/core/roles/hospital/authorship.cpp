#include "core/roles/hospital/authorship.h"

#include "core/roles/hospital/hospital_readmission.h"
#include "core/roles/hospital/opaque_log.h"
#include "core/roles/record_origin.h"

namespace caduceus::roles {
namespace {

// By patient and LogEntry::number.
constexpr Table<std::pair<Identity, std::uint64_t>, Byte> author_reads{hospital_table::author_reads};

}  // namespace

Checked<void> check_author(const WriteSet& step, const Identity& hospital, const Licence& licence) {
  const bool is_person = origin_of(licence.doctor) == RecordOrigin::doctor && licence.doctor.name != desk().name;
  if (!is_person || (licence.hospital != hospital && !step.get(taken_over, licence.hospital))) return reject(Reject::caller_other);
  return {};
}

bool is_written_by(const RecordTerms& record, const Identity& hospital, const Licence& licence) {
  return record.doctor.name == licence.doctor.name && (licence.hospital == hospital || licence.hospital == record.hospital);
}

Identity file_name_of(const WriteSet& step, Identity patient) {
  while (auto next = step.get(replaced_patients, patient)) {
    if (const auto order = step.get(readmissions, patient); order && order->patient != patient) break;
    patient = *std::move(next);
  }
  return patient;
}

Checked<RecordsAsked> authored_records(const WriteSet& step, const AuthorRequest& request) {
  const Licence& licence = request.licence.licence;
  TRY_VOID(check_author(step, request.hospital, licence));
  RecordsAsked records = records_at(step, file_name_of(step, request.patient), request.records.items, request.time);
  const auto is_own = [&](const auto& one) { return is_written_by(one.second.terms, request.hospital, licence); };
  if (!std::ranges::all_of(records, is_own)) return reject(Reject::grant_records);
  TRY_VOID(check_any_is_here(records));
  return records;
}

void record_author_read(WriteSet& step, const AuthorRequest& request, Time now) {
  if (log_if_held(step, file_name_of(step, request.patient), request, request.records.items, now)) return;
  const Identity patient = present_name(step, request.patient);
  step.put(author_reads, {patient, AccessLog(step).add(patient, request, now).number}, Byte{1});
}

std::vector<LogEntry> author_reads_of(const WriteSet& step, const Identity& patient, const AskAuthorReads& ask) {
  std::vector<LogEntry> entries;
  // A gap in the log must not make a full page look like the last one.
  for (std::uint64_t after = ask.after; entries.size() <= AuthorReads::most;) {
    std::vector<std::uint64_t> numbers;
    step.for_each_from(author_reads, encode(patient), encode(std::pair(patient, after)), [&](const auto& key, Byte /*value*/) {
      if (key.second != after) numbers.push_back(key.second);
      return entries.size() + numbers.size() <= AuthorReads::most;
    });
    if (numbers.empty()) break;
    for (const std::uint64_t number : numbers) {
      if (auto entry = step.get(log_entries, number)) entries.push_back(*std::move(entry));
    }
    after = numbers.back();
  }
  return entries;
}

}  // namespace caduceus::roles
