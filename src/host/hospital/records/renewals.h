// Takes the licences that a hospital has renewed, and new signatures for records that missed MED's deadline (docs/protocol.md §2 and §5).
#pragma once

#include "host/hospital/state/record_context.h"

namespace caduceus {

class RecordRenewals {
 public:
  explicit RecordRenewals(RecordContext& context) : context_(context) {}

  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::OfferLicence& offer);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::AskRenewals& ask);
  [[nodiscard]] Checked<void> on(const RecordCall& call, const roles::SignAgain& request);

 private:
  RecordContext& context_;
};

}  // namespace caduceus
