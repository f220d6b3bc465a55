// Keeps each patient's stop key, and makes the stop tags of a catalogue or an excerpt with it (core/roles/emergency/stop_tags.h).
#pragma once

#include "core/roles/emergency/stop_tags.h"
#include "core/roles/hospital/consent/file_cover.h"

namespace caduceus::roles {

// Says whether all of the patient's hospitals have the key. Until then a stop has to pass, because its entry elsewhere would look current.
[[nodiscard]] bool is_stop_key_everywhere(const WriteSet& step, const Identity& patient);
// Erases the key when the patient's link ends.
void drop_stop_key(WriteSet& step, const Identity& patient);

// Returns nothing if the cover has no marks, or the patient has sent no key. A record that awaits its analysis has no tags.
// REQUIRES: the facts were read.
[[nodiscard]] std::optional<StopTags> stop_tags_of(const WriteSet& step, const PatientFile& file, const FileCover& cover);
// Says whether stop_tags_of() lacks the tags of such a record.
[[nodiscard]] bool stop_tags_await_analysis(const WriteSet& step, const PatientFile& file, const FileCover& cover);

}  // namespace caduceus::roles
