#include "fhir_service/fhir_search.h"

#include <algorithm>
#include <charconv>

#include "core/base/bounded_json.h"
#include "host/fhir/resource.h"

namespace caduceus {
namespace {

constexpr std::string_view next_page = "_after";
// Parameters that say how to answer, and leave nothing out.
constexpr std::array<std::string_view, 4> formats{"_format", "_pretty", "_total", "_summary"};

FhirRefusal wrong(Language language, Phrase phrase, std::initializer_list<std::string> with) {
  return {400, "invalid", say(language, phrase, with), {}, {}};
}

std::vector<std::string> values_of(const std::string& text) {
  std::vector<std::string> all(1);
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\\' && i + 1 < text.size()) {
      all.back() += text[++i];
    } else if (text[i] == ',') {
      all.emplace_back();
    } else {
      all.back() += text[i];
    }
  }
  return all;
}

std::string query_of(const FhirParameters& parameters) {
  std::string query;
  for (const auto& [name, value] : parameters) query += (query.empty() ? "?" : "&") + percent_encoded(name) + "=" + percent_encoded(value);
  return query;
}

// A place in an order that no newcomer moves.
std::string place_of(const FhirSearch& search, const ServedResource& resource) {
  const std::string key = search.sort == "date" ? sort_date(resource) : std::to_string(resource.since.value());
  return std::string(20 - std::min<std::size_t>(20, key.size()), '0') + key + "." + resource.type + "." + resource.id;
}

std::string entry_of(const std::string& full_url, const std::string& resource, std::string_view mode) {
  const std::string address = full_url.empty() ? "" : "\"fullUrl\":" + nlohmann::json(full_url).dump() + ",";
  return "{" + address + "\"resource\":" + resource + R"(,"search":{"mode":")" + std::string(mode) + "\"}}";
}

using nlohmann::json;

constexpr auto search_parameters = std::to_array<SearchParameter>({
    {"_id", SearchKind::token, ""},
    {"_lastUpdated", SearchKind::date, ""},
    {"patient", SearchKind::reference, ""},
    {"subject", SearchKind::reference, ""},
    {"date", SearchKind::date, ""},
    {"identifier", SearchKind::token, "identifier masterIdentifier"},
    {"code", SearchKind::token, "code medicationCodeableConcept vaccineCode"},
    {"vaccine-code", SearchKind::token, "vaccineCode"},
    {"type", SearchKind::token, "type"},
    {"category", SearchKind::token, "category"},
    {"status", SearchKind::token, "status"},
    {"clinical-status", SearchKind::token, "clinicalStatus"},
    {"class", SearchKind::token, "class"},
    {"purpose", SearchKind::token, "provision.purpose purposeOfEvent"},
    {"gender", SearchKind::token, "gender"},
    {"birthdate", SearchKind::date, "birthDate"},
    {"name", SearchKind::text, "name.text name.family name.given"},
    {"family", SearchKind::text, "name.family"},
    {"given", SearchKind::text, "name.given"},
    {"encounter", SearchKind::reference, "encounter context context.encounter"},
    {"entity", SearchKind::reference, "entity.what"},
    {"target", SearchKind::reference, "target"},
    {"data", SearchKind::reference, "provision.data.reference"},
});

void for_each_value(const json& resource, std::string_view paths, const std::function<void(const json&)>& take) {
  while (!paths.empty()) {
    const std::string_view path = paths.substr(0, paths.find(' '));
    paths.remove_prefix(std::min(paths.size(), path.size() + 1));
    fhir::for_each_at(resource, path, take);
  }
}

// Whether a value is "code", "system|code" or "|code", as codes, codings, identifiers and plain texts are.
bool is_token(const json& value, const std::string& wanted) {
  if (value.is_string()) return value == wanted;
  if (!value.is_object()) return value.dump() == wanted;
  if (value.contains("coding")) {
    bool is_one = false;
    fhir::for_each_at(value, "coding", [&](const json& coding) { is_one = is_one || is_token(coding, wanted); });
    return is_one;
  }
  const std::string code = fhir::text_at(value, value.contains("code") ? "/code" : "/value"), system = fhir::text_at(value, "/system");
  const std::size_t bar = wanted.find('|');
  if (bar == std::string::npos) return code == wanted;
  return system == wanted.substr(0, bar) && (bar + 1 == wanted.size() || code == wanted.substr(bar + 1));
}

