// Says what the hospitals of an emergency have listed (docs/protocol.md §17).
#pragma once

#include "client/doctor/catalogue_client.h"
#include "client/doctor/doctor_session.h"
#include "core/clinical/chart.h"
#include "core/roles/doctor/doctor_cases.h"

namespace caduceus {

// Lists the case's rights, and reloads it. Returns why some hospitals did not answer. Errors: the disk fails.
[[nodiscard]] Result<std::vector<std::string>> list_case(DoctorSession& session, roles::EmergencyCase& opened,
                                                         const ListingOptions& options);

using CaseStatuses = std::map<std::pair<Identity, TransactionHash>, clinical::RecordStatus>;
// Returns the status of each record that the case covers now, by its hospital and htxM.
[[nodiscard]] CaseStatuses statuses_in_case(const DoctorSession& session, const roles::EmergencyCase& opened);
// Returns the entries of those that were neither corrected nor withdrawn, the most urgent first.
[[nodiscard]] std::vector<const IndexEntry*> live_entries(const DoctorSession& session, const roles::EmergencyCase& opened);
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
