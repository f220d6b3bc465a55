// Serves the requests of core/roles/history_request.h: exclusions, a wallet's catch-up and the register.
// Each answer leaves only when all that it tells of is on disk.
#pragma once

#include "core/roles/hospital/hospital_history.h"
#include "host/records/record_endings.h"

namespace caduceus {

class RecordHistory {
 public:
  // REQUIRES: both outlive it.
  RecordHistory(RecordContext& context, RecordEndings& endings) : context_(context), endings_(endings) {}

  void on(RecordCall call, const roles::SetExclusion& request);
  void on(RecordCall call, const roles::AskHistory& ask);
  void on(RecordCall call, const roles::NameSystems& order);
  void on(RecordCall call, const roles::AskRegister& ask);

 private:
  // Every member stores a choice for good. Choices have a budget of their own, so that none stands in a revocation's way.
  static constexpr std::uint64_t daily_choices = 1024;
  static constexpr std::size_t most_patients = 4096;

  RecordContext& context_;
  RecordEndings& endings_;
  DailyBudget choices_{daily_choices, most_patients};
};

}  // namespace caduceus
