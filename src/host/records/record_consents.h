// Serves the questions of an AskConsent (core/roles/grant_messages.h): what a grant holds back, what authors have read,
// the grants of this hospital's care team, a patient's own records and staff log entries, and case numbers.
#pragma once

#include "core/roles/grant_messages.h"
#include "host/records/daily_budget.h"
#include "host/records/record_analyses.h"

namespace caduceus {

class RecordConsents {
 public:
  // `has_room` says whether the disk takes more. REQUIRES: both others outlive it.
  RecordConsents(RecordContext& context, RecordAnalyses& analyses, std::function<bool()> has_room)
      : context_(context), analyses_(analyses), has_room_(std::move(has_room)) {}

  void on(const RecordCall& call, roles::AskConsent ask);

 private:
  static constexpr std::uint64_t daily_bytes = 32U << 20U;  // of the requests by which one patient leaves terms or grants
  static constexpr std::uint64_t daily_read_bytes = 1U << 30U;  // of the records that are derived again for one patient
  static constexpr std::size_t most_patients = 4096;

  // Each returns the refusal of a call that it will not answer.
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskHeldBack& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskAuthorReads& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::KeepTeamGrant& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskTeamGrants& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskTeamPatients& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskMarks& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskReading& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskOwnOrder& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskOwnPage& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskStaffActivity& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::SetCaseNumber& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskHolds& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::ReleaseHold& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::AskOpaqueLog& ask);

  // Errors: caller_other unless the caller is a patient; visit_unknown.
  [[nodiscard]] Checked<std::shared_ptr<const roles::Visit>> link_of_caller(const RecordCall& call);
  // Errors: hospital_busy.
  [[nodiscard]] Checked<void> take_room(const RecordCall& call);
  void tell_held_back(const RecordCall& call, const Policy& policy, bool has_terms);
  // Answers with what `make` returns on a worker, once the step and all before it are on disk.
  void answer(const RecordCall& call, const roles::WriteSet& step, std::function<Checked<Bytes>(Rng&)> make);
  // Errors: caller_other, team_other, and those of hospital_view() and check_still_licensed(). The signature is not verified.
  [[nodiscard]] Checked<HospitalView> staff_view(const RecordCall& call, const Licence& licence);

  RecordContext& context_;
  RecordAnalyses& analyses_;
  std::function<bool()> has_room_;
  DailyBudget budget_{daily_bytes, most_patients};
  DailyBudget reading_budget_{daily_read_bytes, most_patients};
};

}  // namespace caduceus
