// Keeps each hospital's lists of name tags in step with the patient's records and consents (core/roles/patient/consent/name_lists.h).
#pragma once

#include <set>
#include <vector>

#include "client/patient/consent/judged_records.h"

namespace caduceus {

// Returns the hospitals that do not themselves hide all that sensitive records hide from the reader of this choice.
[[nodiscard]] std::set<Identity> concerned_hospitals(const roles::WriteSet& step, const JudgedRecords& judged,
                                                     const roles::patient::ConsentChoice& choice);

// What became of the concerned hospitals at which a choice was to follow.
struct ConcernedHospitals {
  std::set<Identity> told{};  // that have acknowledged their list
  std::set<Identity> untold{};  // because the patient did not agree
  std::set<Identity> unconfirmed{};
};
// Prepares the hospitals for a new grant that follows. The choice stops following at a concerned hospital that does not have its list.
[[nodiscard]] ConcernedHospitals prepare_hospitals(Wallet& wallet, const JudgedRecords& judged, bool may_tell,
                                                   roles::patient::ConsentChoice& choice);

// Updates the lists of all open consents, and those for emergencies. It pauses a concerned hospital that may not be told, and takes back
// the moved copies of records that the patient left out. `judged` may be null if no record is sensitive or moved, and no list has a name.
[[nodiscard]] Result<void> update_name_lists(roles::WriteSet& step, const JudgedRecords* judged, Time now, Rng& rng);
// Does that if records or choices have changed, and sends the choices and lists that the hospitals lack.
void look_after_name_lists(Wallet& wallet, std::vector<Message>& troubles);
// Says whether the hospital has acknowledged the present list.
[[nodiscard]] bool has_name_list(const roles::WriteSet& step, const roles::patient::NameListKey& key);

}  // namespace caduceus
