// Names the languages in which the product speaks to people.
#pragma once

#include <cstdint>

namespace caduceus {

enum class Language : std::uint8_t { english, chinese };

}  // namespace caduceus
