// FHIR's search: which resources are meant, in which order, and one page of them after another.
#pragma once

#include <array>
#include <optional>

#include "client/words/phrases.h"
#include "fhir_service/fhir_answer.h"
#include "fhir_service/record_resources.h"

namespace caduceus {

using FhirParameters = std::vector<std::pair<std::string, std::string>>;  // decoded, in their order

// What can be searched by.
enum class SearchKind : std::uint8_t { token, date, reference, text };
struct SearchParameter {
  std::string_view name;
  SearchKind kind;
  std::string_view paths;  // of the values, with spaces between them; empty: it is no member of the resource
};
[[nodiscard]] const SearchParameter* find_parameter(std::string_view name);

struct FhirSearch {
  static constexpr std::size_t usual_count = 100, most_count = 1000;  // resources a page

  struct Filter {
    const SearchParameter* parameter;
    std::vector<std::string> values;  // one of which holds
  };
  std::string path;  // "Observation"
  std::vector<std::string> types;  // empty: any
  std::vector<Filter> filters;
  std::string sort = "_lastUpdated";  // or "date"
  bool is_descending = false;
  std::size_t count = usual_count;
  std::string after;  // where the page before ended; empty: there is none
  FhirParameters applied;  // all but `after`: what the next page is asked for by
  std::vector<std::string> ignored;  // names that are no parameters here

  // Reads a request's parameters. `is_strict`: what is not known is refused. Errors: that, a value that cannot be read,
  // a modifier.
  [[nodiscard]] static FhirResult<FhirSearch> read(const std::string& path, const FhirParameters& parameters, bool is_strict,
                                                   Language language);
  // Returns the id of the one patient whom it is about, if it names one.
  [[nodiscard]] std::optional<std::string> patient() const;
};

// Returns a page as a Bundle. Its link to the next one says where this one ended, and not how many there were: records
// that come meanwhile move nothing. It has no total, which would count what the reader may not see. `issues`: more to
// say, as issues of an OperationOutcome.
[[nodiscard]] std::string page_of(const FhirSearch& search, const std::vector<ServedResource>& resources, const std::string& base,
                                  Language language, FhirJson issues = FhirJson::array());

// Whether a text can be a value of this parameter: a date is one.
[[nodiscard]] bool is_value_of(const SearchParameter& parameter, const std::string& value);

// Whether a resource is what a search asks for. `all`: where a medicine is found that a prescription refers to.
[[nodiscard]] bool matches(const FhirSearch& search, const ServedResource& resource, const std::vector<ServedResource>& all);

// Returns when a resource was, as a number of 20 digits at most that grows with time. "0": it says no date.
[[nodiscard]] std::string sort_date(const ServedResource& resource);

// Returns the id in "4f…", "Patient/4f…" or "https://…/Patient/4f…".
[[nodiscard]] std::string id_in_reference(std::string_view reference);

}  // namespace caduceus
