// Keeps a doctor's agent current, and says what he should do now, so that no emergency finds out that he did not.
#pragma once

#include "client/doctor/session/doctor_session.h"
#include "client/operation/report.h"
#include "client/words/messages.h"
#include "core/crypto/registration.h"
#include "core/roles/doctor/records/paging.h"

namespace caduceus {

struct DoctorStanding {
  Licence licence;
  bool is_revoked = false;  // SUP has his hospital's word
  bool has_hospital_gone = false;
  bool wants_pin = false;  // his hospital backs no emergency of his until he has one
  bool is_restored_without_pin = false;
  std::size_t deliveries = 0;  // of records that were signed, and are not in the chart
  std::size_t letters = 0;  // that were not sent
  std::optional<Time> restored_by_hospital{};
};

// Returns a sentence for each, the most urgent first.
[[nodiscard]] std::vector<Message> warnings_of(const DoctorStanding& standing, Time now);

struct DoctorRound {
  std::uint64_t letters = 0;
  std::uint64_t grants = 0;
  std::uint64_t deliveries = 0;
  std::uint64_t unsent = 0;
  std::uint64_t ended = 0;
  Time expires;
  std::string directory;  // changes with the names of hospitals and doctors
  std::uint64_t notifications = 0;  // of open requests, whose outcome is known
  std::uint64_t charts = 0;  // grows whenever a chart changes
  CADUCEUS_KEYS(DoctorRound, letters, grants, deliveries, unsent, ended, expires, directory, notifications, charts);
};

// One exchange of a doctor's agent with the hospitals: `caduceus doctor sync`, and what `doctor serve` repeats.
// Reads the mail, and sends what waits: letters, and records that were signed. What cannot be sent keeps nothing else
// from it, and is in the report's `missing`: the next round tries again.
// Failure: the doctor's hospital, which keeps his mail, does not answer; the disk fails.
[[nodiscard]] Result<Reported<DoctorRound>> sync_round(DoctorSession& session, roles::agent::Extent extent = roles::agent::Extent::page,
                                                       Polling polling = Polling::when_due);

}  // namespace caduceus
