// Decides what happens when somebody uses a code of the front desk: an app enrols, links, or takes over a registered patient's records
// (docs/protocol.md §4, "One code at the front desk").
#pragma once

#include "core/roles/hospital/patients/desk_codes.h"

namespace caduceus::roles {

[[nodiscard]] CodePreview preview_desk_code(const WriteSet& step, const Identity& hospital, const DeskCode& code, Time now);

// Checks that the user may spend the code, and returns the re-admission that has to be ordered with it. `hello` is that
// of the user's key agreement. Errors: Reject::token_used, token_expired; code_other_person; representation_ended;
// order_pending; agreement_pinned if the user needs a code for a registered patient; name_replaced for replaced keys, unless the code is
// for their own file, of which it makes them the present name again.
[[nodiscard]] Checked<std::optional<Readmit>> check_desk_code(const WriteSet& step, const DeskCode& code, const Identity& user,
                                                              const std::optional<Hello>& hello, Time now);
// Marks the code as used, and gives the user the name, numbers and representative that came with it. A repeat changes
// nothing. REQUIRES: check_desk_code().
void spend_desk_code(WriteSet& step, const Identity& hospital, DeskCode code, const Identity& user, Time now);

}  // namespace caduceus::roles
