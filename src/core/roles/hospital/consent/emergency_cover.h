// Decides which of a patient's records an emergency covers (docs/protocol.md §7). It leaves out what the patient has hidden from
// emergencies, and each record that repeats a name which only those have. Catalogues, reads, hand-overs and excerpts all ask here.
// For a patient who hides nothing, it runs no judge and waits for no analysis.
#pragma once

#include "core/roles/hospital/consent/file_cover.h"

namespace caduceus::roles {

// `reader` is the doctor; an excerpt has none. A record that is held back as `unreadable` is a gap of which the reader is told.
// REQUIRES: the facts were read.
[[nodiscard]] FileCover emergency_cover(const WriteSet& step, const PatientFile& file, const std::optional<Identity>& reader);

// Returns the records that emergency_cover() leaves out. It reads the facts itself, and only if the patient hides something.
[[nodiscard]] std::set<RecordPlace> left_out_of_emergency(const WriteSet& step, const PatientFile& file,
                                                          const std::optional<Identity>& reader);

}  // namespace caduceus::roles
