// Names an enrolment token, so that whoever gave it out need not keep its secret.
#pragma once

#include "core/base/secret.h"
#include "core/crypto/hash.h"

namespace caduceus {

inline Bytes32 token_name(const SecretKey& secret) { return hash({as_bytes("token"), secret.expose()}); }

}  // namespace caduceus
