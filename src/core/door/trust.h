// Says by what a certificate is judged. It includes no cryptography, since all that makes a connection includes it.
#pragma once

#include "core/base/identity.h"

namespace caduceus {

// Validity is from the first to the last moment, both included, in whole seconds. The rest is cut off.
struct Validity {
  Time from;
  Time until;
};

// Trust has what genesis says about the two kinds of certificates. An empty part lets none of its kind pass.
struct Trust {
  Bytes authority;  // the PKG's own certificate, for those that it issued
  Bytes ppub;       // s_sig·P1, encoded, for members' own
};

}  // namespace caduceus
