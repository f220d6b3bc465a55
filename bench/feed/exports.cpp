#include "bench/feed/exports.h"

#include <fstream>
#include <map>

#include "core/base/check.h"
#include "host/fhir/validate.h"
#include "test/paths.h"

namespace caduceus::bench {
namespace {

using nlohmann::json;

json invented_patient(std::size_t patient) {
  return {{"resourceType", "Patient"},
          {"id", mrn_of(patient)},
          {"identifier", json::array({{{"system", mrn_system}, {"value", mrn_of(patient)}}})},
          {"name", json::array({{{"text", everybodys_name}}})},
          {"birthDate", everybodys_birth_date}};
}

void write_export(const std::filesystem::path& folder, std::size_t patients, const std::function<std::vector<json>(std::size_t)>& history) {
  std::filesystem::create_directories(folder);
  std::map<std::string, std::ofstream> files;
  for (std::size_t patient = 0; patient < patients; ++patient) {
    for (const json& resource : history(patient)) {
      const std::string type = resource["resourceType"];
      CHECK(files.try_emplace(type, folder / (type + ".ndjson")).first->second << resource << '\n');
    }
  }
}

void rename_references(json& value, const std::map<std::string, std::string>& names) {
  if (value.is_structured()) {
    for (json& child : value) rename_references(child, names);
  } else if (const auto found = value.is_string() ? names.find(value) : names.end(); found != names.end()) {
    value = found->second;
  }
}

std::vector<json> copied_history(const json& bundle, std::size_t patient) {
  std::vector<json> all;
  std::map<std::string, std::string> names;
  for (const json& entry : bundle["entry"]) {
    json& resource = all.emplace_back(entry["resource"]);
    std::string type = resource["resourceType"];
    resource["id"] = mrn_of(patient).append("-copy-").append(std::to_string(all.size()));
    resource.erase("identifier");  // the copies would be versions of each other
    if (type == "Patient") resource.update(invented_patient(patient));
    names[entry["fullUrl"]] = type.append("/").append(resource["id"].get<std::string>());
  }
  for (json& resource : all) rename_references(resource, names);
  return all;
}

}  // namespace

std::string mrn_of(std::size_t patient) { return "MRN" + std::to_string(patient + 1); }

json invented_result(std::size_t patient, const std::string& id) {
  json result = R"({"resourceType": "Observation", "status": "final", "effectiveDateTime": "2025-06-11",
    "code": {"coding": [{"system": "http://loinc.org", "code": "718-7"}], "text": "Haemoglobin"},
    "valueQuantity": {"value": 13.2, "unit": "g/dL"}})"_json;
  result["id"] = id;
  result["identifier"][0] = {{"system", "urn:example:results"}, {"value", id}};
  result["subject"]["reference"] = "Patient/" + mrn_of(patient);
  return result;
}

std::vector<json> invented_history(std::size_t patient) {
  std::vector<json> all(1, invented_patient(patient));
  for (std::size_t visit = 0; visit < visits_each; ++visit) {
    const std::string id = mrn_of(patient).append("-").append(std::to_string(visit));
    json result = invented_result(patient, id);
    json encounter = R"({"resourceType": "Encounter", "status": "finished", "class": {"code": "AMB"}})"_json;
    encounter["id"] = id;
    encounter["subject"] = result["subject"];
    encounter["period"]["start"] = result["effectiveDateTime"] = std::to_string(2000 + visit) + "-06-11";
    result["encounter"]["reference"] = "Encounter/" + id;
    all.insert(all.end(), {encounter, result});
  }
  return all;
}

void export_invented(const std::filesystem::path& folder, std::size_t patients) { write_export(folder, patients, invented_history); }

void export_copies(const std::filesystem::path& folder, std::size_t patients) {
  json bundle = json::parse(std::ifstream(sample_patients() + "/Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json"));
  // `bench store` stores no invalid resource either.
  const auto is_invalid = [](const json& entry) { return !fhir::examine_resource(entry["resource"].dump()).is_readable(); };
  std::erase_if(bundle["entry"].get_ref<json::array_t&>(), is_invalid);
  write_export(folder, patients, [&](std::size_t patient) { return copied_history(bundle, patient); });
}

}  // namespace caduceus::bench
