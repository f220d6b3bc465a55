#include "core/clinical/dates.h"

#include <algorithm>
#include <chrono>

namespace caduceus::clinical {
namespace {

// Returns the number that so many digits make, or -1 if one of them is no digit.
int digits_at(std::string_view text, std::size_t at, std::size_t count) {
  int number = 0;
  for (std::size_t i = at; i < at + count; ++i) {
    if (i >= text.size() || text[i] < '0' || text[i] > '9') return -1;
    number = 10 * number + (text[i] - '0');
  }
  return number;
}

std::string zero_padded(long long number, std::size_t width) {
  const std::string text = std::to_string(number);
  return std::string(width - std::min(width, text.size()), '0') + text;
}

}  // namespace

std::optional<Seconds> seconds_of(std::string_view date) {
  using namespace std::chrono;
  const auto part = [&](std::size_t at, int otherwise) { return date.size() > at ? digits_at(date, at, 2) : otherwise; };
  const year_month_day when{year{digits_at(date, 0, 4)}, month{static_cast<unsigned>(part(5, 1))}, day{static_cast<unsigned>(part(8, 1))}};
  if (!when.ok() || digits_at(date, 0, 4) < 0) return {};
  const Seconds hour = part(11, 0), minute = part(14, 0), second = part(17, 0);
  if (hour < 0 || minute < 0 || second < 0) return {};
  Seconds zone = 0;
  const std::size_t sign = date.find_first_of("+-", std::min<std::size_t>(date.size(), 11));
  if (sign != std::string_view::npos) {
    const Seconds zone_hours = digits_at(date, sign + 1, 2), zone_minutes = digits_at(date, sign + 4, 2);
    if (zone_hours < 0 || zone_minutes < 0) return {};
    zone = (zone_hours * 60 + zone_minutes) * 60 * (date[sign] == '-' ? -1 : 1);
  }
  return Seconds{sys_days(when).time_since_epoch().count()} * one_day + hour * 3600 + minute * 60 + second - zone;
}

bool is_instant(std::string_view date) { return date.find_first_of("Z+-", 16) != std::string_view::npos && seconds_of(date).has_value(); }

std::optional<Seconds> end_of(std::string_view date) {
  const auto start = seconds_of(date);
  if (!start || date.size() > 10) return start;
  const Seconds days = date.size() > 7 ? 1 : date.size() > 4 ? 31 : 366;
  return *start + days * one_day + one_day / 2;
}

std::string shown_time(std::string_view date) {
  if (date.size() < 16 || date[10] != 'T' || !seconds_of(date)) return std::string(date);
  const std::size_t at = date.find_first_of("Z+-", 16);
  const std::string_view zone = at == std::string_view::npos ? "" : date.substr(at);
  std::string shown = std::string(date.substr(0, 10)).append(" ").append(date.substr(11, 5));
  return zone.empty() ? shown : shown.append(" ").append(zone == "Z" || zone == "+00:00" ? "UTC" : zone);
}

std::string day_at(Seconds moment) {
  using namespace std::chrono;
  const year_month_day when{floor<days>(sys_seconds(seconds(moment)))};
  return zero_padded(static_cast<int>(when.year()), 4) + "-" + zero_padded(static_cast<unsigned>(when.month()), 2) + "-" +
         zero_padded(static_cast<unsigned>(when.day()), 2);
}

}  // namespace caduceus::clinical
