// Brings a doctor's charts up to date (docs/protocol.md §17): lists the rights, deletes the copies that none covers any more,
// and fetches the FHIR records that cost no use. What could not be asked stays as it was known, and is added to `troubles`.
#pragma once

#include "client/doctor/doctor_session.h"

namespace caduceus {

enum class RefreshDepth : std::uint8_t {
  rights,
  summary,  // The chart is open, so it also gets the grants of the care team, and the doctor's own records.
  documents,  // Letters and pictures are fetched, too.
};
void refresh_chart(DoctorSession& session, const Identity& patient, std::vector<std::string>& troubles,
                   RefreshDepth depth = RefreshDepth::summary);

// Refreshes all grants and emergencies, and the care team's list of patients.
void refresh_all(DoctorSession& session, std::vector<std::string>& troubles);
// Also lists all that the doctor wrote, deletes what has expired, and compares the copies with MED that were not final.
// The work grows with the doctor's patients and grants, so it is for now and then.
void refresh_thoroughly(DoctorSession& session, std::vector<std::string>& troubles);

}  // namespace caduceus
