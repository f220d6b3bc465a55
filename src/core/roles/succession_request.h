// The request with which a patient obtains a new identity without an invitation from the front desk
// (docs/protocol.md §4, "Shutting out a device").
#pragma once

#include "core/base/identity.h"

namespace caduceus::roles {

// Sent by a linked patient. Answered by SuccessorToken.
struct AskSuccessor {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// An enrolment token for a new patient identity, which has no records until the old keys order their move.
struct SuccessorToken {
  Identity successor{};
  Bytes32 secret{};
  Text<0, 255> authority{};  // "host:port"; empty after the hand-over, when the hospital's records port takes the token
  Bytes32 server{};          // SHA-256 of the certificate that is shown there

  static auto fields(auto& self, auto visit) { return visit(self.successor, self.secret, self.authority, self.server); }
};

}  // namespace caduceus::roles
