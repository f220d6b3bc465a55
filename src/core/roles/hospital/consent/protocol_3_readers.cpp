#include "core/roles/hospital/consent/protocol_3_readers.h"

#include <set>

#include "core/roles/grant_messages.h"
#include "core/roles/hospital/consent/emergency_cover.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/opaque_log.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "core/roles/logged_entry.h"

namespace caduceus::roles {
namespace {

// Returns who has asked for each of the patient's records, by the access log: when first in an emergency, or 0 if with consent.
using Readings = std::map<RecordPlace, std::map<Identity, Time>>;

Readings readings_of(const WriteSet& step, const Identity& patient) {
  constexpr Table<std::uint64_t, LoggedEntry> unverified_entries{hospital_table::log_entries};
  std::vector<std::uint64_t> numbers = opaque_emergency_reads(step, patient);
  step.for_each_under(log_of_patients, encode(patient), [&](const auto& /*key*/, std::uint64_t number) { numbers.push_back(number); });
  Readings all;
  for (const std::uint64_t number : numbers) {
    const auto entry = step.get(unverified_entries, number);
    if (!entry) continue;
    if (const auto* const granted = std::get_if<LoggedGrantRequest>(&entry->request)) {
      if (is_catalogue_grant(granted->policy)) continue;  // A status would name a version that is held back.
      for (const RecordPlace& place : granted->records.items) all[place][granted->licence.licence.doctor] = Time(0);
    } else {
      const auto& emergency = std::get<LoggedEmergencyRequest>(entry->request);
      for (const RecordPlace& place : emergency.scope.records.items) all[place].emplace(emergency.licence.licence.doctor, entry->time);
    }
  }
  return all;
}

// Says what one doctor may have been given of a patient's file.
class GivenRecords {
 public:
  GivenRecords(const WriteSet& step, const Identity& hospital, const Identity& patient, const Identity& doctor)
      : doctor_(doctor),
        file_(step, hospital, patient, PatientFile::Facts::skipped),
        left_out_(left_out_of_emergency(step, file_, doctor)) {
    for (const FileRecord& record : file_.records()) {
      const auto since = hidden_since(record);
      if (since) first_hiding_ = std::min(*since, first_hiding_.value_or(*since));
    }
  }

  // Whoever named the record in an emergency after it was left out was not given it. A repeat may be left out since the first hiding.
  [[nodiscard]] bool has(const HeldRecord& record, const Readings& readings) const {
    const auto time = time_of_reading(record, readings);
    if (!time || *time == Time(0) || !left_out_.contains(record.place)) return time.has_value();
    return *time < file_.at(record.place).excluded_since.value_or(first_hiding_.value_or(Time(0)));
  }

  // The status for an emergency names no correction that is left out.
  [[nodiscard]] StatedStatus status_of(const HeldRecord& record, bool is_for_emergency) const {
    StatedStatus status = file_.revisions().status_of(record.terms);
    const auto is_correction = [&](const RecordPlace& place) { return file_.at(place).htxm == status.corrected_by; };
    if (is_for_emergency && status.corrected_by && std::ranges::any_of(left_out_, is_correction)) status.corrected_by.reset();
    return status;
  }

  [[nodiscard]] std::optional<Time> time_of_reading(const HeldRecord& record, const Readings& readings) const {
    const auto found = readings.find(record.place);
    return found != readings.end() && found->second.contains(doctor_) ? std::optional(found->second.at(doctor_)) : std::nullopt;
  }

 private:
  [[nodiscard]] std::optional<Time> hidden_since(const FileRecord& record) const {
    if (!record.is_hidden_as_repeat) return record.excluded_since;
    return file_.set_since(hidden_as_repeat_subject(file_.revisions().first_version(record.htxm)));
  }

  Identity doctor_;
  PatientFile file_;
  std::set<RecordPlace> left_out_;
  std::optional<Time> first_hiding_;
};

// Adds the patient's erased records of which the doctor may have a copy.
void add_erased(const WriteSet& step, const Identity& hospital, const Identity& doctor, const Identity& patient, EndedRights& ended) {
  std::vector<TransactionHash> erased;
  step.for_each_under(erased_records, encode(patient), [&](const auto& key, Byte /*value*/) { erased.push_back(key.second); });
  if (erased.empty()) return;
  const Readings readings = readings_of(step, patient);
  const GivenRecords given(step, hospital, patient, doctor);
  for (const TransactionHash& htxm : erased) {
    const auto record = step.get(held_records, htxm);
    if (!record || ended.erased.items.size() == EndedRights::most_erased) continue;
    const bool has_read = record->patient == patient && given.has(*record, readings);
    if (has_read || record->terms.doctor == doctor) ended.erased.items.push_back(htxm);
  }
}

}  // namespace

std::vector<StatedStatus> statuses_for(const WriteSet& step, const Identity& hospital, const Identity& doctor, const AskStatuses& ask) {
  constexpr std::size_t most_files = 4;  // a request is about one person, whose records may be moving to new keys
  const auto readings = readings_of(step, ask.patient);
  std::map<Identity, GivenRecords> files;
  std::vector<StatedStatus> all;
  for (const TransactionHash& htxm : ask.records.items) {
    const auto record = step.get(held_records, htxm);
    if (!record) continue;
    // An author takes silence for a loss, so is answered also after either has replaced their keys.
    const bool is_author = record->terms.doctor.role == doctor.role && record->terms.doctor.name == doctor.name;
    const bool was_read = record->patient == ask.patient && readings.contains(record->place);
    if (!is_author && !was_read) continue;
    if (files.size() == most_files && !files.contains(record->patient)) continue;
    const GivenRecords& given = files.try_emplace(record->patient, step, hospital, record->patient, doctor).first->second;
    if (is_author || given.has(*record, readings))
      all.push_back(given.status_of(*record, !is_author && given.time_of_reading(*record, readings) != Time(0)));
  }
  return all;
}

EndedRights ended_rights(const WriteSet& step, const Identity& hospital, const Identity& doctor, const AskEnded& ask) {
  EndedRights ended;
  std::set<Identity> seen;
  for (const PolicyKey& right : ask.rights.items) {
    if (is_revoked(step, right)) ended.revoked.items.push_back(right.second);
    if (step.get(erased_records, {hospital, right.second}) && ended.erased.items.size() < EndedRights::most_erased)
      ended.erased.items.push_back(right.second);
    if (seen.insert(right.first).second) add_erased(step, hospital, doctor, right.first, ended);
  }
  return ended;
}

Checked<EndedRights> handle(const RequestContext& context, const AskEnded& request) {
  return with_lapsed_grants(context.step, request, ended_rights(context.step, context.self, context.caller, request), context.now);
}

EndedRights with_lapsed_grants(const WriteSet& step, const AskEnded& ask, EndedRights ended, Time now) {
  for (const PolicyKey& right : ask.rights.items) {
    const auto memory = has_representation_ended(step, right.first, now) ? step.get(grant_memories, right) : std::nullopt;
    if (memory && !memory->revoked) ended.revoked.items.push_back(right.second);
  }
  return ended;
}

}  // namespace caduceus::roles
