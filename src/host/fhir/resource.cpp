#include "host/fhir/resource.h"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>

#include "host/fhir/json_text.h"
#include "host/fhir/validate.h"

namespace caduceus::fhir {
namespace {

using nlohmann::json;

struct Tables {
  std::map<std::string, PatientPaths, std::less<>> patients;
  json versions;

  Tables() {
    json all = definition_tables();
    for (const auto& [type, paths] : all.at("patients").items()) {
      patients[type] = {paths.at("about").get<std::vector<std::string>>(), paths.at("beside").get<std::vector<std::string>>()};
    }
    versions = std::move(all.at("versions"));
  }
};

const Tables& tables() {
  static const Tables instance;
  return instance;
}

constexpr std::size_t most_date = 40;

// When it was recorded, then when it happened: a condition may have begun long before anybody wrote it down.
constexpr std::array dates{
    "/recordedDate",
    "/authoredOn",
    "/effectiveDateTime",
    "/effectivePeriod/start",
    "/effectiveInstant",
    "/performedDateTime",
    "/performedPeriod/start",
    "/occurrenceDateTime",
    "/occurrencePeriod/start",
    "/started",
    "/period/start",
    "/billablePeriod/start",
    "/dateAsserted",
    "/dateTime",
    "/date",
    "/created",
    "/createdDateTime",
    "/issued",
    "/recorded",
    "/whenHandedOver",
    "/whenPrepared",
    "/startDate",
    "/collection/collectedDateTime",
    "/receivedTime",
    "/sent",
    "/authored",
    "/onsetDateTime",
    "/onsetPeriod/start",
    "/start",
};

// "system|value" of an Identifier.
std::string identifier_in(const json& identifier) {
  const std::string value = text_at(identifier, "/value");
  return value.empty() ? "" : text_at(identifier, "/system") + "|" + value;
}

void add_patients(const json& resource, const std::string& type, std::vector<PatientLink>& patients) {
  const auto add = [&](const std::string& path, bool is_about) {
    for_each_at(resource, path, [&](const json& reference) {
      PatientLink link{text_at(reference, "/reference"), {}, is_about};
      for_each_at(reference, "identifier", [&](const json& identifier) { link.identifier = identifier_in(identifier); });
      if (!link.reference.empty() || !link.identifier.empty()) patients.push_back(std::move(link));
    });
  };
  const PatientPaths& paths = patient_paths(type);
  for (const std::string& path : paths.about) add(path, true);
  for (const std::string& path : paths.beside) add(path, false);
}

// All that it refers to, and whom the resources within it name.
void walk(const json& node, Resource& read) {
  constexpr std::array<std::string_view, 4> refers{"reference", "url", "questionnaire", "instantiatesCanonical"};
  for (const auto& [name, child] : node.items()) {
    if (child.is_structured()) walk(child, read);
    if (child.is_string() && std::ranges::find(refers, name) != refers.end()) read.references.push_back(child.get<std::string>());
  }
  if (node.is_array()) return;
  if (const std::string type = text_at(node, "/resourceType"); !type.empty()) add_patients(node, type, read.patients);
}

void add_encounters(const json& node, std::vector<std::string>& encounters) {
  for (const char* member : {"encounter", "context"}) {
    const json found = node.is_object() ? node.value(member, json()) : json();
    for (const json& one : found.is_array() ? found : json::array({found})) {
      if (one.is_object() && one.contains("reference")) encounters.push_back(text_at(one, "/reference"));
      // DocumentReference.context.encounter
      if (one.is_object() && one.contains("encounter")) add_encounters(one, encounters);
    }
  }
}

}  // namespace

const PatientPaths& patient_paths(std::string_view type) {
  static const PatientPaths otherwise{{"patient", "subject"}, {}};
  const auto found = tables().patients.find(type);
  return found == tables().patients.end() ? otherwise : found->second;
}

bool is_in_patient_compartment(std::string_view type) { return tables().patients.contains(type); }

void for_each_at(const json& value, std::string_view path, const std::function<void(const json&)>& take) {
  if (value.is_array()) {
    for (const json& one : value) for_each_at(one, path, take);
    return;
  }
  if (path.empty()) return take(value);
  if (!value.is_object()) return;
  const std::size_t dot = path.find('.');
  const auto member = value.find(path.substr(0, dot));
  if (member != value.end()) for_each_at(*member, dot == std::string_view::npos ? "" : path.substr(dot + 1), take);
}

const json& other_versions() { return tables().versions; }

std::string text_at(const json& value, const char* pointer) {
  // Most members are absent, and making a json_pointer takes longer than seeing that.
  const std::string_view path(pointer);
  if (value.is_object() && !path.empty() && !value.contains(path.substr(1, path.find('/', 1) - 1))) return {};
  const json::json_pointer place(pointer);
  return value.contains(place) && value.at(place).is_string() ? value.at(place).get<std::string>() : std::string();
}

Resource read_resource(const json& resource, std::string_view text) {
  Resource read;
  read.text = without_white_space(text);
  read.type = text_at(resource, "/resourceType");
  read.id = text_at(resource, "/id");
  for (const char* place : dates) {
    if (read.date = clinical::iso_date(text_at(resource, place)); !read.date.empty() && read.date.size() <= most_date) break;
    read.date.clear();
  }
  add_encounters(resource, read.encounters);
  for_each_at(resource, "item", [&](const json& item) { add_encounters(item, read.encounters); });
  walk(resource, read);
  std::ranges::sort(read.references);
  read.references.erase(std::ranges::unique(read.references).begin(), read.references.end());
  if (read.type == "Patient") {
    for_each_at(resource, "identifier", [&](const json& identifier) { read.identifiers.push_back(identifier_in(identifier)); });
    std::erase(read.identifiers, "");
  }
  return read;
}

}  // namespace caduceus::fhir
