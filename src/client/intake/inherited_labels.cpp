#include "client/intake/inherited_labels.h"

#include "host/fhir/labels.h"

namespace caduceus::intake {
namespace {

using clinical::SecurityLabels;

constexpr const char* any_label_key = "any";

bool can_hold(const SecurityLabels& labels) { return labels.awaits_release || labels.is_restricted; }

std::string holding_labels(const SecurityLabels& labels) {
  std::string all = R"({"resourceType":"Bundle"})";
  if (labels.is_restricted)
    all = fhir::with_meta_element(all, "security", R"({"system":"http://terminology.hl7.org/CodeSystem/v3-Confidentiality","code":"R"})");
  if (labels.awaits_release)
    all = fhir::with_meta_element(all, "security", R"({"system":"http://terminology.hl7.org/CodeSystem/v3-ActCode","code":"NOPAT"})");
  return all;
}

std::string type_in_name(const Version& version) { return version.name.substr(0, version.name.find('/')); }

bool is_document_type(const std::string& type) {
  return clinical::is_among(type, {"Binary", "Bundle", "Composition", "DocumentReference"});
}

// Nobody must lack an allergy or an alert for a label that its sender did not give it.
bool takes_part_in_labels(const Version& version) {
  return version.subject != nullptr && version.subject->member && version.action != IntakeAction::remove &&
         !clinical::is_among(type_in_name(version), {"", "Patient", "AllergyIntolerance", "Flag"});
}

// The keys under which a version's labels are kept or looked up.
struct LabelKeys {
  clinical::Texts own;  // shared with its other versions
  clinical::Texts aliases;  // by which others refer to it, and which may be a whole order's
  clinical::Texts named;  // of what it continues or contains
  clinical::Texts parts;  // of its results and threads, which get its stated labels
};

std::string identifier_label_key(const std::string& kind, const clinical::Value& identifier) {
  return kind + identifier["system"].raw() + "|" + identifier["value"].raw();
}

void add_named_keys(clinical::Texts& keys, const clinical::Value& value) {
  const std::string& reference = value.raw();
  const bool is_address = reference.find_first_of("/?") != std::string::npos;  // Every report may contain its own "#1".
  if (value.key() == "reference" && is_address && !reference.starts_with("Encounter/")) keys.push_back("about " + reference);
  if (clinical::is_among(value.key(), {"identifier", "targetIdentifier"})) {
    if (value["value"].raw().empty()) return;
    for (const char* const kind : {"document ", "identifier "}) keys.push_back(identifier_label_key(kind, value));
    return;
  }
  for (const clinical::Value& part : value.is_array() ? value.list() : value.members()) add_named_keys(keys, part);
}

// An R4 report cannot name an earlier one, so its addendum shares only a number, a specimen or an order, which may be a standing one.
void add_report_keys(LabelKeys& keys, const clinical::Value& resource, bool is_report) {
  const auto add = [&](clinical::Texts& to, const char* name) {
    clinical::Texts shared;
    add_named_keys(shared, resource[name]);
    for (const std::string& key : shared) to.push_back("report " + key);
  };
  add(is_report ? keys.own : keys.named, "specimen");
  if (!is_report) return;
  for (const std::string& key : keys.aliases) keys.own.push_back("report " + key);
  add(clinical::is_among(resource["status"].raw(), {"appended", "amended", "corrected"}) ? keys.own : keys.aliases, "basedOn");
}

LabelKeys label_keys_of(const Version& version) {
  LabelKeys keys;
  const std::string type = type_in_name(version);
  if (version.action != IntakeAction::add) keys.own.push_back("about " + version.name);
  clinical::Texts by_identifier = version.aliases;
  std::erase_if(by_identifier, [](const std::string& alias) { return alias.find('?') == std::string::npos; });
  if (!by_identifier.empty() && type != "Encounter") keys.own.push_back("essence " + to_hex(version.essence));
  for (const std::string& alias : by_identifier) {
    const std::string identifier = alias.substr(alias.find('?') + 1);
    is_document_type(type) ? keys.own.push_back("document " + identifier) : keys.aliases.push_back("identifier " + identifier);
  }
  for (const std::string& thread : version.threads) {
    keys.parts.push_back(thread);
    if (thread.starts_with("document")) keys.aliases.push_back(thread);
  }
  const auto sent = clinical::Value::parse(type == "Binary" ? std::string_view() : version.resource.resource.text);
  const clinical::Value& resource = type == "Bundle" ? sent["entry"]["resource"] : sent;
  if (type == "Bundle") {
    if (!resource["id"].is_null()) keys.aliases.push_back("about Composition/" + resource["id"].raw());
    if (!resource["identifier"]["value"].is_null()) keys.own.push_back(identifier_label_key("document ", resource["identifier"]));
  }
  for (const char* const name : {"result", "hasMember"}) add_named_keys(keys.parts, resource[name]);
  keys.named = keys.parts;
  for (const char* const name : {"relatesTo", "replaces", "basedOn", "partOf", "derivedFrom", "reasonReference", "evidence", "report",
                                 "imagingStudy", "priorPrescription", "authorizingPrescription", "request"})
    add_named_keys(keys.named, resource[name]);
  add_named_keys(keys.named, resource["context"]["related"]);
  add_report_keys(keys, resource, type == "DiagnosticReport");
  for (const std::string& reference : version.resource.resource.references) {
    if (reference.starts_with("Binary/")) keys.named.push_back("about " + reference);
  }
  return keys;
}

}  // namespace

SecurityLabels InheritedLabels::kept(const std::string& key, const Subject& subject) {
  return clinical::security_labels(filing_.labels_for(key, subject));
}

void InheritedLabels::keep(const clinical::Texts& keys, const Subject& subject, const SecurityLabels& labels) {
  if (!can_hold(labels)) return;
  for (const std::string& key : keys) filing_.keep_labels(key, subject, holding_labels(kept(key, subject) | labels));
}

void InheritedLabels::expect(std::span<const Version* const> versions) {
  std::vector<std::pair<const Version*, SecurityLabels>> all;
  std::vector<Bytes32> rows;
  for (const Version* const one : versions) {
    if (!takes_part_in_labels(*one)) continue;
    all.emplace_back(one, one->labels());
    rows.push_back(filing_.labels_key(any_label_key, *one->subject));
  }
  rows_.prefetch(std::exchange(rows, {}));
  for (const auto& [one, labels] : all) keep({any_label_key}, *one->subject, labels);
  std::erase_if(all, [&](const auto& one) { return !can_hold(kept(any_label_key, *one.first->subject)); });
  for (const auto& [one, labels] : all) {
    const LabelKeys keys = label_keys_of(*one);
    for (const auto* const some : {&keys.own, &keys.aliases, &keys.named}) {
      for (const std::string& key : *some) rows.push_back(filing_.labels_key(key, *one->subject));
    }
    if (one->whole != nullptr) rows.push_back(filing_.labels_key(one->name, *one->subject));
  }
  rows_.prefetch(std::move(rows));
  for (const auto& [one, labels] : all) {
    const LabelKeys keys = can_hold(labels) ? label_keys_of(*one) : LabelKeys();
    for (const auto* const some : {&keys.own, &keys.aliases, &keys.parts}) keep(*some, *one->subject, labels);
  }
}

std::string InheritedLabels::inherit(const Version& version) {
  if (!takes_part_in_labels(version) || !can_hold(kept(any_label_key, *version.subject))) return {};
  const Subject& subject = *version.subject;
  const std::string type = type_in_name(version);
  const bool is_report = is_document_type(type) || type == "DiagnosticReport";
  const bool is_finding = is_report || clinical::is_among(type, {"Observation", "Condition", "ImagingStudy", "Media"});
  LabelKeys keys = label_keys_of(version);
  SecurityLabels earlier, inherited;
  for (const std::string& key : keys.own) earlier = earlier | kept(key, subject);
  for (const std::string& key : keys.named) {
    SecurityLabels labels = kept(key, subject);
    if (key.starts_with("prescription")) labels.awaits_release = false;
    inherited = inherited | labels;
  }
  // The hospital passes a hold on to a correction, so a sender can drop a label there.
  if (version.keeps_earlier || !filing_.can_correct(version.name, subject)) {
    inherited = inherited | earlier;
  } else if (!is_finding && !can_hold(earlier)) {
    inherited = {};  // Whoever has a prescription has to get the version that stops it.
  }
  if (!is_finding || version.is_further_measurement) inherited.awaits_release = false;
  const SecurityLabels stated = version.labels(), all = stated | inherited;
  std::ranges::move(keys.aliases, std::back_inserter(keys.own));
  keep(keys.own, subject, all);
  taken_.push_back({version.name, &subject, all, is_report ? std::move(keys.own) : clinical::Texts()});
  return all == stated ? std::string() : holding_labels(inherited);
}

void InheritedLabels::finish() {
  std::map<std::optional<Bytes32>, SecurityLabels> by_record;
  for (const Taken& one : taken_) {
    if (const auto record = filing_.known(one.name).record) by_record[record] = by_record[record] | one.labels;
  }
  for (const Taken& one : taken_) keep(one.keys, *one.subject, by_record[filing_.known(one.name).record]);
}

}  // namespace caduceus::intake
