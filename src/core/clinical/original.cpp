#include "core/clinical/original.h"

#include <algorithm>
#include <charconv>

#include "core/clinical/base64.h"
#include "core/clinical/format.h"
#include "core/clinical/record_origin.h"
#include "core/clinical/value.h"

namespace caduceus::clinical {
namespace {

bool may_be_read(std::string_view base64) {
  constexpr std::size_t looked_at = 64;
  std::string digits(base64.substr(0, looked_at));
  std::erase(digits, '\\');
  digits.resize(std::min(digits.size(), digits.find('"')) / 4 * 4);
  std::string text(as_text(from_base64(digits).value_or(Bytes())));
  // Without its zeros and marks, markup is ASCII in every encoding.
  std::erase_if(text, [](unsigned char c) { return c <= ' ' || c >= 0x80; });
  text = lower_case(text);
  if (text.starts_with('<')) return text.starts_with("<?") || text.starts_with("<!-") || text.find("clinicaldoc") != std::string::npos;
  return is_among(text.substr(0, 2), {"{\"", "[{", "pk"}) || is_among(text.substr(0, 3), {"msh", "fhs", "bhs"}) ||
         is_among(text.substr(0, 8), {"mime-ver", "content-"});
}

}  // namespace

bool has_older_derivation(std::string_view record) {
  constexpr std::string_view key = R"("version":")";
  if (!record.starts_with(derived_beginning)) return false;
  record.remove_prefix(derived_beginning.size());
  int version = 1;
  if (record.starts_with(key)) std::from_chars(record.data() + key.size(), record.data() + record.size(), version);
  return version < derivation_version;
}

std::string current_enclosed_mark() { return R"({"url":"caduceus:derived","valueInteger":)" + std::to_string(derivation_version) + "}"; }

// Looks only at the first bytes of each attachment, since a chart asks this of every record.
bool needs_new_reading(std::string_view record) {
  constexpr std::string_view key = R"(data":")";
  if (record.starts_with(patient_reading_beginning)) return false;
  if (record.starts_with(derived_beginning)) return has_older_derivation(record);
  for (std::size_t at = record.find(key); at != std::string_view::npos; at = record.find(key, at + 1)) {
    if (may_be_read(record.substr(at + key.size()))) return record.find(current_enclosed_mark()) == std::string_view::npos;
  }
  return false;
}

std::optional<Original> original_in(std::string_view record) {
  if (!record.starts_with(derived_beginning)) return std::nullopt;
  const Value bundle = Value::parse(record);
  const auto entries = bundle["entry"].list();
  if (entries.empty()) return std::nullopt;
  const Value& binary = entries.back()["resource"];
  auto bytes = from_base64(binary["data"].raw());
  if (binary["resourceType"].raw() != "Binary" || !bytes) return std::nullopt;
  return Original{binary["contentType"].text(), *std::move(bytes)};
}

}  // namespace caduceus::clinical
