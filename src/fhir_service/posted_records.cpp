// How what is posted gets into a chart: imported, held against whom it is for, signed, delivered, and kept to be read.
#include <set>

#include "client/doctor/doctor_writing.h"
#include "core/roles/doctor/patient_names.h"
#include "fhir_service/agent_resources.h"
#include "fhir_service/fhir_search.h"
#include "fhir_service/fhir_writer.h"
#include "fhir_service/record_resources.h"
#include "host/fhir/bundle.h"
#include "host/fhir/resource.h"
#include "host/net/certificate.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

FhirRefusal nobody(const FhirChart& chart, Phrase phrase) {
  return {422, "business-rule", say(chart.view().language, phrase, {std::string(uri_system)}), "patient_unclear", {}};
}

class Finder {
 public:
  explicit Finder(const FhirChart& chart) : chart_(chart) {}

  // "system|value"
  void take_identifier(const std::string& identifier) {
    const std::size_t bar = identifier.find('|');
    if (bar == std::string::npos || bar == 0) return;  // a number without a system may be anybody's
    const roles::PatientNumber number{{identifier.substr(0, bar)}, {identifier.substr(bar + 1)}};
    const bool is_ours = number.system.value == uri_system && number.value.value.starts_with("caduceus:");
    const auto named = is_ours ? parse_certificate_name(number.value.value) : reject(Reject::certificate_name);
    if (const auto* const who = named ? std::get_if<Identity>(&*named) : nullptr) return take(*who);
    if (const auto known = roles::patient_of(chart_.view().tables, number)) take(*known);
  }
  void take_reference(const std::string& reference) {
    if (reference.find("Patient/") == std::string::npos) return;
    if (const auto known = chart_.patient(id_in_reference(reference))) found_.insert(*known);
  }
  [[nodiscard]] const std::set<Identity>& found() const { return found_; }

 private:
  void take(const Identity& who) {
    if (const auto known = chart_.patient(patient_id(who)); known == who) found_.insert(who);
  }

  const FhirChart& chart_;
  std::set<Identity> found_;
};

std::vector<roles::PatientNumber> numbers_of(const fhir::Resource& patient) {
  std::vector<roles::PatientNumber> all;
  for (const std::string& identifier : patient.identifiers) {
    const std::size_t bar = identifier.find('|');
    const std::string system = identifier.substr(0, bar), value = identifier.substr(bar + 1);
    const bool is_kept = !system.empty() && system != uri_system && system.size() <= 512 && !value.empty() && value.size() <= 256;
    if (is_kept) all.push_back({{system}, {value}});
  }
  return all;
}

struct PostedSources {
  std::vector<PostedFile> records;  // none: all was refused for what was left out
  std::vector<LeftOut> left_out;
};

// The sender has never heard of the file in which its body lies here.
FhirRefusal without_path(FhirRefusal refusal, const std::filesystem::path& file) {
  const std::string path = file.string(), name = file.filename().string();
  for (std::size_t at = refusal.text.find(path); at != std::string::npos; at = refusal.text.find(path)) {
    refusal.text.replace(at, path.size(), name);
  }
  return refusal;
}

// Says why these records may not be hers. Nothing: no name speaks against it.
std::optional<FhirRefusal> contradicted(const DoctorSession& session, const Identity& patient, const Sources& sources) {
  const auto known = session.step().get(roles::patient_names, patient);
  const std::vector<std::string> names = names_in(sources.records);
  if (contradiction(session, names, known ? known->value : "").empty()) return std::nullopt;
  std::string all;
  for (const std::string& name : names) all += (all.empty() ? "" : ", ") + name;
  const std::string text = session.say(Phrase::fhir_other_patient, {all, known ? known->value : patient_id(patient)});
  return FhirRefusal{422, "business-rule", text, "patient_other", {}};
}

Result<void> learn(DoctorSession& session, const PostedPatient& whose) {
  roles::WriteSet step = session.step();
  roles::learn_numbers(step, whose.patient, whose.numbers);
  if (step.writes().empty()) return {};
  return session.write(step);
}

FhirResult<PostedSources> write_posted(DoctorSession& session, const std::filesystem::path& file, const PostedPatient& whose,
                                       bool is_all_or_nothing) {
  const ImportedFiles imported(session);
  SourceInput input;
  input.files = {file};
  auto sources = read_sources(session, input, Purpose::write);
  if (!sources) return tl::unexpected(without_path(refusal_of(sources.error()), file));
  PostedSources done{{}, sources->left_out};
  if (is_all_or_nothing && !done.left_out.empty()) return done;
  if (auto why = contradicted(session, whose.patient, *sources)) return tl::unexpected(*std::move(why));
  ChartInput for_her;
  for_her.patient.known = to_string(whose.patient);
  for_her.is_sure = true;  // no name speaks against her
  const auto chart = open_chart(session, for_her, sources->records);
  if (!chart) return tl::unexpected(refusal_of(chart.error()));
  std::set<std::string> before;
  for (const roles::Written& one : roles::written_for(session.step(), whose.patient)) before.insert(to_hex(one.htxm));

  const auto written = write_records(session, *chart, sources->records, Repeats::left_out);
  // What was signed is known by its bytes now, whether the hospital has it or not.
  const auto planned = plan_records(session, whose.patient, sources->records, Repeats::left_out);
  if (!planned) return tl::unexpected(without_path(refusal_of(planned.error()), file));
  for (const PlannedRecord& one : *planned) {
    if (!one.before)
      return tl::unexpected(refusal_of(written ? Failure{session.say(Phrase::file_changed, {one.source->title})} : written.error()));
    const std::string id = to_hex(one.before->htxm);
    if (const auto kept = keep_copy(written_folder(session), id, one.source->file); !kept) return tl::unexpected(refusal_of(kept.error()));
    done.records.push_back({id, !one.before->record.place ? 202U : before.contains(id) ? 200U : 201U});
  }
  if (const auto known = learn(session, whose); !known) return tl::unexpected(refusal_of(known.error()));
  return done;
}

