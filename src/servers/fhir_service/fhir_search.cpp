#include "servers/fhir_service/fhir_search.h"

#include <algorithm>
#include <charconv>
#include <set>

#include "host/fhir/resource.h"

namespace caduceus {
namespace {

std::string query_of(const FhirParameters& parameters) {
  std::string query;
  for (const auto& [name, value] : parameters)
    query.append(query.empty() ? "?" : "&").append(percent_encoded(name)).append("=").append(percent_encoded(value));
  return query;
}

// A place in an order that no newcomer moves.
std::string place_of(const FhirSearch& search, const ServedResource& resource) {
  std::string key = std::to_string(resource.since.value());
  if (search.sort != nullptr) {
    const auto dates = SearchedResource(resource).values_of(*search.sort);
    const auto range = dates.empty() ? std::nullopt : TimeRange::of(dates.front());
    key = std::to_string(range.value_or(TimeRange()).from.utc() + TimeRange::endless);
  }
  return std::string(20 - key.size(), '0') + key + "." + resource.type + "." + resource.id;
}

// Returns an entry with a comma before it.
std::string entry_of(const FhirSearch& search, const std::string& base, const ServedResource& resource, const std::string& mode) {
  const std::string how = search.is_history
                              ? R"("request":{"method":"POST","url":)" + text_of(resource.type) + R"(},"response":{"status":"201 Created"})"
                              : R"("search":{"mode":")" + mode + "\"}";
  return R"(,{"fullUrl":)" + text_of(base + "/" + resource.address()) + R"(,"resource":)" + resource.text() + "," + how + "}";
}

std::optional<Wording> take_include(FhirSearch& search, const std::string& value, bool is_reverse) {
  std::vector<std::string> parts = split_unescaped(value == "*" && !is_reverse ? search.path + ":*" : value, ':');
  parts.resize(3);
  std::optional<Wording> refusal = "the search parameter {0} is not supported, and was ignored"_t;
  for (const auto& [name, parameter] : r4_parameters(parts[0])) {
    if (parameter.kind != SearchKind::reference || (name != parts[1] && parts[1] != "*")) continue;
    const FhirSearch::Include include{parts[0], &parameter, parts[2], is_reverse};
    if (std::ranges::count(search.includes, include) == 0) search.includes.push_back(include);
    refusal.reset();
  }
  return refusal;
}

std::optional<Wording> take_filter(FhirSearch& search, std::string_view name, const std::string& value) {
  constexpr std::array<std::string_view, 4> chains{"patient.", "subject.", "patient:Patient.", "subject:Patient."};
  if (name == "patient:identifier" || name == "subject:identifier") name = "patient.identifier";
  const bool is_chained = std::ranges::count(chains, name.substr(0, name.find('.') + 1)) > 0;
  auto filter =
      is_chained ? SearchFilter::read("Patient", name.substr(name.find('.') + 1), value) : SearchFilter::read(search.path, name, value);
  if (!filter) return filter.error();
  (is_chained ? search.patient_filters : search.filters).push_back(*std::move(filter));
  return std::nullopt;
}

std::optional<Wording> take_sort(FhirSearch& search, const std::string& value) {
  search.is_descending = value.starts_with('-');
  search.sort = find_parameter(search.path, value.substr(search.is_descending ? 1 : 0));
  if (search.sort == nullptr || search.sort->kind != SearchKind::date)
    return "{0} can be date or _lastUpdated, with a minus for the newest first, and not \"{1}\""_t;
  return std::nullopt;
}

// Puts a parameter into the search. Returns why it cannot: fhir_ignored_parameter if the matches are the same without it.
std::optional<Wording> take_parameter(FhirSearch& search, const std::string& name, const std::string& value) {
  constexpr std::array<std::string_view, 3> shapes{"_elements", "_include:iterate", "_revinclude:iterate"};
  constexpr std::array<std::string_view, 3> formats{"_format", "_pretty", "_summary"};
  if (std::ranges::count(shapes, name) > 0) return "the search parameter {0} is not supported, and was ignored"_t;
  if (name == "_include" || name == "_revinclude") return take_include(search, value, name == "_revinclude");
  if (name == "_sort") return take_sort(search, value);
  if (name == "_count") {
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), search.count);
    if (error != std::errc() || end != value.data() + value.size()) return "{0} cannot be \"{1}\""_t;
    search.count = std::min(search.count, FhirSearch::most_count);
  } else if (name == "_total") {
    search.wants_total = value != "none";
  } else if (name == "_type" && search.path.empty()) {
    std::ranges::move(split_unescaped(value, ','), std::back_inserter(search.types));
  } else if (std::ranges::count(formats, name) == 0) {
    return take_filter(search, name, value);
  }
  return std::nullopt;
}

