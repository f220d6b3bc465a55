// Recognises the notice of a re-admission: a record that MED never has, and that no emergency index lists.
#pragma once

#include "core/base/identity.h"

namespace caduceus::roles {

[[nodiscard]] inline bool is_desk_notice(const Identity& author) { return author.name.value == "desk"; }

}  // namespace caduceus::roles
