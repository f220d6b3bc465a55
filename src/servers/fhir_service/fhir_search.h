// FHIR's search: which resources are meant, in which order, and one page of them after another.
#pragma once

#include "servers/fhir_service/fhir_answer.h"
#include "servers/fhir_service/search_filter.h"

namespace caduceus {

using FhirParameters = std::vector<std::pair<std::string, std::string>>;  // decoded, in their order

struct FhirSearch {
  static constexpr std::size_t usual_count = 100, most_count = 1000;  // resources a page
  static constexpr std::string_view next_page = "_after";  // the parameter that every page but the first has

  struct Include {
    std::string source;  // the type that refers
    const SearchParameter* parameter = nullptr;
    std::string target;  // empty: any type
    bool is_reverse = false;

    friend bool operator==(const Include&, const Include&) = default;
  };
  std::string path;  // "Observation"
  std::vector<std::string> types;  // empty: any
  std::vector<SearchFilter> filters;
  std::vector<SearchFilter> patient_filters;  // such as patient.identifier; the caller applies them
  std::vector<Include> includes;
  const SearchParameter* sort = nullptr;  // a date; none: when the agent got to know of a resource
  bool is_descending = false;
  std::size_t count = usual_count;
  bool wants_total = false;
  bool is_history = false;
  Time now;
  std::string after;  // where the page before ended; empty: there is none
  FhirParameters applied;  // all but `after`: what the next page is asked for by
  std::vector<std::string> ignored;  // names that would only shape the answer

  // Reads the parameters of a search for a type, or for any if that is empty. Errors: an unknown parameter or modifier,
  // a value that cannot be read; with `is_strict`, whatever would be ignored.
  [[nodiscard]] static FhirResult<FhirSearch> read(const std::string& type, const FhirParameters& parameters, bool is_strict,
                                                   Language language);
};

[[nodiscard]] bool admit_all(const std::vector<SearchFilter>& filters, const SearchedResource& resource, Time now);

// Returns a page as a Bundle. Its link to the next one says where this one ended, and not how many there were: records
// that come meanwhile move nothing. `issues`: more to say, as issues of an OperationOutcome.
[[nodiscard]] std::string page_of(const FhirSearch& search, const std::vector<ServedResource>& resources, const std::string& base,
                                  Language language, FhirJson issues = FhirJson::array());

}  // namespace caduceus
