// Converts text to UTF-8 from the encodings in which hospitals' systems and editors save it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace caduceus::formats {

// Converts from the encoding with this name, as iconv knows it. Nothing if the name is unknown or a byte does not fit.
[[nodiscard]] std::optional<std::string> converted_text(std::string_view bytes, const std::string& encoding);

// Returns valid UTF-8 without a byte order mark. Editors re-encode a file without changing its declaration, so a mark,
// UTF-16 and valid UTF-8 overrule `declared`, which is a name such as "GBK" or "ISO-8859-1". Without a declaration that
// fits, the text is taken for GB18030 or Windows-1252. Failure: the message names the encoding and the cause.
[[nodiscard]] Result<std::string> decoded_text(std::string_view bytes, std::string_view declared = {});

// Returns the number of the line that has this offset, whichever line ends the text uses.
[[nodiscard]] std::string line_at(std::string_view text, std::size_t offset);

}  // namespace caduceus::formats
