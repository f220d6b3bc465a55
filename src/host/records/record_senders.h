// Declares who may send each request of the records port. The dispatcher refuses everybody else; a request's handler
// checks only what depends on its content.
#pragma once

#include "core/roles/record_request.h"

namespace caduceus {

// Sender is a kind of caller, whose key has been checked (record_callers.h).
enum class Sender : std::uint8_t {
  administrator,  // has the node's own key
  hospital,  // another one
  doctor,
  patient,
  other,  // a miner
};

[[nodiscard]] Sender sender_of(const Identity& caller, const Identity& self);
[[nodiscard]] bool may_send(Sender sender, const roles::RecordRequest& request);

}  // namespace caduceus
