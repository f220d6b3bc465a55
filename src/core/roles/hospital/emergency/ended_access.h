// Says which of a patient's identities still open an emergency after the patient has got new keys (docs/protocol.md §4, "New keys").
#pragma once

#include "core/roles/hospital/patients/retired_names.h"

namespace caduceus::roles {

[[nodiscard]] PersonNames names_of_person(const WriteSet& step, const Identity& patient);

struct EndedAccess {
  bool card = false;
  bool lookup = false;
  std::optional<Identity> hospital{};  // It has ended the card, unless the patient's keys gave that order here.
};
// Says which of a name's ways into an emergency have given way to its successor's.
[[nodiscard]] EndedAccess ended_access_of(const WriteSet& step, const Identity& patient, const HasKeyslot& has_keyslot);

}  // namespace caduceus::roles
