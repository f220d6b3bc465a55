// Serves the questions of an AskLinks (core/roles/health_link.h), and deletes the files of expired links.
#pragma once

#include "core/roles/health_link.h"
#include "host/records/record_endings.h"

namespace caduceus {

class RecordLinks {
 public:
  // `has_room` says whether the disk takes more. REQUIRES: both others outlive it.
  RecordLinks(RecordContext& context, RecordEndings& endings, std::function<bool()> has_room)
      : context_(context), endings_(endings), has_room_(std::move(has_room)) {}

  void start();
  void on(const RecordCall& call, const roles::AskLinks& ask);

 private:
  static constexpr std::uint64_t daily_bytes = 64U << 20U;  // that one patient uploads
  static constexpr std::size_t most_patients = 4096;

  // Each returns the refusal of a call that it will not answer.
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::PutLink& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::ListLinks& ask);
  [[nodiscard]] Checked<void> serve(RecordCall call, const roles::OpenLink& ask);
  [[nodiscard]] Checked<void> serve(const RecordCall& call, const roles::FetchLink& ask);
  void answer(const RecordCall& call, const roles::WriteSet& step, const roles::RecordResponse& response);

  RecordContext& context_;
  RecordEndings& endings_;
  std::function<bool()> has_room_;
  DailyBudget budget_{daily_bytes, most_patients};
};

}  // namespace caduceus
