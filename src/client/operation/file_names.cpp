#include "client/operation/file_names.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/shown_text.h"
#include "core/clinical/text/format.h"

namespace caduceus {
namespace {

using TypeAndEnding = std::pair<std::string_view, std::string_view>;

// A media type's first ending is its usual one.
constexpr auto harmless_endings = std::to_array<TypeAndEnding>({
    {"application/pdf", ".pdf"},
    {"application/json", ".json"},
    {"application/fhir+json", ".json"},
    {"application/dicom", ".dcm"},
    {"application/rtf", ".rtf"},
    {"application/hl7-v3+xml", ".xml"},
    {"application/fhir+xml", ".xml"},
    {"application/xml", ".xml"},
    {"application/zip", ".zip"},
    {"application/gzip", ".gz"},
    {"application/x-7z-compressed", ".7z"},
    {"application/vnd.rar", ".rar"},
    {"application/x-bzip2", ".bz2"},
    {"application/x-xz", ".xz"},
    {"application/x-tar", ".tar"},
    {"application/msword", ".doc"},
    {"application/vnd.ms-excel", ".xls"},
    {"application/vnd.ms-powerpoint", ".ppt"},
    {"application/vnd.ms-outlook", ".msg"},
    {"application/vnd.openxmlformats-officedocument.wordprocessingml.document", ".docx"},
    {"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", ".xlsx"},
    {"application/vnd.openxmlformats-officedocument.presentationml.presentation", ".pptx"},
    {"application/vnd.oasis.opendocument.text", ".odt"},
    {"application/vnd.oasis.opendocument.spreadsheet", ".ods"},
    {"application/vnd.oasis.opendocument.presentation", ".odp"},
    {"application/epub+zip", ".epub"},
    {"audio/mpeg", ".mp3"},
    {"audio/aac", ".aac"},
    {"audio/amr", ".amr"},
    {"audio/flac", ".flac"},
    {"audio/ogg", ".ogg"},
    {"audio/wav", ".wav"},
    {"audio/x-caf", ".caf"},
    {"audio/mp4", ".m4a"},
    {"image/png", ".png"},
    {"image/jpeg", ".jpg"},
    {"image/jpeg", ".jpeg"},
    {"image/gif", ".gif"},
    {"image/tiff", ".tif"},
    {"image/tiff", ".tiff"},
    {"image/webp", ".webp"},
    {"image/jp2", ".jp2"},
    {"image/jxl", ".jxl"},
    {"image/avif", ".avif"},
    {"image/heic", ".heic"},
    {"image/heif", ".heif"},
    {"image/bmp", ".bmp"},
    {"message/rfc822", ".eml"},
    {"text/calendar", ".ics"},
    {"text/csv", ".csv"},
    {"text/tab-separated-values", ".tsv"},
    {"text/vcard", ".vcf"},
    {"text/plain", ".txt"},
    {"text/plain", ".hl7"},
    {"text/plain", ".log"},
    {"text/plain", ".md"},
    {"video/mp4", ".mp4"},
    {"video/3gpp", ".3gp"},
    {"video/quicktime", ".mov"},
    {"video/webm", ".webm"},
    {"video/webm", ".mkv"},
    {"video/mpeg", ".mpg"},
    {"video/mpeg", ".mpeg"},
    {"video/x-ms-wmv", ".wmv"},
    {"video/x-msvideo", ".avi"},
    // These can have scripts, which a browser would run.
    {"application/xhtml+xml", ".txt"},
    {"image/svg+xml", ".txt"},
    {"text/html", ".txt"},
});

}  // namespace

std::string_view harmless_ending(std::string_view title, std::string_view media_type) {
  const std::string name = clinical::lower_case(one_line(title));
  const std::string type = clinical::lower_case(one_line(media_type.substr(0, media_type.find(';'))));
  std::string_view of_type, of_title;
  for (const auto& [listed, ending] : harmless_endings) {
    if (listed == type && name.ends_with(ending)) return ending;
    if (listed == type && of_type.empty()) of_type = ending;
    if (name.ends_with(ending)) of_title = ending;
  }
  if (!of_type.empty()) return of_type;
  return of_title.empty() ? ".bin" : of_title;
}

std::string harmless_file_name(std::string_view title, std::string_view media_type) {
  constexpr std::size_t most = 200;
  const std::string_view ending = harmless_ending(title, media_type);
  std::string name = one_line(title);
  std::ranges::replace_if(name, [](char one) { return std::string_view("/\\:*?\"<>|").find(one) != std::string_view::npos; }, ' ');
  if (clinical::lower_case(name).ends_with(ending)) name.resize(name.size() - ending.size());
  return shown_text(name, most - ending.size()).append(ending);
}

}  // namespace caduceus
