// Finds the register entries that may belong to one person, so that nobody gets a second chart or another person's results.
#pragma once

#include <set>

#include "core/roles/people/patient_name.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

// Says so if the names are similar and the birth dates do not differ, or if the dates agree and one name is a variant of the other.
[[nodiscard]] bool may_be_same_person(const PatientName& person, const PatientName& known);

// Returns the entries with this birth date or none. Where those fill more than a page, the name finds the rest.
[[nodiscard]] std::set<Identity> possible_namesakes(const WriteSet& step, const PatientName& person);

}  // namespace caduceus::roles
