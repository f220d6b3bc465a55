#include "servers/fhir_service/record_resources.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "core/base/bounded_json.h"
#include "core/clinical/read/security_labels.h"
#include "core/crypto/primitives/hash.h"
#include "host/fhir/bundle.h"
#include "host/fhir/json_text.h"
#include "host/fhir/labels.h"
#include "host/fhir/narrative.h"
#include "host/fhir/references.h"
#include "host/fhir/resource.h"
#include "host/fhir/validate.h"
#include "host/formats/current_reading.h"
#include "servers/fhir_service/fhir_answer.h"

namespace caduceus {
namespace {

using fhir::member_json;
using nlohmann::json;

// Whether a reference that nothing in the bundle answers to is one to a patient.
bool names_patient(std::string_view reference) {
  return reference.starts_with("Patient/") || reference.starts_with("Patient?") || reference.find("/Patient/") != std::string_view::npos;
}

// A record that is no bundle has none.
std::vector<BundleEntry> stored_entries(std::string_view record) {
  if (text_member(record, "resourceType") != "Bundle") return {};
  return bundle_entries(fhir::elements_of(member_json(record, "entry"), SIZE_MAX).value_or(std::vector<std::string_view>()));
}

class RecordBundle {
 public:
  RecordBundle(std::string_view bundle, const RecordOrigin& origin) : origin_(origin), entries_(stored_entries(bundle)) {
    std::erase_if(entries_, [](const BundleEntry& one) { return one.type.empty(); });
    for (const BundleEntry& entry : entries_) {
      fhir::Accepted named{{}, entry.full_url, ids_.size()};
      named.resource.type = entry.type;
      named.resource.id = entry.id;
      references_.add(named, ids_.size());
      // Without an address of its own, an id says something within its bundle alone.
      const std::string scope = entry.full_url.empty() ? origin.record : entry.full_url;
      const bool is_she = entry.type == "Patient";
      const std::string stored = text_member(entry.text, "id");
      ids_.push_back(is_she ? origin.patient
                            : id_prefix(origin.patient) + (stored.empty() ? origin_of(scope, entry.resource) : stored).substr(0, 24));
    }
  }

  [[nodiscard]] std::vector<ServedResource> resources() const {
    std::vector<ServedResource> all;
    all.reserve(entries_.size());
    for (std::size_t i = 0; i < entries_.size(); ++i) all.push_back(resource(i));
    return all;
  }

 private:
  // Returns whom a resource is about, as it says so.
  static std::set<std::string> about(const BundleEntry& entry) {
    std::set<std::string> all;
    const json resource = parse_json(entry.resource);
    for (const std::string& path : fhir::patient_paths(entry.type).about) {
      fhir::for_each_at(resource, path + ".reference", [&](const json& reference) {
        if (reference.is_string() && names_patient(reference.get_ref<const std::string&>())) all.insert(reference.get<std::string>());
      });
    }
    return all;
  }

  [[nodiscard]] ServedResource resource(std::size_t i) const {
    const BundleEntry& entry = entries_[i];
    const std::set<std::string> hers = about(entry);
    const std::string text =
        fhir::with_references(fhir::without_white_space(entry.resource), [&](const std::string& said, bool is_address) {
          const auto found = references_.find(said, entry.full_url);
          if (!found) return hers.contains(said) ? std::optional("Patient/" + origin_.patient) : std::nullopt;
          return std::optional((is_address ? origin_.base + "/" : "") + entries_[*found].type + "/" + ids_[*found]);
        });
    ServedResource made{entry.type,    ids_[i], origin_.patient, origin_.since, {}, {}, origin_of(entry.full_url, entry.resource),
                        entry.position};
    constexpr std::string_view meta = "meta";
    const auto members = fhir::members_named(text, {&meta, 1});
    const std::string_view before = members && !members->empty() ? members->front().value : "{}";
    // Where its source does not say itself what it is, it is the record.
    if (text_member(before, "source").empty()) made.meta = ",\"source\":" + json(origin_.base + "/Bundle/" + origin_.record).dump();
    made.meta += members_without(before, {"versionId", "lastUpdated"});
    made.members = fhir::with_plain_narratives(members_without(text, {"resourceType", "id", "meta"}));
    return made;
  }

