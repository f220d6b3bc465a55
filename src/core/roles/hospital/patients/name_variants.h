// Tells another spelling of a patient's name from the name of a twin (docs/connect/hospital-fhir.md, "Patients").
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace caduceus::roles {

// Says whether one of the stated names may be the registered one with a slip, a middle name or a new family name.
// Also says so if none is in the registered name's script. It is only for people whose number and birth date agree.
[[nodiscard]] bool has_name_variant(std::string_view registered, std::span<const std::string> stated);

}  // namespace caduceus::roles
