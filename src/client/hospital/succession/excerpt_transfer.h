// Gives the keys of a closing hospital's excerpts to its successor (docs/protocol.md §7, "Excerpts").
#pragma once

#include "client/hospital/session/desk.h"

namespace caduceus {

// Waits until the excerpts are current and a holder has them, and then sends their keys. Returns warnings about what could not be done,
// since none of that may hold up a closure. REQUIRES: the hospital has left.
[[nodiscard]] Result<std::vector<Message>> transfer_excerpts(Desk& desk, const Identity& successor);

}  // namespace caduceus
