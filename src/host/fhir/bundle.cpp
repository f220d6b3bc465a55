#include "host/fhir/bundle.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/entry.h"
#include "core/clinical/text/charset.h"
#include "host/fhir/bundle_reader.h"
#include "host/fhir/json_text.h"
#include "host/fhir/references.h"
#include "host/fhir/validate.h"
#include "host/fhir/visits.h"

namespace caduceus::fhir {
namespace {

constexpr std::size_t most_id = 256;

std::string entry_of(const Accepted& accepted) {
  std::string entry = "{";
  if (!accepted.full_url.empty()) entry += R"("fullUrl":)" + nlohmann::json(accepted.full_url).dump() + ",";
  return entry + R"("resource":)" + accepted.resource.text + "}";
}

// Says in a record's title that its resource does not hold.
std::string_view void_note(const clinical::Entry& entry) {
  using clinical::Status;
  switch (entry.status) {
    case Status::in_error: return " (withdrawn: entered in error)";
    case Status::refuted: return " (refuted)";
    case Status::forbidden: return " (not to be done)";
    case Status::not_done: return entry.type == "MedicationStatement" ? " (not taken)" : " (not done)";
    case Status::cancelled: return " (cancelled)";
    default: return "";
  }
}

// One record's bundle, with the names and keywords that the clinical model finds in it.
class Record {
 public:
  Record(const std::vector<Accepted>& all, const std::vector<std::size_t>& resources, std::string_view type, const std::string& members)
      : resources_(resources), text_(R"({"resourceType":"Bundle","type":")" + std::string(type) + "\"," + members + R"("entry":[)") {
    for (const std::size_t i : resources) {
      if (i != resources.front()) text_ += ",";
      text_ += entry_of(all[i]);
    }
    text_ += "]}";
    // Titles and keywords stay for good, so they do not depend on the day of the import.
    entries_ = clinical::entries_of(clinical::Resources(text_), clinical::Formatter(Language::english), 0);
  }

  // All but its date and title.
  [[nodiscard]] Emr emr(std::optional<std::size_t> patient) const {
    const auto bytes = as_bytes(text_);
    Emr emr;
    emr.content = Bytes(bytes.begin(), bytes.end());
    emr.media_type = "application/fhir+json";
    if (patient) emr.patient = title(*patient);
    emr.keywords = clinical::keywords_of(entries_);
    return emr;
  }
  // Returns what a resource is called; empty if it has neither a name nor a code.
  [[nodiscard]] std::string title(std::size_t i) const {
    const auto position = static_cast<std::size_t>(std::ranges::find(resources_, i) - resources_.begin());
    const auto entry = std::ranges::find(entries_, position, &clinical::Entry::position);
    if (entry == entries_.end() || (!entry->is_named && entry->codes.empty())) return {};
    return shown_text(entry->name, most_title).append(void_note(*entry));
  }

 private:
  const std::vector<std::size_t>& resources_;
  std::string text_;
  std::vector<clinical::Entry> entries_;  // their attachments are gone
};

std::string dated(const std::string& date, const std::string& title) { return date.substr(0, 10) + (date.empty() ? "" : " ") + title; }

std::string title_of(const Visit& visit, const std::vector<Accepted>& all, const Record& record) {
  if (visit.encounter) {
    const std::string title = record.title(*visit.encounter);
    return title.empty() ? "Encounter" : title;
  }
  std::vector<std::size_t> own;
  std::ranges::copy_if(visit.resources, std::back_inserter(own), [&](std::size_t i) { return !is_context(all[i].resource); });
  if (own.empty()) {
    std::ranges::copy_if(visit.resources, std::back_inserter(own), [&](std::size_t i) { return all[i].resource.type != "Patient"; });
  }
  if (own.size() > 1) return std::to_string(own.size()) + " resources without an encounter";
  const std::size_t one = own.empty() ? visit.resources.front() : own.front();
  const std::string title = record.title(one);
  return all[one].resource.type + (title.empty() ? "" : ": " + title);
}

Emr visit_record(const std::vector<Accepted>& all, const Visit& visit, std::optional<std::size_t> patient, const std::string& members) {
  const Record record(all, visit.resources, "collection", members);
  Emr emr = record.emr(patient);
  if (visit.encounter) emr.encounter = shown_text(all[*visit.encounter].resource.id, most_id);
  emr.date = visit.date;
  emr.title = dated(emr.date, title_of(visit, all, record));
  return emr;
}

// Makes records of the resources of one patient (docs/reference/commands.md, "Import").
// One for each visit, and one for what belongs to none. Reject::fhir_records.
Checked<std::vector<Emr>> records_of(const std::vector<Accepted>& all, const References& references, std::optional<std::size_t> patient,
                                     const std::string& members) {
  if (all.empty()) return std::vector<Emr>{};
  TRY(const std::vector<Visit> visits, visits_of(all, references, patient));
  std::vector<Emr> records;
  records.reserve(visits.size());
  for (const Visit& visit : visits) records.push_back(visit_record(all, visit, patient, members));
  return records;
}

// A document, such as a patient summary, is one record. `members` are those of its bundle but for resourceType, type
// and entry, as JSON with a comma behind each; `timestamp` is its date when the Composition has none.
Emr document_record(const std::vector<Accepted>& all, std::optional<std::size_t> patient, const std::string& members,
                    const std::string& timestamp) {
  std::vector<std::size_t> resources(all.size());
  std::iota(resources.begin(), resources.end(), 0);
  const Record record(all, resources, "document", members);
  Emr emr = record.emr(patient);
  const auto composition = std::ranges::find(all, "Composition", [](const Accepted& one) { return one.resource.type; });
  const bool has_one = composition != all.end();
  emr.date = has_one && !composition->resource.date.empty() ? composition->resource.date : timestamp;
  const std::string title = has_one ? record.title(static_cast<std::size_t>(composition - all.begin())) : "";
  emr.title = dated(emr.date, title.empty() ? "Document" : title);
  return emr;
}

// Makes records of what was read.
class Import {
 public:
  Import(BundleReader reader, const Recognise& recognise)
      : recognise_(recognise), read_(std::move(reader).finish()), imported_(std::move(read_.imported)) {}

