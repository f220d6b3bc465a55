// Finds the hospitals that may store what a doctor writes in an emergency (docs/protocol.md §5, "Writing in an emergency").
#pragma once

#include "client/doctor/session/doctor_session.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus {

// Asks the doctor's hospital whether the patient has added it. Failure: the hospital does not answer.
[[nodiscard]] Result<bool> ask_if_linked(DoctorSession& session, const Identity& patient);

// Names the records of one delivery.
struct Consignment {
  Identity patient;
  std::span<const roles::RecordDraft> drafts{};
  std::span<const roles::RecordNote> notes{};

  [[nodiscard]] static Consignment of(const roles::PendingDelivery& pending) {
    return {pending.deliver.patient, pending.drafts.items, pending.notes()};
  }
};

// Returns the newest emergency in force at each hospital that may take these records. The doctor's own hospital comes first, and
// the others by name, but those that did not answer last time come after all that did.
[[nodiscard]] std::vector<roles::agent::Right> rights_to_write(const DoctorSession& session, const Consignment& records);
// Says whether the records need no emergency: the doctor has the check-in code, and their hospital says that the patient is linked.
[[nodiscard]] bool has_ordinary_route(DoctorSession& session, const Consignment& records);
// Returns the route for which new records are signed, or none for the ordinary one. Failure: no hospital may take them.
[[nodiscard]] Result<std::optional<roles::EmergencyRoute>> choose_route(DoctorSession& session, const Consignment& records);

// Shows an emergency to its hospital, which then knows it even after a restore, and lists nothing. A refusal may end the right.
// Failure: the hospital does not answer, or does not accept the emergency now.
[[nodiscard]] Result<void> confirm_right(DoctorSession& session, const roles::agent::Right& right);

// Says whether a delivery is stored nowhere, and has outlived the emergency in which it was signed.
[[nodiscard]] bool is_undelivered(const DoctorSession& session, const roles::PendingDelivery& pending);

}  // namespace caduceus
