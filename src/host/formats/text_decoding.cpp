#include "host/formats/text_decoding.h"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>

#include "core/base/shown_text.h"
#include "core/clinical/format.h"
#include "host/fhir/json_text.h"

namespace caduceus::formats {
namespace {

// Returns the offset of the first byte that is not UTF-8, or npos.
std::size_t first_invalid_byte(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t size = static_cast<unsigned char>(text[at]) < 0x80 ? 1 : character_size(text.substr(at));
    if (size == 0) return at;
    at += size;
  }
  return std::string_view::npos;
}

// "Müller" in Latin-1 is valid GB18030, too. Common Chinese characters have the high bit in both bytes.
bool looks_chinese(std::string_view text) {
  std::size_t common = 0, rare = 0;
  for (std::size_t at = 0; at + 1 < text.size(); ++at) {
    if (static_cast<unsigned char>(text[at]) < 0x80) continue;
    ++at;
    ++(static_cast<unsigned char>(text[at]) >= 0xa1 ? common : rare);
  }
  return common > rare;
}

// Files that declare these encodings commonly use characters of their supersets.
std::string superset_of(const std::string& name) {
  if (name == "gb2312" || name == "gbk") return "GB18030";
  return name == "iso-8859-1" || name == "latin1" ? "Windows-1252" : name;
}

Result<std::string> strictly_converted(std::string_view bytes, const std::string& encoding) {
  auto text = converted_text(bytes, encoding);
  if (!text) return failure("its text cannot be read as {0}: save it as UTF-8", {shown_text(encoding, 40)});
  if (text->starts_with("\xef\xbb\xbf")) text->erase(0, 3);
  return *std::move(text);
}

}  // namespace

std::optional<std::string> converted_text(std::string_view bytes, const std::string& encoding) {
  // An empty name means the locale's encoding, and a slash starts options that skip errors.
  if (encoding.empty() || encoding.size() > 40 || encoding.find('/') != std::string::npos) return std::nullopt;
  iconv_t converter = iconv_open("UTF-8", encoding.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
  std::optional<std::string> text(std::in_place);
  char* in = const_cast<char*>(bytes.data());
  std::size_t left = bytes.size();
  std::array<char, 4096> buffer{};
  for (bool is_flushed = false; text && !is_flushed;) {
    char* out = buffer.data();
    std::size_t room = buffer.size();
    is_flushed = left == 0;
    const bool has_failed = iconv(converter, is_flushed ? nullptr : &in, &left, &out, &room) == SIZE_MAX && errno != E2BIG;
    text->append(buffer.data(), out);
    if (has_failed) text.reset();
  }
  iconv_close(converter);
  return text && first_invalid_byte(*text) == std::string_view::npos ? std::move(text) : std::nullopt;
}

Result<std::string> decoded_text(std::string_view bytes, std::string_view declared) {
  using namespace std::string_view_literals;
  if (bytes.starts_with("\xff\xfe\0\0"sv) || bytes.starts_with("\0\0\xfe\xff"sv)) return strictly_converted(bytes, "UTF-32");
  const fhir::Encoding seen = fhir::encoding_of(bytes);
  if (seen == fhir::Encoding::utf16le || seen == fhir::Encoding::utf16be) return fhir::utf8_of_utf16(bytes, seen);
  const bool is_marked = bytes.starts_with("\xef\xbb\xbf");
  while (bytes.starts_with("\xef\xbb\xbf")) bytes.remove_prefix(3);
  const std::string name = is_marked ? "utf-8" : clinical::lower_case(std::string(declared));
  const std::size_t invalid = first_invalid_byte(bytes);
  if (invalid == std::string_view::npos && !name.starts_with("iso-2022")) return std::string(bytes);
  if (!name.empty() && !name.starts_with("utf") && !name.ends_with("ascii")) return strictly_converted(bytes, superset_of(name));
  if (!is_marked && looks_chinese(bytes)) {
    if (auto text = strictly_converted(bytes, "GB18030"); text && seen != fhir::Encoding::utf8) return text;
  } else if (!is_marked && (seen != fhir::Encoding::utf8 || invalid + 4 > bytes.size())) {
    return strictly_converted(bytes, "Windows-1252");
  }
  return failure("line {0} has bytes that are not UTF-8: export the file again, as UTF-8", {line_at(bytes, invalid)});
}

std::string line_at(std::string_view text, std::size_t offset) {
  const char end = text.find('\n') == std::string_view::npos ? '\r' : '\n';
  return std::to_string(std::ranges::count(text.substr(0, offset), end) + 1);
}

}  // namespace caduceus::formats
