// Says what the hospitals of an emergency have listed (docs/protocol.md §17).
#pragma once

#include "client/doctor/records/catalogue_client.h"
#include "client/doctor/session/doctor_session.h"
#include "core/clinical/merge/chart.h"
#include "core/roles/doctor/records/case_records.h"

namespace caduceus {

// Finds an open case by the beginning of its id. Errors: there is none, or there are several.
[[nodiscard]] Result<roles::EmergencyCase> case_named(const DoctorSession& session, const std::string& text);

// Lists the case's rights, and reloads it. Returns why some hospitals did not answer. Errors: the disk fails.
[[nodiscard]] Result<std::vector<Message>> list_case(DoctorSession& session, roles::EmergencyCase& opened, const ListingOptions& options);

// Asks the holders again for the excerpts of the case's silent hospitals, since the patient may have hidden a record or ended the access.
// Errors of both: the disk fails.
[[nodiscard]] Result<void> refresh_case_excerpts(DoctorSession& session, const roles::EmergencyCase& opened);
// If the patient has reported this access, deletes the copies that no other right covers.
[[nodiscard]] Result<void> delete_barred_copies(DoctorSession& session, const roles::EmergencyCase& opened);

struct CaseEntry : roles::agent::CaseRecord {
  clinical::RecordStatus status = clinical::RecordStatus::unknown;
  roles::agent::LoadOrder order{};
  bool is_here = false;  // by any right
  bool is_read = false;  // by this case
  bool was_missed = false;
  bool corrects_copy = false;  // It replaces a record that the doctor has read.

  [[nodiscard]] bool has_ended() const {
    return status == clinical::RecordStatus::corrected || status == clinical::RecordStatus::withdrawn;
  }
  // Says whether it is such a correction, or may be FHIR. Without a list, only the index's topics can say that it is not.
  [[nodiscard]] bool is_for_summary() const;
};
// Returns the records that the case covers now, the most urgent first.
[[nodiscard]] std::vector<CaseEntry> case_entries(const DoctorSession& session, const roles::EmergencyCase& opened);

using ListStateName = OneOf<"answered", "no_answer", "older_release", "not_asked">;
struct HospitalStanding {
  std::string hospital;    // empty: the sentence is about all
  ListStateName state;
  Time as_of;
  clinical::SourceFinding finding;
  std::string text;
};
// An emergency can end before its time, as when the patient reports it or changes their card.
using CaseStateName = OneOf<"open", "reported", "ended">;
[[nodiscard]] CaseStateName state_of_case(const roles::WriteSet& view, const roles::EmergencyCase& opened);
// Says of each hospital that the index names whether it has answered, and when. Without `names` the texts have short names.
[[nodiscard]] std::vector<HospitalStanding> standings_of(const roles::WriteSet& view, const roles::EmergencyCase& opened, Language language,
                                                         const Session* names = nullptr);

}  // namespace caduceus
