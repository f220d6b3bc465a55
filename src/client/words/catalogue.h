// Looks up the messages of po/zh_CN.po that have a context (docs/reference/translating.md).
#pragma once

#include <string_view>

#include "core/base/language.h"

namespace caduceus {

// Returns `english` itself if the catalogue has no translation.
[[nodiscard]] std::string_view translated(Language language, std::string_view context, std::string_view english);

}  // namespace caduceus
