// Fetches a patient's own record that was too long for a letter from the hospital that keeps it, in constant memory.
#pragma once

#include <functional>

#include "client/patient/wallet.h"

namespace caduceus {

// Gives the record's bytes to `take`, piece by piece. They are genuine only once this returns without an error. Errors:
// the hospital does not answer, or refuses; it sent another record; those of `take`.
[[nodiscard]] Result<void> receive_own(Wallet& wallet, const roles::patient::HeldRecord& record,
                                       const std::function<Result<void>(ByteView)>& take);

}  // namespace caduceus
