// Gives a wallet its own records in pages, the most important first, and as today's readers derive them (docs/protocol.md §5, "Pages").
#pragma once

#include "host/hospital/records/analyses.h"
#include "host/hospital/state/daily_budget.h"

namespace caduceus {

class RecordPages {
 public:
  // REQUIRES: both outlive it.
  RecordPages(RecordContext& context, RecordAnalyses& analyses) : context_(context), analyses_(analyses) {}

  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskOwnOrder& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskOwnPage& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskErased& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskReading& ask);

 private:
  static constexpr std::uint64_t daily_read_bytes = 1U << 30U;  // of the records that are derived again for one patient
  static constexpr std::size_t most_patients = 4096;

  RecordContext& context_;
  RecordAnalyses& analyses_;
  DailyBudget reading_budget_{daily_read_bytes, most_patients};
};

}  // namespace caduceus
