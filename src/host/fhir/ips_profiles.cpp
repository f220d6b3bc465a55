#include "host/fhir/ips_profiles.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/base/bounded_json.h"
#include "core/clinical/text/format.h"
#include "host/fhir/json_text.h"
#include "host/fhir/narrative.h"
#include "host/fhir/validate.h"

namespace caduceus::fhir {
namespace {

// Each scalar is held as its JSON text.
using ExactTree = nlohmann::json;

ExactTree exact_tree(std::string_view text) {
  if (text.starts_with('[')) {
    ExactTree list = ExactTree::array();
    for (const std::string_view one : elements_of(text, most_resource_values).value_or(std::vector<std::string_view>())) {
      if (ExactTree item = exact_tree(one); !item.empty()) list.push_back(std::move(item));
    }
    return list;
  }
  if (!text.starts_with('{')) return std::string(text);
  ExactTree object = ExactTree::object();
  for (const Member& one : members_of(text, most_resource_values).value_or(std::vector<Member>())) {
    ExactTree value = exact_tree(one.value);
    if (!value.empty() && one.value != "null" && one.value != R"("")") object[std::string(one.name)] = std::move(value);
  }
  return object;
}

std::string exact_text(const ExactTree& tree) {
  if (tree.is_string()) return tree.get<std::string>();
  std::string text;
  for (auto one = tree.begin(); one != tree.end(); ++one) {
    const std::string name = tree.is_object() ? "\"" + one.key() + "\":" : "";
    text.insert(name == R"("resourceType":)" ? 0 : text.size(), ("," + name).append(exact_text(*one)));
  }
  text.erase(0, 1);
  return tree.is_object() ? "{" + text + "}" : "[" + text + "]";
}

std::string exact_string(const ExactTree& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? clinical::Value::parse(found->get<std::string>()).raw() : "";
}
void set_exact_string(ExactTree& object, const char* name, const std::string& text) { object[name] = nlohmann::json(text).dump(); }

ExactTree unknown_element() {
  return exact_tree(R"({"extension":[{"url":"http://hl7.org/fhir/StructureDefinition/data-absent-reason","valueCode":"unknown"}]})");
}

void rename_references(ExactTree& tree, const Renamed& renamed, bool may_be_reference = true) {
  if (!tree.is_structured()) return;
  // In these elements, `reference` is the address of a web page.
  for (auto one = tree.begin(); one != tree.end(); ++one)
    rename_references(*one, renamed, tree.is_array() ? may_be_reference : !clinical::is_among(one.key(), {"education", "valueExpression"}));
  const std::string url = exact_string(tree, "url"), reference = exact_string(tree, "reference");
  if (const auto name = url.empty() ? std::nullopt : renamed(url, true)) set_exact_string(tree, "url", *name);
  if (reference.empty() || !may_be_reference || tree.contains("resourceType")) return;
  if (const auto name = renamed(reference, false)) return set_exact_string(tree, "reference", *name);
  tree.erase("reference");
  if (!tree.contains("display") && !tree.contains("identifier")) set_exact_string(tree, "display", reference);
}

void remove_attached_data(ExactTree& tree) {
  if (!tree.is_structured()) return;
  for (ExactTree& one : tree) remove_attached_data(one);
  // The data of a SampledData are a measurement.
  if (tree.is_object() && !tree.contains("dimensions") && tree.erase("data") > 0) tree["_data"] = unknown_element();
}

// Finds "value" as valueQuantity or _valueString, too.
bool has_element(const ExactTree& resource, const std::string& name) {
  for (auto one = resource.begin(); one != resource.end(); ++one) {
    if (one.key().starts_with(name) || one.key().starts_with("_" + name)) return true;
  }
  return false;
}

// Adds what a resource's profile requires. `patient` is the Patient's address.
void add_required(ExactTree& resource, const std::string& type, const std::string& patient) {
  const auto require = [&](const std::string& name, const std::string& as, std::initializer_list<std::string_view> types) {
    if (!clinical::is_among(type, types) || has_element(resource, name)) return;
    resource[ExactTree::json_pointer(as)] = unknown_element();
  };
  require("effective", "/_effectiveDateTime", {"Observation", "DiagnosticReport", "MedicationStatement"});
  require("performed", "/_performedDateTime", {"Procedure"});
  require("occurrence", "/_occurrenceDateTime", {"Immunization"});
  require("timing", "/_timingDateTime", {"DeviceUseStatement"});
  require("performer", "/performer/0", {"Observation"});
  require("category", "/category/0", {"DiagnosticReport"});
  require("code", "/code", {"Condition", "Procedure", "Medication", "AllergyIntolerance"});
  require("medication", "/medicationCodeableConcept", {"MedicationStatement", "MedicationRequest"});
  require("clinicalStatus", "/clinicalStatus", {"Condition"});
  require("type", "/type", {"Specimen"});
  require("name", "/name/0", {"Practitioner"});
  require("name", "/_name", {"Organization"});
  require("birthDate", "/_birthDate", {"Patient"});
  const bool has_status =
      clinical::is_among(type, {"Observation", "DiagnosticReport", "MedicationStatement", "MedicationRequest", "Procedure"});
  if (has_status && !has_element(resource, "status")) set_exact_string(resource, "status", "unknown");
  if (has_status && !resource.contains("subject")) set_exact_string(resource["subject"], "reference", patient);
}

// Returns the quantity's code.
std::string code_quantity(ExactTree& holder) {
  const auto quantity = holder.find("valueQuantity");
  if (quantity == holder.end() || !quantity->is_object()) return {};
  const std::string ucum = "http://unitsofmeasure.org", system = exact_string(*quantity, "system");
  std::string code = exact_string(*quantity, "code");
  if (system == ucum && !code.empty()) return code;
  if (!quantity->contains("unit") && !code.empty()) set_exact_string(*quantity, "unit", code);
  code = ucum_code(exact_string(*quantity, "unit"));
  set_exact_string(*quantity, "system", ucum);
  quantity->erase("code");
  if (code.empty()) (*quantity)["_code"] = unknown_element();
  if (!code.empty()) set_exact_string(*quantity, "code", code);
  return code;
}

void fit_result(ExactTree& result) {
  const std::string unit = code_quantity(result);
  if (result.contains("component")) std::ranges::for_each(result["component"], code_quantity);
  const std::string category = result.contains("category") ? clinical::lower_case(exact_text(result["category"])) : "";
  const bool is_concentration = unit.find('/') != std::string::npos && (unit.ends_with('L') || unit.ends_with('l'));
  const bool is_laboratory = category.empty() ? result.contains("specimen") || is_concentration
                                              : result["category"].is_array() && (category.find(R"("lab")") != std::string::npos ||
                                                                                  category.find(R"("laboratory")") != std::string::npos);
  // The profile wants the reason for a missing value in the value's place.
  if (is_laboratory && !has_element(result, "value") && !result.contains("hasMember") && !result.contains("component")) {
    result["valueCodeableConcept"] = result.value("dataAbsentReason", unknown_element());
    result.erase("dataAbsentReason");
  }
  if (!is_laboratory || category.find("codesystem/observation-category") != std::string::npos) return;
  result["category"].push_back(
      exact_tree(R"({"coding":[{"system":"http://terminology.hl7.org/CodeSystem/observation-category","code":"laboratory"}]})"));
}

// Case matters: G/L is a count in France, and MU may be a thousandth or a million.
std::string ucum_term(std::string_view term) {
  using Spelling = std::pair<std::string_view, std::string_view>;
  constexpr auto others = std::to_array<Spelling>({{"%", "%"},
                                                   {"mmhg", "mm[Hg]"},
                                                   {"mm[hg]", "mm[Hg]"},
                                                   {"min", "min"},
                                                   {"sec", "s"},
                                                   {"hr", "h"},
                                                   {"24h", "(24.h)"},
                                                   {"1.73m2", "{1.73_m2}"},
                                                   {"hpf", "[HPF]"},
                                                   {"dl", "dL"},
                                                   {"ml", "mL"},
                                                   {"ul", "uL"},
                                                   {"fl", "fL"},
                                                   {"mg", "mg"},
                                                   {"mcg", "ug"},
                                                   {"mmol", "mmol"},
                                                   {"meq", "meq"}});
  constexpr auto metric = std::to_array<Spelling>({{"mol", "mol"},
                                                   {"g", "g"},
                                                   {"L", "L"},
                                                   {"l", "L"},
                                                   {"U", "U"},
                                                   {"IU", "[IU]"},
                                                   {"[IU]", "[IU]"},
                                                   {"kat", "kat"},
                                                   {"Osm", "osm"},
                                                   {"Pa", "Pa"},
                                                   {"s", "s"},
                                                   {"m2", "m2"},
                                                   {"m3", "m3"}});
  if (const auto found = std::ranges::find(others, clinical::lower_case(std::string(term)), &Spelling::first); found != others.end())
    return std::string(found->second);
  const bool is_annotation = term.starts_with('{') && term.ends_with('}') &&
                             std::ranges::all_of(term.substr(1, term.size() - 2), [](char c) { return c > ' ' && c < '{'; });
  if (is_annotation || clinical::is_among(term, {"h", "d", "wk", "a", "mm", "cm", "[pH]"})) return std::string(term);
  for (const std::string_view prefix : {"", "k", "d", "m", "u", "\u00b5", "\u03bc", "n", "p", "f"}) {
    const auto found = term.starts_with(prefix) ? std::ranges::find(metric, term.substr(prefix.size()), &Spelling::first) : metric.end();
    if (found != metric.end()) return std::string(prefix.size() > 1 ? "u" : prefix).append(found->second);
  }
  const std::size_t power = term.find_last_not_of("0123456789") + 1;
  const bool is_power =
      power < term.size() && clinical::is_among(term.substr(0, power), {"10*", "10+", "10^", "10E", "x10*", "x10^", "x10E", "×10^"});
  return is_power ? "10*" + std::string(term.substr(power)) : "";
}

}  // namespace

std::string ucum_code(std::string_view unit) {
  std::string code = unit.starts_with('/') ? "/" : "";
  for (std::size_t at = code.size(); at <= unit.size();) {
    const std::string_view written = unit.substr(at, unit.find('/', at) - at);
    const std::string term = ucum_term(written);
    if (term.empty()) return {};
    at += written.size() + 1;
    code.append(term).append(at <= unit.size() ? "/" : "");
  }
  return code;
}

std::string without_attached_data(std::string_view resource) {
  ExactTree tree = exact_tree(resource);
  remove_attached_data(tree);
  return exact_text(tree);
}

std::string ips_resource(std::string_view resource, const std::string& id, const std::string& patient, const Renamed& renamed) {
  if (!resource.starts_with('{') || count_values(resource) > most_resource_values) return std::string(resource);
  ExactTree tree = exact_tree(resource);
  set_exact_string(tree, "id", id);
  std::map<std::string, std::string> inner{{"#", "#"}};
  if (tree.contains("contained")) {
    for (ExactTree& one : tree["contained"]) {
      const std::string number = std::to_string(inner.size());
      if (inner.emplace("#" + exact_string(one, "id"), "#" + number).second) set_exact_string(one, "id", number);
    }
  }
  rename_references(tree, [&](const std::string& to, bool is_url) { return inner.contains(to) ? inner[to] : renamed(to, is_url); });
  for (const char* name : {"subject", "patient"}) {
    const bool is_by_number = tree.contains(name) && tree[name].contains("identifier") && !tree[name].contains("reference");
    if (is_by_number) set_exact_string(tree[name], "reference", patient);
  }
  const std::string type = exact_string(tree, "resourceType");
  add_required(tree, type, patient);
  if (type == "Observation") fit_result(tree);
  return with_plain_narratives(exact_text(tree));
}

}  // namespace caduceus::fhir
