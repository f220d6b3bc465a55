// Serves what patients and readers say about grants beside reading (docs/protocol.md §6 and §17): revocations, what a grant holds back,
// the grants to this hospital's care team, and the marks of an emergency that was handed over.
#pragma once

#include "host/hospital/records/analyses.h"
#include "host/hospital/state/endings.h"

namespace caduceus {

class RecordConsents {
 public:
  // REQUIRES: all outlive it.
  RecordConsents(RecordContext& context, RecordAnalyses& analyses, RecordEndings& endings)
      : context_(context), analyses_(analyses), endings_(endings) {}

  void on(RecordCall call, const roles::RevokeGrant& revocation);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskHeldBack& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::KeepTeamGrant& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskTeamGrants& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskTeamPatients& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskMarks& ask);

 private:
  static constexpr std::uint64_t daily_bytes = 32U << 20U;  // of the requests by which one patient leaves terms or grants
  static constexpr std::size_t most_patients = 4096;

  // Errors: disk_full, hospital_busy.
  [[nodiscard]] Checked<void> take_room(const RecordCall& call);
  void tell_held_back(const RecordCall& call, const Policy& policy, bool has_terms);
  // Errors: team_other, and those of hospital_view() and check_still_licensed(). The signature is not verified.
  [[nodiscard]] Checked<HospitalView> staff_view(const RecordCall& call, const Licence& licence);

  RecordContext& context_;
  RecordAnalyses& analyses_;
  RecordEndings& endings_;
  DailyBudget budget_{daily_bytes, most_patients};
};

}  // namespace caduceus
