#include "client/intake/record_drafts.h"

#include <set>

#include "core/base/bounded_json.h"
#include "core/clinical/text/terminology.h"
#include "core/crypto/primitives/hash.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/json_text.h"
#include "host/fhir/visits.h"
#include "host/formats/common/record_bundle.h"
#include "host/formats/payloads.h"

namespace caduceus::intake {
namespace {

// Like every notice that a hospital stores as a record, it has both languages.
fhir::Emr withdrawal_of(const std::string& title) {
  const std::string text = "The hospital's system has withdrawn the record \"" + title +
                           "\". It was deleted there, or filed under the wrong patient.\n\n医院信息系统已撤回病历“" + title +
                           "”：该病历已在院内删除，或此前误归入您的名下。\n";
  fhir::Emr notice;
  notice.title = "Withdrawal / 撤回: " + title;
  notice.media_type = "text/plain";
  notice.content = Bytes(text.begin(), text.end());
  return notice;
}

// What was entered in error holds no file.
std::set<std::string> attachments_of(const std::vector<fhir::Accepted>& resources, const std::string& base) {
  std::set<std::string> all;
  for (const fhir::Accepted& one : resources) {
    std::set<std::string> own;
    for (const std::string& reference : one.resource.references) {
      if (std::string name = relative(reference, one, base); name.starts_with("Binary/")) own.insert(std::move(name));
    }
    if (!own.empty() && !is_in_error(one.resource)) all.merge(own);
  }
  return all;
}

// A record needs to know who or where, but not a large directory entry's pictures. Medicines and devices stay whole.
std::string text_to_copy(const std::string& name, const std::string& json) {
  constexpr std::size_t small = 16'384;
  const bool is_directory_entry = clinical::is_among(
      name.substr(0, name.find('/')), {"Practitioner", "PractitionerRole", "Organization", "Location", "HealthcareService", "Endpoint"});
  if (!is_directory_entry || json.size() <= small) return json;
  return fhir::members_without(json, {"photo", "text", "extension"}).replace(0, 1, "{") + "}";
}

}  // namespace

std::string relative(const std::string& reference, const fhir::Accepted& from, const std::string& own_base) {
  std::string plain = reference.substr(0, reference.find("/_history/"));
  for (const std::string& base : {fhir::absolute("", from.full_url), own_base + "/"}) {
    if (plain.starts_with(base)) plain.erase(0, base.size());
  }
  return plain;
}

bool is_in_error(const fhir::Resource& resource) {
  if (clinical::is_among(resource.type, {"AllergyIntolerance", "Condition"}))
    return clinical::status_code(clinical::Value::parse(fhir::member_json(resource.text, "verificationStatus"))) == "entered-in-error";
  return clinical::is_among("entered-in-error",
                            {fhir::text_member(resource.text, "status"), fhir::text_member(resource.text, "docStatus")});
}

bool is_shared(const fhir::Resource& resource) {
  return fhir::is_context(resource) && resource.patients.empty() && resource.type != "Patient" && resource.type != "RelatedPerson";
}

bool may_name_shared(std::string_view reference) {
  fhir::Resource named;
  named.type = reference.substr(0, reference.find('/'));
  return is_shared(named);
}

bool names_medicine(std::string_view reference) {
  return reference.find("/Medication/") != std::string_view::npos ||
         fhir::is_medicine_type(reference.substr(0, reference.find_first_of("/?")));
}

std::optional<Identity> RecordDrafts::owner_of(const Bytes32& key) {
  if (const auto found = drafts_.find(key); found != drafts_.end()) return found->second.patient;
  const auto& record = rows_.record_at(key);
  return record ? std::optional(record->patient) : std::nullopt;
}

Bytes32 RecordDrafts::begin(const Identity& patient) {
  drafts_.emplace(order_.emplace_back(rows_.new_key()), Draft{patient});
  return order_.back();
}

RecordDrafts::Draft& RecordDrafts::draft(const Bytes32& key, bool needs_resources) {
  const auto [place, is_new] = drafts_.try_emplace(key);
  Draft& one = place->second;
  if (!is_new) return one;
  order_.push_back(key);
  one.patient = rows_.record_at(key)->patient;
  if (!needs_resources) return one;
  const std::string text = rows_.read_record(key);
  one.before = sha256(as_bytes(text));
  const auto entries = fhir::elements_of(fhir::member_json(text, "entry"), SIZE_MAX).value_or(std::vector<std::string_view>());
  for (const std::string_view entry : entries) {
    const std::string_view json = fhir::member_json(entry, "resource");
    if (formats::is_enclosed(entry)) continue;
    fhir::Resource resource = fhir::read_resource(parse_json(json), json);
    if (resource.type == "Patient") {
      one.patient_json = json;
    } else if (!is_shared(resource)) {
      one.resources.push_back({std::move(resource), fhir::text_member(entry, "fullUrl"), 0});
    }
  }
  one.attached = attachments_of(one.resources, base_);
  return one;
}

fhir::Emr RecordDrafts::read_whole(const Bytes32& key) {
  const auto found = drafts_.find(key);
  const bool is_unchanged = found == drafts_.end() || found->second.whole == nullptr;
  fhir::Emr record = is_unchanged ? fhir::Emr{} : *found->second.whole;
  std::string text;
  if (is_unchanged && rows_.record_at(key)) {
    record.title = rows_.record_at(key)->title.value;
    if (rows_.record_at(key)->size <= fhir::most_records_size) text = rows_.read_record(key);
  } else if (const auto* const file = std::get_if<DataFile>(&record.content)) {
    text = formats::file_part(*file, 0, fhir::most_bundle_size + 1).value_or("");
    if (text.size() > fhir::most_bundle_size) text.clear();
  } else {
    return record;
  }
  record.content = Bytes(text.begin(), text.end());
  return record;
}

std::map<std::string, std::map<Bytes32, bool>> RecordDrafts::attachments() const {
  std::map<std::string, std::map<Bytes32, bool>> all;
  for (const auto& [key, one] : drafts_) {
    for (const std::string& name : one.attached) all[name][key] = false;
    for (const std::string& name : attachments_of(one.resources, base_)) all[name][key] = true;
  }
  return all;
}

void RecordDrafts::put(const Bytes32& key, fhir::Accepted resource, const std::string& patient_json) {
  Draft& one = draft(key, true);
  one.patient_json = patient_json;
  const auto earlier = std::ranges::find_if(one.resources, [&](const fhir::Accepted& other) {
    return other.resource.id == resource.resource.id && other.resource.type == resource.resource.type;
  });
  (earlier == one.resources.end() ? one.resources.emplace_back() : *earlier) = std::move(resource);
}

void RecordDrafts::remove(const Bytes32& key, const std::string& name) {
  std::erase_if(draft(key, true).resources, [&](const fhir::Accepted& one) { return name_of(one.resource) == name; });
}

const fhir::Accepted& RecordDrafts::parsed(const std::string& json) {
  const auto [place, is_new] = parsed_.try_emplace(json);
  if (is_new) place->second.resource = fhir::read_resource(parse_json(json), json);
  return place->second;
}

const fhir::Accepted& RecordDrafts::copy_for(const Draft& one, const std::string& name, const std::string& json) {
  const auto [copy, is_first] = copies_.try_emplace(name);
  if (is_first) copy->second = &parsed(text_to_copy(name, json));
  if (!is_first && one.before == Bytes32{}) repeated_bytes_ += copy->second->resource.text.size();
  return *copy->second;
}

fhir::Emr RecordDrafts::compose(const Bytes32& key, Draft& one, const SharedText& shared_text) {
  std::vector<fhir::Accepted> all = std::move(one.resources);
  all.insert(all.begin(), parsed(one.patient_json));
  std::set<std::string> seen;
  for (const fhir::Accepted& own : all) seen.insert(name_of(own.resource));
  // The address keeps charts from taking two systems' Observation/7 for versions of one resource.
  const std::string base = "caduceus://" + to_hex(rows_.key_of("")).substr(0, 16) + "/";
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].full_url.empty()) all[i].full_url = base + name_of(all[i].resource);
    for (const std::string& name : std::exchange(all[i].resource.references, {})) {
      if (!may_name_shared(name) || !seen.insert(name).second) continue;
      if (const std::string json = shared_text(name, key); !json.empty()) all.push_back(copy_for(one, name, json));
    }
  }
  fhir::Emr record = fhir::record_of(all);
  // Each new attachment was checked as it came, and an earlier release may have stored the others.
  const formats::Decoding stored{.is_stored = true};
  if (formats::Expansion expansion(stored); formats::unwrap(record, expansion)) return record;
  // One that fails now blocks no correction, and the chart names it as unread.
  auto bundle = formats::RecordBundle::of(as_text(std::get<Bytes>(record.content)));
  if (formats::Expansion expansion(stored); formats::unwrap(bundle, expansion, formats::Arrival::earlier)) {
    const std::string text = bundle.text();
    if (bundle.entries.size() < fhir::most_entries && text.size() <= fhir::most_records_size)
      record.content = Bytes(text.begin(), text.end());
  }
  return record;
}

void RecordDrafts::finish(const SharedText& shared_text) {
  constexpr std::size_t copied_for_call = 8U << 20U, copied_for_record = 64U << 10U;
  std::size_t allowed = copied_for_call;
  for (const Bytes32& key : order_) {
    Draft& one = drafts_.at(key);
    if (one.whole != nullptr) {
      rows_.put_record(key, one.patient, *one.whole, false);
    } else if (!one.resources.empty()) {
      const fhir::Emr record = compose(key, one, shared_text);
      allowed += copied_for_record;
      if (repeated_bytes_ > allowed) {
        Failure why(
            "these entries refer to large resources that every record would copy: send those without attachments, or fewer entries at once"_t);
        why.reason = "too_large";
        return rows_.fail(why);
      }
      if (sha256(std::get<Bytes>(record.content)) != one.before) rows_.put_record(key, one.patient, record, false);
    } else if (const auto& earlier = rows_.record_at(key)) {
      rows_.put_record(key, one.patient, withdrawal_of(earlier->title.value), true);
    }
  }
}

}  // namespace caduceus::intake
