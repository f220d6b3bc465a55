#include "core/clinical/original.h"

#include <charconv>

#include "core/clinical/base64.h"
#include "core/clinical/value.h"

namespace caduceus::clinical {

bool has_older_derivation(std::string_view record) {
  constexpr std::string_view key = R"("version":")";
  if (!record.starts_with(derived_beginning)) return false;
  record.remove_prefix(derived_beginning.size());
  int version = 1;
  if (record.starts_with(key)) std::from_chars(record.data() + key.size(), record.data() + record.size(), version);
  return version < derivation_version;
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