// Adds what the page's resources refer to by this parameter, or what refers to them.
void add_included(const FhirSearch::Include& include, const ResourceIndex& page, const ResourceIndex& all, ResourceIndex& included) {
  const ResourceIndex& targets = include.is_reverse ? page : all;
  for (const auto& [address, source] : include.is_reverse ? all : page) {
    if (source->type != include.source) continue;
    for (const nlohmann::json& value : SearchedResource(*source).values_of(*include.parameter)) {
      const auto target = targets.find(fhir::text_at(value, "/reference"));
      if (target == targets.end() || (!include.target.empty() && target->second->type != include.target)) continue;
      const ServedResource* const more = include.is_reverse ? source : target->second;
      if (!page.contains(more->address())) included.emplace(more->address(), more);
    }
  }
}

// Returns the matches with their places, in the search's order.
std::vector<std::pair<std::string, const ServedResource*>> matches_of(const FhirSearch& search, const ResourceIndex& all) {
  std::vector<std::pair<std::string, const ServedResource*>> found;
  for (const auto& [address, one] : all) {
    if (!search.types.empty() && std::ranges::count(search.types, one->type) == 0) continue;
    if (search.filters.empty() || admit_all(search.filters, SearchedResource(*one, all), search.now))
      found.emplace_back(place_of(search, *one), one);
  }
  std::ranges::sort(found, [&](const auto& a, const auto& b) { return search.is_descending ? a.first > b.first : a.first < b.first; });
  return found;
}

FhirJson link_of(const FhirSearch& search, const std::string& base, std::string_view relation, const std::string& after) {
  FhirParameters parameters = search.applied;
  if (!after.empty()) parameters.emplace_back(FhirSearch::next_page, after);
  return {{"relation", relation}, {"url", base + "/" + search.path + query_of(parameters)}};
}

}  // namespace

FhirResult<FhirSearch> FhirSearch::read(const std::string& type, const FhirParameters& parameters, bool is_strict, Language language) {
  FhirSearch search;
  search.path = type;
  if (!type.empty()) search.types = {type};
  for (const auto& [name, value] : parameters) {
    if (name == next_page) {
      search.after = value;
      continue;
    }
    const std::optional<Wording> refusal = take_parameter(search, name, value);
    const bool is_harmless = refusal == "the search parameter {0} is not supported, and was ignored"_t;
    if (!refusal) {
      search.applied.emplace_back(name, value);
    } else if (is_harmless && !is_strict) {
      search.ignored.push_back(name);
    } else {
      return tl::unexpected(FhirRefusal{
          400, "invalid", say(language, is_harmless ? "the search parameter {0} is not supported"_t : *refusal, {name, value}), {}, {}});
    }
  }
  if (std::ranges::count(parameters, FhirParameters::value_type("_summary", "count")) > 0) search.count = 0;
  return search;
}

bool admit_all(const std::vector<SearchFilter>& filters, const SearchedResource& resource, Time now) {
  return std::ranges::all_of(filters, [&](const SearchFilter& one) { return one.admits(resource, now); });
}

std::string page_of(const FhirSearch& search, const std::vector<ServedResource>& resources, const std::string& base, Language language,
                    FhirJson issues) {
  const ResourceIndex all = index_by_address(resources);
  auto found = matches_of(search, all);
  const std::string total = search.wants_total || search.count == 0 ? ",\"total\":" + std::to_string(found.size()) : "";
  if (!search.after.empty()) {
    std::erase_if(found, [&](const auto& one) { return search.is_descending ? one.first >= search.after : one.first <= search.after; });
  }
  FhirJson links = list_of(link_of(search, base, "self", search.after));
  if (found.size() > search.count && search.count > 0) links.push_back(link_of(search, base, "next", found[search.count - 1].first));
  found.resize(std::min(found.size(), search.count));

  std::string entries;
  ResourceIndex page, included;
  for (const auto& [place, one] : found) {
    entries += entry_of(search, base, *one, "match");
    page.emplace(one->address(), one);
  }
  for (const FhirSearch::Include& include : search.includes) add_included(include, page, all, included);
  for (const auto& [address, one] : included) entries += entry_of(search, base, *one, "include");
  for (const std::string& name : search.ignored) {
    issues.push_back(
        issue_of(Severity::warning,
                 {200, "not-supported", say(language, "the search parameter {0} is not supported, and was ignored"_t, {name}), {}, {}}));
  }
  // A count comes alone, unless it may be too low.
  const auto is_worth_saying = [&](const FhirJson& issue) { return search.count > 0 || issue.at("severity") != "information"; };
  if (!search.is_history && std::any_of(issues.begin(), issues.end(), is_worth_saying)) {
    entries += R"(,{"resource":)" + text_of(outcome_of(std::move(issues))) + R"(,"search":{"mode":"outcome"}})";
  }
  return R"({"resourceType":"Bundle","type":)" + text_of(search.is_history ? "history" : "searchset") + total + R"(,"link":)" +
         text_of(links) + (entries.empty() ? "" : ",\"entry\":[" + entries.substr(1) + "]") + "}";
}

}  // namespace caduceus