  Checked<ImportedBundle> finish() {
    const bool is_whole = imported_.refused.empty() && imported_.warnings.empty();
    if (!is_whole && !read_.version.empty() && imported_.refusal.empty()) {
      imported_.refusal = Message("it is FHIR {0}, but only FHIR R4 (4.0.1) is supported: export it as R4"_t, {std::string(read_.version)});
    }
    for (Part& part : read_.parts) TRY_VOID(finish(part));
    std::ranges::stable_sort(imported_.refused, {}, &RefusedResource::entry);
    std::ranges::stable_sort(imported_.records, {}, [](const Emr& emr) { return seconds_of(std::string_view(emr.date).substr(0, 10)); });
    return std::move(imported_);
  }

 private:
  void refuse(const Accepted& accepted, Message why, const char* code = "business-rule") {
    const Resource& resource = accepted.resource;
    const std::string place = resource.type + (resource.type == "Patient" ? ".id" : "");
    imported_.refused.push_back({accepted.entry, name_of(resource.type, resource.id), {{{code, std::move(why), place}}}});
  }

  // An order would have no name without its medicine, and a medicine would lack an ingredient.
  void refuse_users_of_refused_medicines(Part& part) {
    if (imported_.refused.empty()) return;
    std::multimap<std::size_t, std::size_t> users;
    std::vector<std::size_t> open;
    for (std::size_t i = 0; i < part.accepted.size(); ++i) {
      const Accepted& one = part.accepted[i];
      if (one.is_refused) open.push_back(i);
      for (const std::string& reference : one.resource.references) {
        const auto used = part.references.find(reference, one.full_url);
        if (used && is_medicine_type(part.accepted[*used].resource.type)) users.emplace(*used, i);
      }
    }
    for (std::size_t next = 0; next < open.size(); ++next) {
      const Resource& medicine = part.accepted[open[next]].resource;
      for (auto [user, end] = users.equal_range(open[next]); user != end; ++user) {
        Accepted& one = part.accepted[user->second];
        if (std::exchange(one.is_refused, true)) continue;
        refuse(one, Message("it needs {0}, which was refused: correct that entry"_t, {name_of(medicine.type, medicine.id)}));
        open.push_back(user->second);
      }
    }
  }

  Checked<void> finish(Part& part) {
    refuse_users_of_refused_medicines(part);
    const Patients patients(part.accepted, part.references, recognise_);
    if (const auto patient = patients.patient()) {
      const Accepted& she = part.accepted[*patient];
      if (she.is_refused) return refuse_with(she);
      if (!patient_) {
        patient_ = she;
      } else if (!is_one_person(*patient_, she)) {
        for (const Accepted& one : part.accepted) {
          if (!one.is_refused) refuse(one, "in a document about a different patient: import it as a file of its own"_t);
        }
        return {};
      }
    }
    std::vector<Message> reasons;
    reasons.reserve(part.accepted.size());
    for (std::size_t i = 0; i < part.accepted.size(); ++i) reasons.push_back(patients.why_not_hers(i));
    std::vector<Accepted> hers;
    References references;
    std::optional<std::size_t> patient;
    for (std::size_t i = 0; i < part.accepted.size(); ++i) {
      Accepted& one = part.accepted[i];
      if (one.is_refused) continue;
      if (!reasons[i].empty()) {
        refuse(one, std::move(reasons[i]));
        continue;
      }
      if (Message doubt = part.references.doubt_about(one); !doubt.empty()) {
        refuse(one, std::move(doubt), "multiple-matches");
        continue;
      }
      references.add(one, hers.size());
      if (i == patients.patient()) patient = hers.size();
      hers.push_back(std::move(one));
    }
    if (hers.empty()) return {};
    if (part.is_document) {
      imported_.records.push_back(document_record(hers, patient, part.members, part.timestamp));
      return {};
    }
    TRY(auto records, records_of(hers, references, patient, part.members));
    std::ranges::move(records, std::back_inserter(imported_.records));
    return {};
  }

