#include "core/roles/lookup.h"

#include <algorithm>

#include "core/clinical/person.h"
#include "core/crypto/hash.h"

namespace caduceus::roles {
namespace {

// Replaces the full-width forms of Chinese keyboards, U+FF01 to U+FF5E, by ASCII.
std::string half_width(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    const bool is_wide = text.size() >= 3 && (text.starts_with("\xef\xbc") || (text.starts_with("\xef\xbd") && (text[2] & 0x3f) < 0x1f));
    plain += is_wide ? static_cast<char>(' ' + ((text[1] & 1) << 6) + (text[2] & 0x3f)) : text.front();
    text.remove_prefix(is_wide ? 3 : 1);
  }
  return plain;
}

bool is_decimal(char c) { return c >= '0' && c <= '9'; }

}  // namespace

Checked<Handle> handle_of_number(const NetworkId& net, std::string_view number) {
  constexpr std::size_t shortest = 5;
  std::string plain;
  for (const char c : half_width(number)) {
    if (is_decimal(c) || (c >= 'a' && c <= 'z')) plain += c;
    if (c >= 'A' && c <= 'Z') plain += static_cast<char>(c - 'A' + 'a');
  }
  if (plain.size() < shortest) return reject(Reject::too_short);
  return slow_hash(net, hash({as_bytes("lookup-number"), as_bytes(plain)}));
}

std::optional<std::string> birth_date_in(std::string_view text) {
  std::vector<std::string> parts(1);
  for (const char c : half_width(text)) {
    if (is_decimal(c)) parts.back() += c;
    if (!is_decimal(c) && !parts.back().empty()) parts.emplace_back();
  }
  std::erase(parts, std::string());
  if (parts.size() == 1 && parts[0].size() == 8) parts = {parts[0].substr(0, 4), parts[0].substr(4, 2), parts[0].substr(6)};
  if (parts.size() != 3 || parts[0].size() != 4) return std::nullopt;
  std::string date = parts[0];
  for (const std::string& part : {parts[1], parts[2]}) date += (part.size() == 1 ? "-0" : "-") + part;
  const auto moment = clinical::seconds_of(date);
  if (!moment || clinical::day_at(*moment) != date) return std::nullopt;
  return date;
}

Checked<Handle> handle_of_name(const NetworkId& net, std::string_view name, const std::string& born) {
  const std::u32string key = clinical::name_key(half_width(name));
  if (key.empty()) return reject(Reject::too_short);
  Writer letters;
  for (const char32_t letter : key) write(letters, std::uint32_t{letter});
  return slow_hash(net, hash({as_bytes("lookup-name"), letters.take(), as_bytes(born)}));
}

EmergencyChoices merged(const EmergencyChoices& known, const EmergencyChoices& told) {
  EmergencyChoices later = told.chosen > known.chosen ? told : known;
  later.least_card = std::max(known.least_card, told.least_card);
  return later;
}

}  // namespace caduceus::roles
