// Tells a hospital's operator and its patients what is kept here: counts, and the access logs.
#pragma once

#include "host/hospital/mail/record_letters.h"
#include "host/hospital/state/daily_budget.h"

namespace caduceus {

class RecordAdmin {
 public:
  RecordAdmin(RecordContext& context, RecordLetters& letters) : context_(context), letters_(letters) {}
  // Indexes older data, a little at a time, and keeps the indexes of the log up to date.
  void start();
  // Finishes the staff log's events whose outcome depends on SUP, for as long as there are any.
  void watch_outcomes();

  [[nodiscard]] roles::RecordStatus status();
  void on(RecordCall call, const roles::AskRecordStatus& ask);
  void on(RecordCall call, const roles::AskAccesses& ask);
  void on(const RecordCall& call, const roles::AskOpenings& ask) { answer_accesses(call, ask.after); }
  void on(const RecordCall& call, const roles::AskAuthorReads& ask);
  void on(const RecordCall& call, const roles::AskOpaqueLog& ask);
  void on(const RecordCall& call, const roles::AskEarlierLog& ask);
  void on(const RecordCall& call, const roles::AwaitOutcome& awaited);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::SearchLog& search);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::SetCaseNumber& ask);

 private:
  static constexpr std::uint64_t daily_bytes = 32U << 20U;  // of the requests by which one doctor sets case numbers
  static constexpr std::size_t most_doctors = 4096;

  void index_log();
  // Answers a patient with her entries of the access log after the first so many.
  void answer_accesses(const RecordCall& call, std::uint64_t after);

  RecordContext& context_;
  RecordLetters& letters_;
  DailyBudget case_number_budget_{daily_bytes, most_doctors};
  Time sup_runs_since_ = context_.now();  // Since then SUP has been current, and no further outcome was awaited.
  bool is_watching_ = false;
};

}  // namespace caduceus
