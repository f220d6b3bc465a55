// Keeps the patients' lists of name tags, and finds the records that have a tagged name (docs/protocol.md §17). A patient has at most one
// list for each reader, and one for emergencies. A file's analysis searches each record once for each list.
#pragma once

#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/messages/consent.h"

namespace caduceus::roles {

// Names the doctor or the care team's hospital of a list. None stands for emergencies.
using NameListReader = std::optional<Identity>;

[[nodiscard]] bool has_name_tags(const WriteSet& step, const Identity& patient, const NameListReader& reader);

// Returns, for each record of the file, its names to which a tag of this reader's list applies. A name is spelled as in the record's facts
// if the record states it, and is otherwise a run of its words. A record that still awaits its search has no value.
// REQUIRES: the file's facts were read.
[[nodiscard]] std::vector<std::optional<clinical::RecordFacts::Names>> tagged_names(const WriteSet& step, const PatientFile& file,
                                                                                    const NameListReader& reader);

}  // namespace caduceus::roles
