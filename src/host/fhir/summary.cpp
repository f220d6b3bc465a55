#include "host/fhir/summary.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <set>

#include "core/base/shown_text.h"
#include "core/base/sort_by.h"
#include "host/fhir/resource.h"

namespace caduceus::fhir {
namespace {

using nlohmann::json;

constexpr std::size_t most_text = 200;

std::string in_lower_case(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

// The codes of a status, whether R4 has it as a code or as a concept.
std::vector<std::string> codes_of(const json& resource, const std::string& name) {
  std::vector<std::string> codes{in_lower_case(text_at(resource, ("/" + name).c_str())),
                                 in_lower_case(text_at(resource, ("/" + name + "/text").c_str()))};
  for_each_at(resource, name + ".coding", [&](const json& coding) { codes.push_back(in_lower_case(text_at(coding, "/code"))); });
  std::erase(codes, "");
  return codes;
}

bool has_any(const std::vector<std::string>& codes, std::initializer_list<std::string_view> wanted) {
  return std::ranges::any_of(codes, [&](const std::string& code) { return std::ranges::find(wanted, code) != wanted.end(); });
}

// Whether an allergy or a problem is over.
bool is_over(const json& resource) {
  const std::vector<std::string> status = codes_of(resource, "clinicalStatus");
  if (!status.empty()) return has_any(status, {"resolved", "inactive"});
  return resource.contains("abatementDateTime") || resource.contains("abatementPeriod");
}

// Whether a medicine is not taken any more, or not yet.
bool is_stopped(const json& resource, const std::string& type) {
  const std::vector<std::string> status = codes_of(resource, "status");
  if (has_any(status, {"stopped", "draft"})) return true;
  return type != "MedicationAdministration" && has_any(status, {"completed"});
}

std::string date_of(const json& resource) {
  for (const char* place : {"/recordedDate", "/authoredOn", "/effectiveDateTime", "/effectivePeriod/start", "/occurrenceDateTime",
                            "/performedDateTime", "/performedPeriod/start", "/dateAsserted", "/onsetDateTime", "/onsetPeriod/start"}) {
    std::string date = text_at(resource, place);
    if (date.size() <= 40 && seconds_of(date)) return date;
  }
  return {};
}

// The resource of a bundle that a reference means, or nullptr.
const json* referenced(const json& bundle, const std::string& reference) {
  if (reference.empty()) return nullptr;
  for (const json& entry : bundle["entry"]) {
    if (!entry.is_object() || !entry.contains("resource") || !entry["resource"].is_object()) continue;
    const json& resource = entry["resource"];
    const std::string name = text_at(resource, "/resourceType") + "/" + text_at(resource, "/id");
    if (text_at(entry, "/fullUrl") == reference || reference == name || reference.ends_with("/" + name)) return &resource;
  }
  return nullptr;
}

std::string medicine_of(const json& bundle, const json& resource) {
  const Names names = names_of(resource);
  if (!names.title.empty()) return names.title;
  const json* const medicine = referenced(bundle, names.medicine);
  return medicine != nullptr ? names_of(*medicine).title : names.medicine_display;
}

// What it is to, and what it did: a rash is not an anaphylactic shock.
std::string allergy_of(const json& resource) {
  std::string reactions;
  for_each_at(resource, "reaction.manifestation", [&](const json& concept_) {
    std::string reaction = text_at(concept_, "/text");
    for_each_at(concept_, "coding", [&](const json& coding) {
      if (reaction.empty()) reaction = text_at(coding, "/display");
    });
    if (!reaction.empty()) reactions += (reactions.empty() ? "" : ", ") + reaction;
  });
  const std::string title = names_of(resource).title;
  return title.empty() || reactions.empty() ? title + reactions : title + ": " + reactions;
}

// Whether it says that there is no allergy, by SNOMED CT's codes or in words.
bool is_denial(const json& resource) {
  constexpr std::array<std::string_view, 5> codes{"716186003", "409137002", "428607008", "429625007", "428197003"};
  constexpr std::array<std::string_view, 6> words{"no known", "no allerg", "nkda", "无已知", "否认", "无过敏"};
  bool is_one = false;
  for_each_at(resource, "code.coding", [&](const json& coding) {
    if (std::ranges::find(codes, text_at(coding, "/code")) != codes.end()) is_one = true;
  });
  const std::string title = in_lower_case(names_of(resource).title);
  return is_one || std::ranges::any_of(words, [&](std::string_view one) { return title.find(one) != std::string::npos; });
}

// The text of a concept, or its first display.
std::string concept_of(const json& resource, const std::string& member) {
  std::string text = text_at(resource, ("/" + member + "/text").c_str());
  for_each_at(resource, member + ".coding", [&](const json& coding) {
    if (text.empty()) text = text_at(coding, "/display");
  });
  return text;
}

// What came out, in words: "13.5 g/dL". Empty: nothing yet, or several values that only stand together.
std::string result_of(const json& resource) {
  const json quantity = resource.value("valueQuantity", json());
  if (quantity.is_object() && quantity.contains("value") && quantity["value"].is_number()) {
    const std::string unit = text_at(quantity, quantity.contains("unit") ? "/unit" : "/code");
    return text_at(quantity, "/comparator") + quantity["value"].dump() + (unit.empty() ? "" : " " + unit);
  }
  for (const char* plain : {"valueInteger", "valueBoolean"}) {
    if (resource.contains(plain) && (resource[plain].is_number() || resource[plain].is_boolean())) return resource[plain].dump();
  }
  for (const char* place : {"/valueString", "/valueDateTime", "/conclusion"}) {
    if (std::string text = text_at(resource, place); !text.empty()) return text;
  }
  return concept_of(resource, "valueCodeableConcept");
}

// Whether it is measured or asked at many a visit, such as weight and smoking: a list of its own in many a chart.
bool is_routine(const json& resource) {
  bool is_one = false;
  for_each_at(resource, "category", [&](const json& category) {
    for_each_at(category, "coding", [&](const json& coding) {
      is_one = is_one || has_any({text_at(coding, "/code")}, {"vital-signs", "social-history", "survey", "exam", "activity", "therapy"});
    });
  });
  return is_one;
}

class Reader {
 public:
  void add(const json& bundle, std::size_t source) {
    if (!bundle.is_object() || !bundle.contains("entry") || !bundle["entry"].is_array()) return;
    const json& entries = bundle["entry"];
    for (std::size_t i = 0; i < entries.size(); ++i) {
      const json& entry = entries[i];
      if (entry.is_object() && entry.contains("resource") && entry["resource"].is_object()) add(bundle, entry["resource"], source, i);
    }
  }
  [[nodiscard]] Summary finish() && {
    std::erase_if(found_.allergies, [](const SummaryLine& one) { return one.text.empty(); });
    if (found_.allergies.empty()) found_.allergies = std::move(denials_);
    for (auto* const lines :
         {&found_.allergies, &found_.medicines, &found_.problems, &found_.results, &found_.procedures, &found_.patients}) {
      put_in_order(*lines, [](const SummaryLine& one) { return one.text; });
    }
    put_in_order(found_.immunizations, [](const SummaryLine& one) { return one.text.empty() ? "" : one.text + "\n" + one.date; });
    return std::move(found_);
  }

 private:
  void add(const json& bundle, const json& resource, std::size_t source, std::size_t entry) {
    const std::string type = text_at(resource, "/resourceType");
    const Names names = names_of(resource);
    if (!names.withdrawn.empty()) return;
    const auto line = [&](const std::string& text) {
      return SummaryLine{shown_text(text, most_text), date_of(resource), source, entry, {}};
    };
    if (type == "MedicationRequest" || type == "MedicationStatement" || type == "MedicationAdministration") {
      if (!is_stopped(resource, type)) found_.medicines.push_back(line(medicine_of(bundle, resource)));
    } else if (type == "Condition") {
      if (!is_over(resource)) found_.problems.push_back(line(names.title));
    } else if (type == "AllergyIntolerance") {
      if (!is_over(resource)) (is_denial(resource) ? denials_ : found_.allergies).push_back(line(allergy_of(resource)));
    } else if (type == "Immunization") {
      found_.immunizations.push_back(line(names.title));
    } else if (type == "Procedure") {
      if (text_at(resource, "/status") != "preparation") found_.procedures.push_back(line(names.title));
    } else if (type == "Observation" || type == "DiagnosticReport") {
      SummaryLine result = line(names.title);
      result.value = shown_text(result_of(resource), most_text);
      const bool holds = !result.value.empty() && text_at(resource, "/status") != "cancelled";
      if (holds && !is_routine(resource)) found_.results.push_back(std::move(result));
    } else if (type == "Patient") {
      found_.patients.push_back(line(names.title));
    }
  }

  // Lines with the same key are one, and those with an empty key none.
  static void put_in_order(std::vector<SummaryLine>& lines, const std::function<std::string(const SummaryLine&)>& key) {
    sort_by(lines, [](const SummaryLine& one) { return seconds_of(one.date); }, std::greater());
    std::set<std::string> seen{""};
    std::erase_if(lines, [&](const SummaryLine& one) { return !seen.insert(in_lower_case(key(one))).second; });
  }

  Summary found_;
  std::vector<SummaryLine> denials_;
};

}  // namespace

Summary summary_of(std::size_t count, const std::function<json(std::size_t source)>& bundle) {
  Reader reader;
  for (std::size_t i = 0; i < count; ++i) reader.add(bundle(i), i);
  return std::move(reader).finish();
}

}  // namespace caduceus::fhir
