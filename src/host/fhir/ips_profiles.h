// Fits a resource to the profiles of the International Patient Summary, without adding anything that it does not say.
#pragma once

#include "host/fhir/json_edit.h"

namespace caduceus::fhir {

// Returns the resource under a new id, as one about the Patient with this address. Numbers keep their digits. A reference
// that `renamed` does not know becomes a text. What a profile requires and the resource lacks is marked as unknown.
// Its narratives keep only their words.
[[nodiscard]] std::string ips_resource(std::string_view resource, const std::string& id, const std::string& patient,
                                       const Renamed& renamed);

// Returns the resource without the data of its attachments.
[[nodiscard]] std::string without_attached_data(std::string_view resource);

// Returns the UCUM code of a unit as laboratories write it. It is empty unless the unit has only one reading.
[[nodiscard]] std::string ucum_code(std::string_view unit);

}  // namespace caduceus::fhir
