#include "core/roles/doctor/records/doctor_restore.h"

#include "core/roles/doctor/records/case_records.h"
#include "core/roles/doctor/records/doctor_cases.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus::roles {
namespace {

constexpr Table<Byte, Byte> restored_without_pin{doctor_table::restored_without_pin};  // one, under 0

}  // namespace

void note_restored_pin(WriteSet& step) {
  if (!has_pin(step)) step.put(restored_without_pin, Byte{0}, Byte{1});
}

bool is_restored_without_pin(const WriteSet& view) { return view.get(restored_without_pin, Byte{0}) && !has_pin(view); }

bool has_record_catalogue(const WriteSet& view) { return view.get(agent::reader_progress, Byte{0}).has_value(); }

void rebuild_catalogue(WriteSet& step, const DoctorSelf& self) {
  agent::count_change(step);
  const bool is_restored = step.get(restore_time, Byte{0}).has_value();
  const auto state = is_restored ? std::nullopt : std::optional(ItemState::current);
  for (const Identity& patient : met_among(step, {})) {
    if (is_restored) agent::add_authorship(step, self.licence.licence, patient);
  }
  for (const Identity& patient : patients_written_for(step)) {
    for (const Written& one : written_for(step, patient)) {
      if (one.record.place) agent::add_written(step, self.licence.licence, patient, one.htxm, one.record, state);
    }
  }
  for (const ReceivedGrant& grant : received_grants(step)) agent::add_grant(step, grant);
  for (const EmergencyCase& opened : open_cases(step)) agent::add_emergency(step, opened);
}

}  // namespace caduceus::roles