// Finds what the posted resources became, by where they came from.
std::map<std::string, PostedResource> made_of(const DoctorSession& session, const FhirRequest& request, const PostedPatient& whose,
                                              const std::vector<PostedFile>& records) {
  std::map<std::string, PostedResource> made;
  const auto copies = written_copies(written_folder(session));
  for (const PostedFile& record : records) {
    const auto copy = copies.find(record.id);
    const auto bytes = copy == copies.end() ? failure("") : read_whole(copy->second, fhir::most_records_size);
    if (!bytes) continue;
    const RecordOrigin origin{record.id, patient_id(whose.patient), session.now(), request.base};
    for (ServedResource& one : resources_in(as_text(bytes->expose()), origin)) {
      const std::string key = one.origin;
      PostedResource posted{record.status, std::move(one), {}};
      if (record.status == 202) {
        posted.issues.push_back({202, "informational", say(request.language, Phrase::fhir_kept), {}, {}});
      }
      made.emplace(key, std::move(posted));
    }
  }
  return made;
}

}  // namespace

FhirResult<PostedPatient> whose_records(const FhirChart& chart, const std::vector<BundleEntry>& entries) {
  Finder finder(chart);
  std::vector<fhir::Resource> patients;
  for (const BundleEntry& entry : entries) {
    const auto json = nlohmann::json::parse(entry.resource, nullptr, false);
    if (!json.is_object()) continue;
    fhir::Resource resource = fhir::read_resource(json, {});
    for (const fhir::PatientLink& link : resource.patients) {
      if (!link.is_about) continue;
      finder.take_reference(link.reference);
      finder.take_identifier(link.identifier);
    }
    if (resource.type != "Patient") continue;
    if (const auto known = chart.patient(resource.id)) finder.take_reference("Patient/" + resource.id);
    for (const std::string& identifier : resource.identifiers) finder.take_identifier(identifier);
    patients.push_back(std::move(resource));
  }
  if (finder.found().empty()) return tl::unexpected(nobody(chart, Phrase::fhir_whose_records));
  if (finder.found().size() > 1) return tl::unexpected(nobody(chart, Phrase::fhir_of_several));
  // Of several Patients it is not certain which one is she.
  return PostedPatient{*finder.found().begin(), patients.size() == 1 ? numbers_of(patients.front()) : std::vector<roles::PatientNumber>()};
}

FhirResult<PostedPatient> whose_file(const FhirChart& chart, const std::string& reference) {
  const auto patient = chart.patient(id_in_reference(reference));
  if (!patient) return tl::unexpected(nobody(chart, Phrase::fhir_whose_file));
  return PostedPatient{*patient, {}};
}

FhirResult<std::vector<PostedResource>> write_entries(DoctorSession& session, const FhirRequest& request,
                                                      const std::vector<BundleEntry>& entries, bool is_all_or_nothing) {
  const FhirChart chart(session, request, FhirChart::Asks::nobody);
  TRY(const PostedPatient whose, whose_records(chart, entries));
  TRY(const PostedSources written, write_posted(session, request.body, whose, is_all_or_nothing));
  std::map<std::string, PostedResource> made = made_of(session, request, whose, written.records);
  std::vector<PostedResource> all(entries.size());
  for (const LeftOut& one : written.left_out) {
    if (!one.entry || *one.entry >= all.size()) continue;
    PostedResource& refused = all[*one.entry];
    refused.status = 422;
    refused.issues.push_back({422, "invalid", one.why, {}, "Bundle.entry[" + std::to_string(*one.entry) + "]"});
  }
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const auto found = made.find(origin_of(entries[i].full_url, entries[i].resource));
    if (all[i].status != 422 && found != made.end()) all[i] = found->second;
  }
  return all;
}

FhirResult<PostedFile> write_file(DoctorSession& session, const FhirRequest& request, const std::filesystem::path& file,
                                  const std::string& whose) {
  const FhirChart chart(session, request, FhirChart::Asks::nobody);
  TRY(const PostedPatient patient, whose_file(chart, whose));
  TRY(const PostedSources written, write_posted(session, file, patient, true));
  if (written.records.empty()) return tl::unexpected(FhirRefusal{422, "invalid", written.left_out.front().why, {}, {}});
  return written.records.front();
}

}  // namespace caduceus
