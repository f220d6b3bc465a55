// Tracks what a doctor's restored tables cannot know: a PIN that the backup lacks, and which of the doctor's own
// records were corrected or withdrawn after the backup.
#pragma once

#include "core/roles/doctor/doctor.h"

namespace caduceus::roles {

void note_restored_pin(WriteSet& step);
// Says whether the backup had no PIN, and the doctor has set none since.
[[nodiscard]] bool is_restored_without_pin(const WriteSet& view);

inline constexpr Table<Byte, Time> restore_time{doctor_table::restore_time};  // under 0, and also under
constexpr Byte restored_by_hospital = 1;

// Makes the tables of record_catalogue.h, unless they exist, from the grants, emergencies and written records.
void rebuild_catalogue(WriteSet& step, const DoctorSelf& self, Time now, Rng& rng);

}  // namespace caduceus::roles