// Of a date that may be a year, a month or a day: from its first second to the one after its last.
using Seconds = std::pair<std::int64_t, std::int64_t>;
std::optional<Seconds> seconds_in(const std::string& date) {
  const auto from = fhir::seconds_of(date);
  if (!from) return std::nullopt;
  if (date.size() > 10) return Seconds{*from, *from + (date.size() < 17 ? 60 : 1)};
  if (date.size() == 10) return Seconds{*from, *from + 86'400};
  const int year = std::stoi(date), month = date.size() < 7 ? 12 : std::stoi(date.substr(5));
  const std::string next = std::to_string(year + month / 12), after = std::to_string(month % 12 + 1);
  const auto to = fhir::seconds_of(next + "-" + (after.size() < 2 ? "0" : "") + after + "-01");
  return to ? std::optional(Seconds{*from, *to}) : std::nullopt;
}

struct WantedDate {
  std::string prefix;
  std::optional<Seconds> seconds;
};
WantedDate wanted_date(const std::string& value) {
  const bool has_prefix = value.size() > 2 && value[0] >= 'a' && value[0] <= 'z';
  return {has_prefix ? value.substr(0, 2) : "eq", seconds_in(has_prefix ? value.substr(2) : value)};
}

bool is_date_as(const Seconds& date, const std::string& value) {
  const WantedDate wanted = wanted_date(value);
  const auto [from, to] = *wanted.seconds;
  if (wanted.prefix == "eq") return date.first >= from && date.second <= to;
  if (wanted.prefix == "ne") return date.first < from || date.second > to;
  if (wanted.prefix == "gt") return date.second > to;
  if (wanted.prefix == "ge") return date.second > from;
  if (wanted.prefix == "lt") return date.first < from;
  if (wanted.prefix == "le") return date.first < to;
  if (wanted.prefix == "sa") return date.first >= to;
  if (wanted.prefix == "eb") return date.second <= from;
  return date.first < to && date.second > from;  // ap: about
}

std::string in_small_letters(std::string text) {
  for (char& one : text) one = one >= 'A' && one <= 'Z' ? static_cast<char>(one + 32) : one;
  return text;
}

class Match {
 public:
  Match(const ServedResource& resource, const std::vector<ServedResource>& all)
      : resource_(resource), all_(all), json_(parse_json(resource.text())) {}

  [[nodiscard]] bool holds(const FhirSearch::Filter& filter) const {
    return std::ranges::any_of(filter.values, [&](const std::string& value) { return holds(*filter.parameter, value); });
  }

 private:
  [[nodiscard]] bool holds(const SearchParameter& parameter, const std::string& value) const {
    if (parameter.name == "_id") return resource_.id == value;
    if (parameter.name == "patient" || parameter.name == "subject") return resource_.patient == id_in_reference(value);
    if (parameter.kind == SearchKind::date) return is_at(parameter, value);
    bool is_one = false;
    for_each_value(json_, parameter.paths, [&](const json& found) { is_one = is_one || is_as(parameter.kind, found, value); });
    return is_one || (parameter.name == "code" && is_medicine(value));
  }

  [[nodiscard]] bool is_at(const SearchParameter& parameter, const std::string& value) const {
    if (parameter.name == "_lastUpdated") {
      const auto at = static_cast<std::int64_t>(resource_.since.value() / 1000);
      return is_date_as({at, at + 1}, value);
    }
    std::string date = fhir::read_resource(json_, {}).date;
    if (!parameter.paths.empty()) {
      date.clear();
      for_each_value(json_, parameter.paths, [&](const json& found) { date = found.is_string() ? found.get<std::string>() : ""; });
    }
    const auto seconds = seconds_in(date);
    return seconds && is_date_as(*seconds, value);
  }

  static bool is_as(SearchKind kind, const json& found, const std::string& value) {
    if (kind == SearchKind::token) return is_token(found, value);
    if (kind == SearchKind::reference) return id_in_reference(fhir::text_at(found, "/reference")) == id_in_reference(value);
    const std::string text = found.is_string() ? in_small_letters(found.get<std::string>()) : "", wanted = in_small_letters(value);
    // Of a name, each word may be the one that is searched by.
    return text.starts_with(wanted) || text.find(" " + wanted) != std::string::npos;
  }

  // What is prescribed may stand in a resource of its own.
  [[nodiscard]] bool is_medicine(const std::string& value) const {
    const std::string reference = fhir::text_at(json_, "/medicationReference/reference");
    if (reference.empty()) return false;
    const std::string id = id_in_reference(reference);
    return std::ranges::any_of(all_, [&](const ServedResource& one) {
      if (one.type != "Medication" || one.id != id) return false;
      const json medication = parse_json(one.text());
      return medication.is_object() && is_token(medication.value("code", json()), value);
    });
  }

  const ServedResource& resource_;
  const std::vector<ServedResource>& all_;
  json json_;
};

// Puts a parameter into the search. Returns why it cannot: fhir_unknown_parameter if its name means nothing here.
std::optional<Phrase> take_parameter(FhirSearch& search, const std::string& name, const std::string& value) {
  const std::string_view plain = std::string_view(name).substr(0, name.find(':'));
  const SearchParameter* const known = find_parameter(plain);
  if (name == "_count") {
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), search.count);
    if (error != std::errc() || end != value.data() + value.size()) return Phrase::fhir_bad_value;
    search.count = std::min(search.count, FhirSearch::most_count);
  } else if (name == "_sort") {
    search.is_descending = value.starts_with('-');
    search.sort = value.substr(search.is_descending ? 1 : 0);
    if (search.sort != "date" && search.sort != "_lastUpdated") return Phrase::fhir_bad_sort;
  } else if (name == "_type") {
    search.types = values_of(value);
  } else if (known != nullptr) {
    const bool names_type = known->kind == SearchKind::reference && name.substr(plain.size()) == ":Patient";
    if (plain.size() != name.size() && !names_type) return Phrase::fhir_no_modifier;
    FhirSearch::Filter filter{known, values_of(value)};
    const bool is_good = std::ranges::all_of(filter.values, [&](const std::string& one) { return is_value_of(*known, one); });
    if (!is_good) return Phrase::fhir_bad_value;
    search.filters.push_back(std::move(filter));
  } else if (std::ranges::find(formats, name) == formats.end()) {
    return Phrase::fhir_unknown_parameter;
  }
  return std::nullopt;
}

}  // namespace

