#include "core/roles/hospital/records/readers.h"

#include "core/roles/hospital/records/opaque_log.h"
#include "core/roles/logged_entry.h"

namespace caduceus::roles {

Readings readings_of(const WriteSet& step, const Identity& patient) {
  constexpr Table<std::uint64_t, LoggedEntry> unverified_entries{hospital_table::log_entries};
  std::vector<std::uint64_t> numbers = opaque_emergency_reads(step, patient);
  step.for_each_under(log_of_patients, encode(patient), [&](const auto& /*key*/, std::uint64_t number) {
    numbers.push_back(number);
    return true;
  });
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

std::set<Identity> readers_of(const HeldRecord& record, const Readings& readings, const PatientFile& file) {
  const auto found = readings.find(record.place);
  if (found == readings.end()) return {};
  const Time until = file.at(record.place).excluded_since.value_or(Time(UINT64_MAX));
  std::set<Identity> all;
  for (const auto& [doctor, time] : found->second) {
    if (time == Time(0) || time < until) all.insert(doctor);
  }
  return all;
}

}  // namespace caduceus::roles
