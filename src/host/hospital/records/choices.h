// Stores a patient's signed choices, such as keeping a record out of emergencies (docs/protocol.md §7). A choice is acknowledged only
// once it would outlast a restore, and an exclusion only once it would hold while this hospital is down.
#pragma once

#include "core/roles/hospital/records/history.h"
#include "host/hospital/state/endings.h"

namespace caduceus {

class RecordHistory {
 public:
  // Calls back once, within the patience: true when a holder has the current excerpts of the patient that one service makes.
  using AwaitExcerpts = std::function<void(const Identity& patient, std::chrono::milliseconds patience, std::function<void(bool)>)>;

  // REQUIRES: the context and the endings outlive it.
  RecordHistory(RecordContext& context, RecordEndings& endings, std::vector<AwaitExcerpts> await_excerpts)
      : context_(context), endings_(endings), await_excerpts_(std::move(await_excerpts)) {}

  void on(RecordCall call, const roles::SetExclusion& request);

 private:
  // Every member stores a choice for good. Choices have a budget of their own, so that none stands in a revocation's way.
  static constexpr std::uint64_t daily_choices = roles::Exclusion::most_daily;
  static constexpr std::size_t most_patients = 4096;

  void acknowledge_exclusion(const RecordCall& call, const roles::WriteSet& step);

  RecordContext& context_;
  RecordEndings& endings_;
  std::vector<AwaitExcerpts> await_excerpts_;
  DailyBudget choices_{daily_choices, most_patients};
};

}  // namespace caduceus