FhirResult<FhirSearch> FhirSearch::read(const std::string& path, const FhirParameters& parameters, bool is_strict, Language language) {
  FhirSearch search;
  search.path = path;
  for (const auto& [name, value] : parameters) {
    if (name == next_page) {
      search.after = value;
      continue;
    }
    const std::optional<Phrase> refusal = take_parameter(search, name, value);
    if (!refusal) {
      search.applied.emplace_back(name, value);
    } else if (*refusal == Phrase::fhir_unknown_parameter && !is_strict) {
      search.ignored.push_back(name);
    } else {
      return tl::unexpected(wrong(language, *refusal, {name, value}));
    }
  }
  return search;
}

std::optional<std::string> FhirSearch::patient() const {
  for (const Filter& one : filters) {
    const bool is_hers = one.parameter->name == "patient" || one.parameter->name == "subject";
    if (is_hers && one.values.size() == 1) return id_in_reference(one.values.front());
  }
  return std::nullopt;
}

std::string page_of(const FhirSearch& search, const std::vector<ServedResource>& resources, const std::string& base, Language language,
                    FhirJson issues) {
  std::vector<std::pair<std::string, const ServedResource*>> found;
  for (const ServedResource& one : resources) {
    if (!matches(search, one, resources)) continue;
    std::string place = place_of(search, one);
    const bool is_later = search.after.empty() || (search.is_descending ? place < search.after : place > search.after);
    if (is_later) found.emplace_back(std::move(place), &one);
  }
  std::ranges::sort(found, [&](const auto& a, const auto& b) { return search.is_descending ? a.first > b.first : a.first < b.first; });

  const std::string address = base + "/" + search.path;
  FhirParameters self = search.applied;
  if (!search.after.empty()) self.emplace_back(next_page, search.after);
  FhirJson links = list_of({{"relation", "self"}, {"url", address + query_of(self)}});
  if (found.size() > search.count && search.count > 0) {
    found.resize(search.count);
    FhirParameters next = search.applied;
    next.emplace_back(next_page, found.back().first);
    links.push_back({{"relation", "next"}, {"url", address + query_of(next)}});
  }
  found.resize(std::min(found.size(), search.count));

  std::string entries;
  for (const auto& [place, one] : found) {
    entries += (entries.empty() ? "" : ",") + entry_of(base + "/" + one->type + "/" + one->id, one->text(), "match");
  }
  for (const std::string& name : search.ignored) {
    issues.push_back(issue_of(Severity::warning, {200, "not-supported", say(language, Phrase::fhir_ignored_parameter, {name}), {}, {}}));
  }
  if (!issues.empty()) entries += (entries.empty() ? "" : ",") + entry_of("", text_of(outcome_of(std::move(issues))), "outcome");
  return R"({"resourceType":"Bundle","type":"searchset","link":)" + text_of(links) +
         (entries.empty() ? "" : ",\"entry\":[" + entries + "]") + "}";
}

const SearchParameter* find_parameter(std::string_view name) {
  const auto* const found = std::ranges::find(search_parameters, name, &SearchParameter::name);
  return found == search_parameters.end() ? nullptr : found;
}

bool is_value_of(const SearchParameter& parameter, const std::string& value) {
  constexpr std::array<std::string_view, 9> prefixes{"eq", "ne", "gt", "lt", "ge", "le", "sa", "eb", "ap"};
  if (parameter.kind != SearchKind::date) return !value.empty();
  const WantedDate wanted = wanted_date(value);
  return wanted.seconds && std::ranges::find(prefixes, wanted.prefix) != prefixes.end();
}

bool matches(const FhirSearch& search, const ServedResource& resource, const std::vector<ServedResource>& all) {
  if (!search.types.empty() && std::ranges::find(search.types, resource.type) == search.types.end()) return false;
  if (search.filters.empty()) return true;
  const Match match(resource, all);
  return std::ranges::all_of(search.filters, [&](const FhirSearch::Filter& one) { return match.holds(one); });
}

std::string sort_date(const ServedResource& resource) {
  constexpr std::int64_t long_ago = 100'000'000'000;  // seconds from some time before 1 BC to 1970
  const auto date = fhir::seconds_of(fhir::read_resource(parse_json(resource.text()), {}).date);
  return date ? std::to_string(*date + long_ago) : "0";
}

std::string id_in_reference(std::string_view reference) {
  reference = reference.substr(0, reference.find("/_history/"));
  const std::size_t slash = reference.rfind('/');
  return std::string(slash == std::string_view::npos ? reference : reference.substr(slash + 1));
}

}  // namespace caduceus
