// Names the files that people download or save. Titles and media types are a sender's text, so a name gets its ending from one list,
// which has nothing that a double click runs as a program or opens as a web page.
#pragma once

#include <string>
#include <string_view>

namespace caduceus {

// Returns the ending of the media type, such as ".pdf". If the type is not in the list, the title's own ending counts if that is, and
// otherwise it returns ".bin".
[[nodiscard]] std::string_view harmless_ending(std::string_view title, std::string_view media_type);

// Returns the title with that ending, once, in at most 200 bytes. What a file system does not take becomes a space.
[[nodiscard]] std::string harmless_file_name(std::string_view title, std::string_view media_type);

}  // namespace caduceus
