// Tells every hospital which cards are cancelled, and by what the patient may be found (docs/protocol.md §13).
#pragma once

#include "client/patient/wallet.h"

namespace caduceus {

// Tells the members that are due. One that does not answer is no failure: it is told later.
[[nodiscard]] Result<void> tell_choices(Wallet& wallet);
// Adds by what the patient can be found, and which members have not confirmed the choices. It asks nobody.
void add_choices(Wallet& wallet, Report& report);

}  // namespace caduceus
