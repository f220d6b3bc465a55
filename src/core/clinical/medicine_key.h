// Names a medicine among the problems of RecordFacts. `diagnoses` has each of a record's medicines, and `mentions` those
// that have not ended.
#pragma once

#include <string_view>

namespace caduceus::clinical {

// Problems are named in lower case, so none begins like this.
inline constexpr std::string_view medicine_key_prefix = "MEDICINE ";

}  // namespace caduceus::clinical
