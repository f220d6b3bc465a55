// Tracks what a doctor's restored tables cannot know: a PIN that the backup lacks, and which of the doctor's own
// records were corrected or withdrawn after the backup.
#pragma once

#include "core/roles/doctor/doctor.h"

namespace caduceus::roles {

void note_restored_pin(WriteSet& step);
// Says whether the backup had no PIN, and the doctor has set none since.
[[nodiscard]] bool is_restored_without_pin(const WriteSet& view);

// Keeps the doctor's current records in restored_records, until note_unconfirmed() takes the hospital's answer about them.
void note_restored_records(WriteSet& step, const Identity& hospital);
// Returns the delivered records that still wait for that answer, by patient.
[[nodiscard]] std::map<Identity, std::vector<TransactionHash>> unchecked_restored_records(const WriteSet& view, const Identity& hospital);

}  // namespace caduceus::roles
