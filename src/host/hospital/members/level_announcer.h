// Announces the protocol level of this program on SUP (docs/protocol.md §15).
#pragma once

#include "host/hospital/state/record_context.h"

namespace caduceus {

class LevelAnnouncer {
 public:
  // REQUIRES: the context outlives it.
  explicit LevelAnnouncer(RecordContext& context) : context_(context) {}

  // Repeats the announcement each second, until SUP has it.
  void start();

 private:
  RecordContext& context_;
};

}  // namespace caduceus