  // Records of nobody, or of the next patient in the file, are worse than none.
  Checked<void> refuse_with(const Accepted& patient) {
    if (!imported_.refusal.empty()) return {};
    const auto refused = std::ranges::find(imported_.refused, patient.entry, &RefusedResource::entry);
    imported_.refusal = refused == imported_.refused.end()
                            ? Message("its patient could not be read"_t)
                            : Message("its patient could not be read: {0}"_t, {refused->outcome.issues.front().diagnostics});
    return {};
  }

  const Recognise& recognise_;
  ReadBundle read_;
  ImportedBundle imported_;
  std::optional<Accepted> patient_;
};

bool is_fhir(std::string_view resource) {
  const std::string type = type_of(resource);
  return is_resource_type(type) || is_type_elsewhere(type);
}

}  // namespace

Emr record_of(const std::vector<Accepted>& all) {
  Visit visit;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Resource& one = all[i].resource;
    visit.resources.push_back(i);
    if (visit.encounter || is_context(one)) continue;
    if (one.type == "Encounter") visit.encounter = i;
    if (visit.encounter || seconds_of(visit.date) < seconds_of(one.date)) visit.date = one.date;
  }
  return visit_record(all, visit, std::nullopt, {});
}

std::string OperationOutcome::to_json() const {
  nlohmann::ordered_json all = nlohmann::ordered_json::array();
  for (const Issue& issue : issues) {
    nlohmann::ordered_json one{
        {"severity", issue.is_minor ? "warning" : "error"}, {"code", issue.code}, {"diagnostics", issue.diagnostics.message}};
    if (!issue.expression.empty()) one["expression"] = {issue.expression};
    all.push_back(std::move(one));
  }
  const nlohmann::ordered_json outcome{{"resourceType", "OperationOutcome"}, {"issue", std::move(all)}};
  // What a parser says of a broken text may quote it.
  return outcome.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

Checked<ImportedBundle> import_bundle(ByteView bytes, const Progress& progress, const Recognise& recognise) {
  std::string_view text = as_text(bytes);
  if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
  if (text.size() > most_bundle_size) return reject(Reject::fhir_size);
  BundleReader reader(progress);
  if (!type_of(text).empty()) {
    TRY_VOID(reader.take_file(text));
    return Import(std::move(reader), recognise).finish();
  }
  TRY(const auto resources, resources_in(text, most_entries));
  if (std::ranges::none_of(resources, is_fhir)) {
    const bool is_empty = text.find_first_not_of("[] \t\r\n") == std::string_view::npos;
    return reject(is_empty ? Reject::json_structure : Reject::fhir_resource);
  }
  TRY_VOID(reader.take_all(resources));
  return Import(std::move(reader), recognise).finish();
}

Failure import_failure(Reject reason) {
  switch (reason) {
    case Reject::json_structure:
      return "not JSON: a string, a bracket or a member that does not end (json_structure): is the file whole? Export or copy it again"_t;
    case Reject::json_depth: return "JSON nested deeper than 64 (json_depth)"_t;
    case Reject::fhir_size:
      return "a FHIR document above 64 MiB (fhir_size): ask where it comes from for several smaller files, by year for instance"_t;
    case Reject::fhir_resources:
      return "more than 50,000 entries in one bundle (fhir_resources): ask where it comes from for several smaller files, by year for instance"_t;
    case Reject::fhir_records:
      return "records that come to more than 256 MiB: what they share goes with each (fhir_records): ask where it comes from for several smaller files, by year for instance"_t;
    default: return Failure::of(reason);
  }
}

Result<std::optional<ImportedBundle>> import_json(ByteView bytes, const Progress& progress, const Recognise& recognise) {
  const std::string_view text = as_text(bytes);
  if (clinical::first_invalid_byte(text) != std::string_view::npos && text.find("\"resourceType\"") == std::string_view::npos)
    return std::nullopt;
  auto imported = import_bundle(bytes, progress, recognise);
  if (!imported) {
    const Reject reason = imported.error();
    if (reason == Reject::fhir_resource) return std::nullopt;
    return failure(import_failure(reason));
  }
  if (!imported->refusal.empty()) return failure(std::move(imported->refusal));
  if (!imported->records.empty()) return *std::move(imported);
  if (imported->refused.empty()) return failure("there is no resource in it"_t);
  const RefusedResource& first = imported->refused.front();
  return failure("nothing in it can be read: entry {0} ({1}): {2}"_t,
                 {std::to_string(first.entry), first.resource, first.outcome.issues.front().diagnostics});
}

}  // namespace caduceus::fhir
