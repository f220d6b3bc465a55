// Recognises the notice of a re-admission: a record that MED never has, and that no emergency index lists.
#pragma once

#include "core/base/identity.h"

namespace caduceus::roles {

// Tells a wallet that the patient had other keys at that hospital.
constexpr std::string_view readmission_title = "Re-admission at the desk / 服务台重新接诊";

[[nodiscard]] inline bool is_desk_notice(const Identity& author) { return author.name.value == "desk"; }

}  // namespace caduceus::roles