  const RecordOrigin& origin_;
  std::vector<BundleEntry> entries_;
  std::vector<std::string> ids_;  // that they are served under
  fhir::References references_;
};

std::string meta_with_cautions(const ServedResource& resource) {
  std::string meta = resource.meta;
  const auto add = [&](std::string_view code, std::string_view display) {
    const std::string before = R"({"resourceType":"Basic","meta":{"versionId":"0")" + meta + "}}";
    const std::string after = fhir::with_meta_element(before, "tag", text_of(coding_of(caution_tag, code, display)));
    meta = members_without(member_json(after, "meta"), {"versionId"});
  };
  if (resource.is_from_system) add("from-system", "This comes from a hospital's system, which may have filed it under the wrong patient.");
  if (resource.may_not_be_current) add("may-not-be-current", "May not be current, whatever its status. Search the patient's records.");
  return meta;
}

}  // namespace

std::string ServedResource::version() const { return to_hex(sha256(as_bytes(meta + members))).substr(0, 16); }

std::string ServedResource::text() const {
  const std::string updated = since == Time(0) ? std::string() : ",\"lastUpdated\":\"" + instant_of(since) + "\"";
  return R"({"resourceType":")" + type + R"(","id":")" + id + R"(","meta":{"versionId":")" + version() + "\"" + updated +
         meta_with_cautions(*this) + "}" + members + "}";
}

ServedResource served(FhirJson resource, const std::string& patient, Time since) {
  ServedResource made;
  made.type = resource.at("resourceType").get<std::string>();
  made.id = resource.at("id").get<std::string>();
  made.patient = patient;
  made.since = since;
  if (resource.contains("meta")) made.meta = members_without(text_of(resource["meta"]), {});
  made.members = members_without(text_of(resource), {"resourceType", "id", "meta"});
  return made;
}

std::string origin_of(std::string_view full_url, std::string_view text) { return formats::entry_origin(full_url, text); }

bool BundleEntry::is_too_large() const { return fhir::count_values(resource) > fhir::most_resource_values; }

std::vector<BundleEntry> bundle_entries(const std::vector<std::string_view>& texts) {
  std::vector<BundleEntry> all;
  for (const std::string_view text : texts) {
    BundleEntry& entry = all.emplace_back();
    entry.position = all.size() - 1;
    entry.full_url = text_member(text, "fullUrl");
    entry.resource = member_json(text, "resource");
    entry.type = text_member(entry.resource, "resourceType");
    entry.id = text_member(entry.resource, "id");
    const std::string_view request = member_json(text, "request");
    entry.method = text_member(request, "method");
    entry.url = text_member(request, "url");
    entry.if_none_exist = text_member(request, "ifNoneExist");
    entry.text = text;
  }
  return all;
}

ServedResource with_hold_labels(ServedResource resource, const roles::HoldMark& hold) {
  if (!hold.is_held() || resource.type == "Patient") return resource;
  std::string text = R"({"resourceType":"Basic","meta":{"versionId":"0")" + resource.meta + "}}";
  const auto add = [&](const std::string& label) { text = fhir::with_labels_of(R"({"meta":{"security":[)" + label + "]}}", text); };
  if (hold.until) add(R"({"system":"http://terminology.hl7.org/CodeSystem/v3-ActCode","code":"NOPAT"})");
  if (hold.is_confidential && !clinical::security_labels(text).is_restricted)
    add(R"({"system":"http://terminology.hl7.org/CodeSystem/v3-Confidentiality","code":"R"})");
  resource.meta = members_without(member_json(text, "meta"), {"versionId"});
  return resource;
}

std::string id_prefix(const std::string& patient) { return to_hex(sha256(as_bytes(patient))).substr(0, 8); }

std::vector<ServedResource> resources_in(std::string_view bundle, const RecordOrigin& origin) {
  return RecordBundle(bundle, origin).resources();
}

}  // namespace caduceus
