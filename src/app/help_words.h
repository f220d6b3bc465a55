// Says the help of the commands that patients, doctors and a hospital's people use in their language.
#pragma once

#include "client/words/phrases.h"

namespace caduceus {

// Returns the description of a command or an option. What only an operator of a node reads stays English.
[[nodiscard]] std::string help_in(Language language, const std::string& english);

}  // namespace caduceus
