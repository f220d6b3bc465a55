#include "client/hospital/session/record_search.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <iterator>

#include "client/hospital/session/paged_search.h"
#include "core/base/shown_text.h"
#include "core/roles/hospital/patients/hospital_patients.h"

namespace caduceus {
namespace {

// Reads the number that the text is. Nothing: it has other characters, or is too large.
template <class Number>
std::optional<Number> number_in(std::string_view text) {
  Number number{};
  const auto [read, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || read != text.data() + text.size()) return std::nullopt;
  return number;
}

}  // namespace

std::string plain_name(const Identity& identity) {
  return identity.version == 1 ? identity.name.value : identity.name.value + "#" + std::to_string(identity.version);
}

bool is_named(const Identity& identity, std::string_view text) {
  const std::string beginning = trimmed_id(text);
  return !beginning.empty() && roles::has_id_prefix(identity, beginning);
}

roles::IdPrefix id_search(const std::string& text) {
  const std::string trimmed = trimmed_id(text);
  return {trimmed.empty() ? text : trimmed};
}

std::optional<Identity> patient_in(std::string_view text) {
  const std::string trimmed = trimmed_id(text);
  std::string_view rest = trimmed;
  constexpr std::string_view role = "patient:";
  if (rest.starts_with(role)) rest.remove_prefix(role.size());
  Identity patient{Role::patient, {}, 1};
  if (const auto at = rest.find('#'); at != std::string_view::npos) {
    const auto version = number_in<std::uint32_t>(rest.substr(at + 1));
    if (!version) return std::nullopt;
    patient.version = *version;
    rest = rest.substr(0, at);
  }
  patient.name.value = rest;
  if (!decode<Identity>(encode(patient))) return std::nullopt;
  return patient;
}

Result<Identity> whole_patient_id(const std::string& text) {
  const auto patient = patient_in(text);
  if (!patient) return failure("\"{0}\" is not a patient's name: copy the full name from the card"_t, {shown_text(text, 100)});
  return *patient;
}

Result<void> check_for_register(const roles::PatientName& person, Time now) {
  if (!roles::check(roles::PatientName{person.known_as, {}}, now)) return failure("the patient's name must be 1 to 256 bytes long"_t);
  if (!roles::check(person, now)) return failure("the date of birth cannot be in the future: check the year"_t);
  return {};
}

std::optional<Time> day_in(std::string_view text) {
  if (text.size() != 10 || text[4] != '-' || text[7] != '-') return std::nullopt;
  const auto year = number_in<std::uint16_t>(text.substr(0, 4));
  const auto month = number_in<std::uint16_t>(text.substr(5, 2)), day = number_in<std::uint16_t>(text.substr(8, 2));
  if (!year || !month || !day || *year < 1970) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(*year), std::chrono::month(*month), std::chrono::day(*day)};
  if (!date.ok()) return std::nullopt;
  const std::chrono::milliseconds since = std::chrono::sys_days(date).time_since_epoch();
  return Time(static_cast<std::uint64_t>(since.count()));
}

std::string place_name(const RecordPlace& place) { return std::to_string(place.batch) + "." + std::to_string(place.index); }

std::optional<RecordPlace> place_in(std::string_view text, const Identity& hospital) {
  const std::string trimmed = trimmed_id(text);
  std::string_view rest = trimmed;
  if (const std::string own = hospital.name.value + ":"; rest.starts_with(own)) rest.remove_prefix(own.size());
  const auto dot = rest.find('.');
  if (dot == std::string_view::npos) return std::nullopt;
  const auto batch = number_in<std::uint32_t>(rest.substr(0, dot)), index = number_in<std::uint32_t>(rest.substr(dot + 1));
  if (!batch || !index) return std::nullopt;
  const RecordPlace place{*batch, *index};
  if (!place.check()) return std::nullopt;
  return place;
}

Result<std::vector<roles::FoundPatient>> patients_named(Desk& desk, const std::string& text, std::uint64_t most) {
  if (text.empty()) return std::vector<roles::FoundPatient>();
  TRY(auto found, search_in_node(desk, roles::SearchPatients{id_search(text)}, {most, {}, false}));
  return std::move(found.rows.items);
}

Result<std::vector<roles::FoundPatient>> described_patients(Desk& desk, const std::set<Identity>& patients) {
  std::vector<roles::FoundPatient> all;
  for (auto next = patients.begin(); next != patients.end();) {
    roles::DescribePatients ask;
    while (next != patients.end() && ask.patients.items.size() < roles::DescribePatients::most) ask.patients.items.push_back(*next++);
    TRY(auto page, desk.ask(ask));
    std::ranges::move(page.rows.items, std::back_inserter(all));
  }
  return all;
}

Result<std::map<Identity, roles::PatientStanding>> notable_standings(Desk& desk, std::span<const Identity> patients) {
  std::map<Identity, roles::PatientStanding> all;
  while (!patients.empty()) {
    const auto some = patients.first(std::min(patients.size(), roles::AskStandings::most));
    roles::AskStandings ask;
    ask.patients.items.assign(some.begin(), some.end());
    TRY(const auto found, desk.ask(ask));
    if (found.items.size() != some.size()) return tl::unexpected(Failure::of(Reject::reply_kind));
    for (std::size_t i = 0; i < some.size(); ++i) {
      if (found.items[i].has_died_or_leaves()) all.emplace(some[i], found.items[i]);
    }
    patients = patients.subspan(some.size());
  }
  return all;
}

}  // namespace caduceus
