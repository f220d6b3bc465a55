// Searches a hospital's records and patients on search_index.h. A page takes bounded work, so it may have fewer rows
// than were asked for, or none, and still a cursor.
#pragma once

#include "core/roles/messages/patients.h"
#include "core/roles/people/representation.h"

namespace caduceus::roles {

// Returns the newest first, unless it searches by htxM. REQUIRES: has_search_index().
[[nodiscard]] ConsolePage<FoundRecord> search_records(const WriteSet& step, const SearchRecords& search);

// Without a filter, those with the newest record come first. With one, those whose number or id was typed do, even beyond `most`.
// REQUIRES: has_search_index().
[[nodiscard]] ConsolePage<FoundPatient> search_patients(const WriteSet& step, const SearchPatients& search);

// REQUIRES: has_search_index().
[[nodiscard]] ConsolePage<FoundPatient> describe_patients(const WriteSet& step, std::span<const Identity> patients);

// Of unconfirmed keys, returns those first that were listed last. REQUIRES: has_search_index().
[[nodiscard]] ConsolePage<FoundPatient> list_unconfirmed(WriteSet& step, const ListUnconfirmed& list, Time now);

}  // namespace caduceus::roles
