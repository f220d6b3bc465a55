// Signs the statuses of records for a doctor whose right has no catalogue (core/roles/hospital/consent/protocol_3_readers.h).
#pragma once

#include "host/hospital/state/record_context.h"

namespace caduceus {

class Protocol3Answers {
 public:
  // REQUIRES: the context outlives it.
  explicit Protocol3Answers(RecordContext& context) : context_(context) {}

  void on(RecordCall call, const roles::AskStatuses& ask);

 private:
  RecordContext& context_;
};

}  // namespace caduceus
