// Damages a transaction around its resources, in the ways that every way in has to refuse.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace caduceus::samples {

// Returns each damaged text with words that its refusal has.
inline std::vector<std::pair<std::string, std::string>> damaged_bundles(const std::string& first, const std::string& second) {
  const std::string request = R"({"method":"POST","url":"AllergyIntolerance"})";
  const std::string entry = R"({"fullUrl":"urn:uuid:1","resource":)" + first + R"(,"request":)" + request + "}";
  const std::string list = "[" + entry + R"(,{"resource":)" + second + "}]";
  const std::string whole = R"({"resourceType":"Bundle","meta":{"security":[{"code":"R"}]},"type":"transaction","entry":)" + list + "}";
  const auto with = [&](const std::string& part, const std::string& by) {
    return std::string(whole).replace(whole.find(part), part.size(), by);
  };
  const auto with_comma = [&](const std::string& part) { return with(part, std::string(part).insert(part.size() - 1, ",")); };
  std::string many = "[";
  for (int i = 0; i < 50'000; ++i) many += "{},";
  return {{whole.substr(0, whole.size() - 9), "json_structure"},
          {with_comma(whole), "line 1"},
          {with_comma(list), "line 1"},
          {with_comma(entry), "line 1"},
          {with_comma(request), "line 1"},
          {with_comma(second), "line 1"},
          {with_comma(R"({"code":"R"})"), "line 1"},
          {with(list, many + "{}]"), "fhir_resources"},
          {with(list, entry), "Bundle.entry: {…} is of a type"},
          {with(list, "null"), "Bundle.entry: null is of a type"},
          {with(entry, "[" + entry + "]"), "Bundle.entry[0]: […] is of a type"},
          {with(second, "[" + second + "]"), "Bundle.entry[1].resource: […] is of a type"},
          {with(request, R"("POST")"), "Bundle.entry[0].request: \"…\" is of a type"},
          {with(R"("POST")", R"(["PUT"])"), "request.method: […] is of a type"},
          {with(R"("urn:uuid:1")", "1"), "fullUrl: 1 is of a type"},
          {with("transaction", "transacton"), "Bundle.type: \"transacton\" is not among"},
          {with("POST", "PSOT"), "method: \"PSOT\" is not among"},
          {with(R"("method":"POST",)", ""), "'method' is missing"},
          {with("resourceType", "resourcetype"), "has no resourceType"},
          {with(R"("entry")", R"("entries")"), "Bundle: R4 has no 'entries'"},
          {with("meta", "met"), "Bundle: R4 has no 'met'"},
          {with("security", "securty"), "Bundle.meta: R4 has no 'securty'"},
          {with(R"({"resource")", R"({"resourse")"), "Bundle.entry[1]: R4 has no 'resourse'"},
          {with("fullUrl", "fullURL"), "Bundle.entry[0]: R4 has no 'fullURL'"},
          {with("method", "methd"), "request: R4 has no 'methd'"},
          {with(R"("entry":)", R"("entry":[],"entry":)"), "two members 'entry'"},
          {with(R"("type":)", R"("type":"batch","type":)"), "two members 'type'"},
          {with(second, first + R"(,"resource":)" + second), "two members 'resource'"},
          {with(R"("method":)", R"("method":"DELETE","method":)"), "two members 'method'"}};
}

}  // namespace caduceus::samples
