// Tells who asked a node why it does not do, or cannot say, what it was asked.
#pragma once

#include "core/base/codec.h"

namespace caduceus {

// Refusal has the name of a Reject, or of a state of the node ("busy"), and an explanation for people.
struct Refusal {
  Text<1, 64> reason;
  Text<0, 256> explanation;

  static Refusal of(Reject reason);
  static auto fields(auto& self, auto visit) { return visit(self.reason, self.explanation); }
};

}  // namespace caduceus
