// Implements FhirChart: fetches the records that a request may read, and gives their bytes and resources.
#include <ranges>
#include <set>

#include "client/doctor/doctor_reading.h"
#include "client/doctor/received_content.h"
#include "core/base/shown_text.h"
#include "core/crypto/answer.h"
#include "fhir_service/fhir_reader.h"
#include "fhir_service/record_resources.h"
#include "host/fhir/bundle.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

constexpr std::size_t longest_record = 256U << 20U;  // bytes: an answer is in memory

bool is_unchanged_since(const roles::FetchedFile& file, ByteView bytes) {
  RecordHasher hasher(file.salt, static_cast<std::uint32_t>(bytes.size()));
  hasher.add(bytes);
  return hasher.finish() == file.record;
}

bool is_away(const ReadableRecord& record) { return record.file.empty() && record.fetch_by; }

}  // namespace

FhirChart::FhirChart(DoctorSession& session, const FhirRequest& request, Asks asks)
    : session_(session),
      request_(request),
      asks_(asks),
      tables_(session.step()),
      view_{tables_, session.self().identity(), request.base, request.language, session.now(), request.token.terms, {}} {
  look_anew();
}

void FhirChart::look_anew() {
  view_.records = readable_records(tables_, {session_.self().hospital(), written_folder(session_), request_.token.terms, view_.now});
}

const ReadableRecord* FhirChart::find(const std::string& id) const {
  const auto found = std::ranges::find(view_.records, id, &ReadableRecord::id);
  return found == view_.records.end() ? nullptr : &*found;
}

std::optional<Identity> FhirChart::patient(const std::string& id) const {
  std::optional<Identity> found;
  tables_.for_each_under(roles::doctor_patients, {}, [&](const Identity& one, const roles::Card& /*card*/) {
    if (patient_id(one) == id && request_.token.terms.is_for(one)) found = one;
    return !found;
  });
  return found;
}

void FhirChart::fetch(const roles::GrantId& grant) {
  std::vector<RecordPlace> places;
  for (const ReadableRecord& one : view_.records) {
    if (is_away(one) && one.fetch_by == grant) places.push_back(*one.place);
  }
  std::ranges::sort(places);
  // The doctor's pages put what they fetch into the same folder, and find it there.
  const auto out = session_.folder() / received_folder / ("grant-" + to_hex(grant).substr(0, 16));
  const auto reading = fetch_granted(session_, grant, RecordPlaces{places}, out);
  for (const ReadableRecord& one : view_.records) {
    if (!is_away(one) || one.fetch_by != grant) continue;
    if (!reading) missing_.insert_or_assign(one.id, refusal_of(reading.error()));
    for (const MissingRecord& missing : reading ? reading->missing : std::vector<MissingRecord>()) {
      if (missing.place == one.place) missing_.insert_or_assign(one.id, refusal_of(missing.why, missing.reason));
    }
  }
}

FhirResult<void> FhirChart::bring(const std::function<bool(const ReadableRecord&)>& is_wanted) {
  std::set<roles::GrantId> grants;
  for (const ReadableRecord& one : view_.records) {
    if (is_away(one) && is_wanted(one)) grants.insert(*one.fetch_by);
  }
  if (grants.empty()) return {};
  if (asks_ == Asks::nobody) return tl::unexpected(FhirRefusal{needs_hospitals, {}, {}, {}, {}});
  for (const roles::GrantId& grant : grants) fetch(grant);
  look_anew();
  for (const auto& [id, why] : missing_) {
    const ReadableRecord* const record = find(id);
    if (record == nullptr || !is_wanted(*record)) continue;
    FhirRefusal said = why;
    said.text = say(request_.language, Phrase::fhir_record_missing, {one_line(record->title), why.text});
    said.expression = "DocumentReference/" + id;
    issues_.push_back(issue_of(Severity::warning, said));
  }
  return {};
}

FhirResult<SecretBytes> FhirChart::bytes_of(const ReadableRecord& record) const {
  if (record.file.empty()) {
    if (const auto why = missing_.find(record.id); why != missing_.end()) return tl::unexpected(why->second);
    const Phrase phrase = record.is_own ? Phrase::fhir_own_not_here : Phrase::fhir_not_given;
    return tl::unexpected(FhirRefusal{404, "not-found", say(request_.language, phrase, {record.hospital.name.value}), {}, {}});
  }
  auto bytes = read_whole(record.file, longest_record);
  if (!bytes)
    return tl::unexpected(
        FhirRefusal{413, "too-long", say(request_.language, Phrase::fhir_too_long_to_show, {record.file.string()}), {}, {}});
  if (record.fetched && !is_unchanged_since(*record.fetched, bytes->expose())) {
    return tl::unexpected(FhirRefusal{409, "conflict", say(request_.language, Phrase::file_changed, {record.file.string()}), {}, {}});
  }
  return *std::move(bytes);
}

std::vector<ServedResource> FhirChart::resources(const std::string& patient) const {
  std::vector<ServedResource> all;
  std::set<std::pair<std::string, std::string>> seen;
  for (const ReadableRecord& one : view_.records) {
    const bool is_hers = patient_id(one.patient) == patient && one.state == ReadableRecord::State::current;
    if (!is_hers || one.file.extension() != ".json") continue;
    const auto bytes = bytes_of(one);
    if (!bytes) continue;
    for (ServedResource& resource : resources_in(as_text(bytes->expose()), {one.id, patient, one.since, request_.base})) {
      const bool is_new = resource.type == "Patient" || seen.emplace(resource.type, resource.id).second;
      if (is_new) all.push_back(std::move(resource));
    }
  }
  return all;
}

std::vector<ServedResource> FhirChart::patients(const std::string& only) const {
  // The newest record with a Patient in it says who she is.
  std::vector<ServedResource> found;
  std::set<Identity> known;
  for (const ReadableRecord& one : std::views::reverse(view_.records)) {
    const bool is_wanted = only.empty() || patient_id(one.patient) == only;
    if (!is_wanted || known.contains(one.patient) || one.file.extension() != ".json") continue;
    const auto bytes = bytes_of(one);
    if (!bytes) continue;
    for (ServedResource& resource : resources_in(as_text(bytes->expose()), {one.id, patient_id(one.patient), one.since, request_.base})) {
      if (resource.type == "Patient" && known.insert(one.patient).second) found.push_back(std::move(resource));
    }
  }
  return caduceus::patients(view_, found);
}

std::filesystem::path written_folder(const DoctorSession& session) { return session.folder() / received_folder / "written"; }

}  // namespace caduceus
