// Completes an emergency with what hospitals have that the patient's index lacks (docs/protocol.md §7, "A hospital's list").
#pragma once

#include "client/doctor/doctor_session.h"
#include "client/doctor/hospital_watch.h"
#include "core/clinical/chart.h"
#include "core/roles/doctor/doctor_cases.h"

namespace caduceus {

// Asks all hospitals that have an entry of their own at once, and keeps the case with what they list. Returns why
// those that did not answer did not. The unreachable ones are not waited for. Errors: the disk fails.
[[nodiscard]] Result<std::vector<std::string>> ask_for_lists(DoctorSession& session, roles::EmergencyCase& opened, HospitalWatch& watch,
                                                             const std::set<Identity>& unreachable);

// Returns a case's entries without those that were corrected or withdrawn, the most urgent first.
[[nodiscard]] std::vector<const IndexEntry*> live_entries(const roles::WriteSet& view, const roles::EmergencyCase& opened);
// Returns the case's hospital that keeps this entry's record, or null if it has no entry of its own.
[[nodiscard]] const roles::CaseHospital* hospital_of(const roles::EmergencyCase& opened, const IndexEntry& entry);
// Says whether a record may be FHIR. Without a list, only a title that ends like a file's name says that it is not.
[[nodiscard]] bool is_for_summary(const roles::EmergencyCase& opened, const IndexEntry& entry);

using ListStateName = OneOf<"answered", "no_answer", "older_release", "not_asked">;
struct HospitalStanding {
  std::string hospital;    // empty: the sentence is about all
  ListStateName state;
  Time as_of;
  clinical::Coverage coverage;
};
// Says of each hospital that the index names whether it has answered, and when. Without `names` the texts have short names.
[[nodiscard]] std::vector<HospitalStanding> standings_of(const roles::EmergencyCase& opened, Language language,
                                                         const Session* names = nullptr);

}  // namespace caduceus
