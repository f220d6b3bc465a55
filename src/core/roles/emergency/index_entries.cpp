#include "core/roles/emergency/index_entries.h"

#include <algorithm>
#include <chrono>

#include "core/base/shown_text.h"
#include "core/base/signed_part.h"
#include "core/crypto/catalogue_grant.h"
#include "core/crypto/primitives/hash.h"

namespace caduceus::roles {
namespace {

constexpr std::size_t most_keywords = 64;
constexpr std::size_t longest_keyword = 64;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

// Finds the first day that stands in it as 2026-12-20; nothing: none does.
std::string_view date_in(std::string_view text) {
  constexpr std::string_view form = "dddd-dd-dd";
  const auto fits = [](char c, char wanted) { return wanted == 'd' ? is_digit(c) : c == wanted; };
  for (std::size_t i = 0; i + form.size() <= text.size(); ++i) {
    const bool begins = i == 0 || !is_digit(text[i - 1]);
    const bool ends = i + form.size() == text.size() || !is_digit(text[i + form.size()]);
    if (begins && ends && std::ranges::equal(text.substr(i, form.size()), form, fits)) return text.substr(i, form.size());
  }
  return {};
}

std::string with_digits(std::uint64_t number, std::size_t count) {
  std::string text = std::to_string(number);
  text.insert(0, count - std::min(count, text.size()), '0');
  return text;
}

// The day in UTC, as 2026-12-20. A time after the year 9999 counts as its last day.
std::string day_of(Time time) {
  constexpr std::uint64_t last = 253'402'300'799'999;
  const std::chrono::milliseconds since_1970(static_cast<std::int64_t>(std::min(time.value(), last)));
  const std::chrono::year_month_day day{
      std::chrono::floor<std::chrono::days>(std::chrono::sys_time<std::chrono::milliseconds>(since_1970))};
  return with_digits(static_cast<std::uint64_t>(static_cast<int>(day.year())), 4) + "-" +
         with_digits(static_cast<unsigned>(day.month()), 2) + "-" + with_digits(static_cast<unsigned>(day.day()), 2);
}

}  // namespace

std::string date_and_title(const std::string& title, Time written) {
  const std::string_view own = date_in(title);
  if (!own.empty() && title.starts_with(own)) return title;
  return (own.empty() ? day_of(written) : std::string(own)) + " " + title;
}

SecretKey list_token(const InitialFactors& visit, const Bytes32& slot) { return emergency_token(catalogue_factor(visit), slot); }

Bytes32 list_proof(const SecretKey& token, const EmergencyRequest& request) {
  return mac(token, {as_bytes("list"), request_hash(request)});
}

ByteArray<16> hospital_entry_id(const VaultKey& vault, const Identity& hospital) {
  const SecretKey derived = derive_key(KeyHash::hsk, "hospital-entry-id", {vault.expose(), encode(hospital)});
  ByteArray<16> id{};
  std::ranges::copy_n(derived.expose().begin(), id.size(), id.begin());
  return id;
}

std::vector<Text<1, 64>> index_keywords(const std::string& title, Time written, const std::vector<std::string>& words, std::size_t room) {
  std::vector<Text<1, 64>> all;
  std::size_t size = 0;
  const auto add = [&](std::string_view word) {
    Text<1, 64> one{shown_text(word, longest_keyword)};
    if (one.value.empty() || std::ranges::find(all, one) != all.end()) return true;
    size += encode(one).size();
    if (size > room || all.size() == most_keywords) return false;
    all.push_back(std::move(one));
    return true;
  };
  add(date_and_title(title, written));
  static_cast<void>(std::ranges::all_of(words, add));
  return all;
}

}  // namespace caduceus::roles
