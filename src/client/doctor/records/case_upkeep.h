// Does the work of an open emergency that concerns hospitals without an entry in its index (docs/protocol.md §4 and §7).
#pragma once

#include "client/doctor/session/doctor_session.h"
#include "core/roles/doctor/records/doctor_cases.h"

namespace caduceus {

// Looks on MED for the entries of hospitals that the patient has added since the unlock, and gives the case a right at each.
// Errors: the disk fails. If MED does not answer, the next call tries again.
[[nodiscard]] Result<void> find_added_hospitals(DoctorSession& session, const roles::EmergencyCase& opened);

// Tells the doctor's hospital whose records the doctor has unlocked. If the patient adds that hospital later, it then knows that its
// care during the emergency is missing from their file.
class HomeNotice {
 public:
  // Returns nothing if the hospital knows already, or learns it by listing its records.
  [[nodiscard]] static std::optional<HomeNotice> of(DoctorSession& session, const roles::EmergencyCase& opened);

  // Any thread may call it.
  void send(RecordsClient& client) { client.exchange_each({&call_, 1}, RecordsClient::Patience::brief); }
  // Notes the notice as given, if the hospital has taken it. Errors: the disk fails.
  [[nodiscard]] Result<void> finish(DoctorSession& session) const;

 private:
  HomeNotice(roles::CatalogueRequester requester, const Identity& home);

  roles::CatalogueRequester requester_;
  RecordsClient::Call call_;
};

// Does both for the open cases of a patient, or of all patients. Errors: the disk fails.
[[nodiscard]] Result<void> tend_cases(DoctorSession& session, const std::optional<Identity>& patient);

}  // namespace caduceus
