// Wraps the resource of a note or form as a record, and unwraps it.
#pragma once

#include <string>

#include "core/base/bytes.h"

namespace caduceus::clinical {

// Returns the record that holds a resource, under a UUID made of its digest.
// It has no Patient, which would vouch for a name that the doctor only read.
[[nodiscard]] std::string form_record(const std::string& resource, const Bytes32& digest);
// Returns the text in the place where such a record has its resource.
[[nodiscard]] std::string form_resource(std::string_view record);
// Says whether an address is a UUID of version 8, as that of such a record's resource is.
[[nodiscard]] inline bool is_form_address(std::string_view url) { return url.starts_with("urn:uuid:") && url.find("-8", 22) == 22; }

}  // namespace caduceus::clinical
