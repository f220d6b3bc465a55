#include "servers/fhir_service/fhir_reader.h"

#include <set>

#include "client/doctor/patients/number_search.h"
#include "client/doctor/patients/renamed_patients.h"
#include "client/operation/chart_report.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/original.h"
#include "host/fhir/ips.h"
#include "host/fhir/validate.h"
#include "servers/fhir_service/fhir_answer.h"
#include "servers/fhir_service/record_resources.h"
#include "servers/fhir_service/search_scope.h"
#include "servers/http/byte_range.h"

namespace caduceus {
namespace {

constexpr std::size_t most_searched_numbers = 256;  // Each takes round trips, for which an emergency would have to wait.

std::string joined_path(const FhirRequest& request) {
  std::string path;
  for (const std::string& part : request.path) path += (path.empty() ? "" : "/") + part;
  return path;
}

FhirRefusal not_found(const FhirRequest& request) {
  return {404, "not-found", say(request.language, "there is no {0} here, or you may not read it"_t, {joined_path(request)}), {}, {}};
}

// Errors: the path names an operation other than $everything or $summary of one patient.
FhirResult<void> check_operation(const FhirRequest& request) {
  const std::vector<std::string>& path = request.path;
  if (std::ranges::none_of(path, [](const std::string& part) { return part.starts_with('$'); })) return {};
  if (path.size() == 3 && path[0] == "Patient" && (path[2] == "$everything" || path[2] == "$summary")) return {};
  const Failure why("the operation {0} is not supported: this server has only Patient/ID/$everything and Patient/ID/$summary"_t,
                    {one_line(joined_path(request))});
  return tl::unexpected(FhirRefusal{404, "not-supported", in_words(request.language, why), {}, {}});
}

// A client that polls for changes expects an empty answer.
bool is_about_changes(const SearchFilter& filter) { return filter.parameter->name == "_lastUpdated"; }

bool is_whole_record(const std::string& type) { return type == "Binary" || type == "Bundle"; }

void append(std::vector<ServedResource>& all, std::vector<ServedResource> more) { std::ranges::move(more, std::back_inserter(all)); }

HttpResponse whole_record_response(const FhirRequest& request, const ReadableRecord& record, ServedResource resource) {
  resource.is_from_system = record.origin() == roles::RecordOrigin::system;
  return resource_response(request, 200, resource);
}

class FhirReader {
 public:
  FhirReader(DoctorSession& session, const FhirRequest& request, FhirChart::Asks asks)
      : session_(session), request_(request), asks_(asks), chart_(session, request, asks) {}

  FhirResult<HttpResponse> answer() {
    const std::vector<std::string>& path = request_.path;
    TRY_VOID(check_operation(request_));
    if (path.empty() || !fhir::is_resource_type(path[0])) return tl::unexpected(not_found(request_));
    if (path.size() == 1) return search(path[0]);
    if (path.size() == 2) return read(path[0], path[1], {});
    if (path.size() == 4 && path[2] == "_history") return read(path[0], path[1], path[3]);
    if (path.size() == 3 && path[2] == "_history") return history(path[0], path[1]);
    const auto patient = path.size() == 3 && path[0] == "Patient" ? chart_.patient(path[1]) : std::nullopt;
    if (!patient) return tl::unexpected(not_found(request_));
    chart_.look_at(std::set{*patient});
    if (path[2] == "$everything" || path[2] == "*") return everything();
    if (path[2] == "$summary") return summary_response(session_, chart_, path[1]);
    if (fhir::is_resource_type(path[2])) return search(path[2]);
    return tl::unexpected(not_found(request_));
  }

 private:
  // Returns the resources of a type that the agent makes itself, for the patients in view.
  std::vector<ServedResource> own(const std::string& type) {
    const AgentView& view = chart_.view();
    std::vector<ServedResource> all;
    if (type == "Patient") return chart_.patients();
    if (type == "Consent") return consents(view);
    if (type == "AuditEvent") return audit_events(view);
    if (type != "DocumentReference" && type != "Provenance") return all;
    for (const ReadableRecord& record : view.records) {
      if (type == "DocumentReference") {
        all.push_back(document_reference(view, record));
      } else if (auto proof = provenance(view, record)) {
        all.push_back(*std::move(proof));
      }
    }
    return all;
  }

  // Returns what the records of the patients in view hold, but for their Patients.
  std::vector<ServedResource> recorded() {
    std::vector<ServedResource> all;
    for (const Identity& patient : known_patients(chart_.view())) append(all, chart_.resources(patient_id(patient)));
    std::erase_if(all, [](const ServedResource& one) { return one.type == "Patient"; });
    return all;
  }

  // An id that new keys have replaced is found only by a search that names it.
  [[nodiscard]] std::vector<ServedResource> searched_patients(const std::vector<SearchFilter>& filters) const {
    const auto is_by_id = [](const SearchFilter& one) { return one.parameter->name == "_id" || one.parameter->name == "identifier"; };
    std::vector<ServedResource> all = chart_.patients();
    if (std::ranges::any_of(filters, is_by_id)) return all;
    std::set<std::string> former;
    for (const Identity& one : known_patients(chart_.view())) {
      if (is_former_entry(chart_.view().tables, one, chart_.view().now)) former.insert(patient_id(one));
    }
    std::erase_if(all, [&](const ServedResource& one) { return former.contains(one.id); });
    return all;
  }

  [[nodiscard]] std::set<Identity> matching_patients(const std::vector<SearchFilter>& filters) const {
    std::set<Identity> found;
    for (const ServedResource& one : searched_patients(filters)) {
      const auto patient = admit_all(filters, SearchedResource(one), chart_.view().now) ? chart_.patient(one.id) : std::nullopt;
      if (patient) found.insert(*patient);
    }
    return found;
  }

  // Asks the hospital whose each number is, since the agent may not know the patient yet, or the desk may have moved the number.
  FhirResult<void> update_numbers(std::vector<SearchFilter>& filters) {
    const std::vector<roles::SearchByNumber> searches = number_searches(filters);
    if (searches.empty()) return {};
    if (searches.size() > most_searched_numbers) {
      const Failure why("search for at most {0} record numbers at a time"_t, {std::to_string(most_searched_numbers)});
      return tl::unexpected(FhirRefusal{400, "too-costly", in_words(request_.language, why), {}, {}});
    }
    if (asks_ == FhirChart::Asks::nobody) return tl::unexpected(FhirRefusal{FhirChart::needs_hospitals, {}, {}, {}, {}});
    const bool is_reachable = ask_register(session_, std::nullopt);
    for (const roles::SearchByNumber& search : searches) {
      const auto answer = is_reachable ? search_by_number(session_, search) : failure("no answer in time"_t);
      if (!answer) why_nobody_ = Failure("the hospital could not say whose record number this is: {0}"_t, {answer.error()});
      const auto* const match = answer ? std::get_if<roles::NumberMatch>(&*answer) : nullptr;
      if (match != nullptr && match->verdict == roles::NumberVerdict::no_known_system)
        why_nobody_ = Failure("this number's system is not declared: an operator declares it with caduceus hospital identifiers"_t);
      if (match != nullptr) continue;
      if (is_reachable) ask_about_known_patients(filters);
      break;
    }
    if (searches.size() > 1) note_each_number(filters);
    add_system_spellings(chart_.view(), filters);
    return {};
  }

  void note_each_number(const std::vector<SearchFilter>& filters) {
    for (SearchFilter alone : filters) {
      if (alone.parameter->name != "identifier") continue;
      for (const SearchValue& value : std::exchange(alone.values, {})) {
        alone.values = {value};
        add_system_spellings(chart_.view(), each_number_.emplace_back(1, alone));
      }
    }
  }
  // Among several numbers, one that finds nobody would otherwise look like a patient without records.
  [[nodiscard]] bool has_unfound_number() const {
    return std::ranges::any_of(each_number_, [&](const auto& alone) { return matching_patients(alone).empty(); });
  }

  // Without a search, as at a hospital of 0.3.0, the register still confirms the numbers of patients whom the agent knows.
  void ask_about_known_patients(const std::vector<SearchFilter>& filters) {
    std::set<Identity> asked;
    // The second turn looks for the new holder, if the old one has lost the number.
    for (int turn = 0; turn < 2; ++turn) {
      for (const Identity& one : scope_of(chart_.view(), "Patient", filters).value_or(std::set<Identity>())) {
        if (asked.insert(one).second && !ask_register(session_, one)) return;
      }
    }
  }

  // Returns the chart's issues, and a warning if an empty answer could otherwise be taken for an empty chart. A patient who is unknown, who
  // is not in the doctor's list, or who is not among the token's gets the same one, so that a token cannot learn who has joined.
  [[nodiscard]] FhirJson issues_about(const std::set<Identity>& patients, bool is_any_missing) const {
    FhirJson issues = chart_.issues();
    const auto warn = [&](const char* code, const Failure& text) {
      issues.push_back(issue_of(Severity::warning, {200, code, in_words(request_.language, text), {}, {}}));
    };
    const bool has_warning = std::any_of(issues.begin(), issues.end(), [](const FhirJson& one) { return one.at("code") == "incomplete"; });
    const auto shares = [&](const Identity& one) { return is_shared_under(chart_.view().tables, one, chart_.view().now); };
    if (patients.empty() || is_any_missing || has_unfound_number()) {
      warn(
          "not-found",
          Failure(
              "No patient was found whom this token may read, for at least one of the search's values. The patient may not have joined, or may share nothing with this doctor. This does not mean that the patient has no allergies or other records."_t));
      if (why_nobody_) warn("incomplete", *why_nobody_);
    } else if (!has_warning && !std::ranges::all_of(patients, shares)) {
      warn("incomplete", Failure("The patient shares no records with this doctor, who can read only their own."_t));
    }
    return issues;
  }

  // Reads the request's parameters, and narrows the view by those that are chained to the patient.
  FhirResult<FhirSearch> begin_search(const std::string& type) {
    if (is_whole_record(type)) {
      return tl::unexpected(
          FhirRefusal{400,
                      "not-supported",
                      say(request_.language, "{0} can only be read by id: search DocumentReference to find records"_t, {type}),
                      {},
                      {}});
    }
    FhirParameters parameters = request_.parameters;
    for (auto& [name, value] : parameters) {
      if (name == "_since") name = "_lastUpdated", value.insert(0, "ge");
    }
    TRY(FhirSearch search, FhirSearch::read(type, parameters, request_.is_strict, request_.language));
    const AgentView& view = chart_.view();
    search.path = joined_path(request_);
    search.now = view.now;
    if (type == "Patient") TRY_VOID(update_numbers(search.filters));
    if (search.patient_filters.empty()) return search;
    TRY_VOID(update_numbers(search.patient_filters));
    const PatientScope named = scope_of(view, type, search.filters);
    chart_.look_at(named ? named : scope_of(view, "Patient", search.patient_filters));
    const std::set<Identity> found = matching_patients(search.patient_filters);
    // A namesake's results must not be mixed in, nor a use of their grant be spent.
    if (found.size() > 1) {
      const Failure why("several patients match this search: find the right Patient first, then search with patient=ID"_t);
      return tl::unexpected(FhirRefusal{400, "multiple-matches", in_words(request_.language, why), {}, {}});
    }
    chart_.look_at(found);
    return search;
  }

  FhirResult<HttpResponse> search(const std::string& type) {
    TRY(const FhirSearch search, begin_search(type));
    const PatientScope scope = scope_of(chart_.view(), type, search.filters);
    const bool is_scoped = scope || !search.patient_filters.empty() || request_.path.size() > 1;
    std::set<std::string> types{type};
    for (const FhirSearch::Include& one : search.includes) types.insert(one.source);
    const bool needs_records = !std::ranges::all_of(types, is_made_by_agent);
    if (needs_records && !is_scoped) {
      return tl::unexpected(
          FhirRefusal{400, "required", say(request_.language, "a search for {0} needs a patient: add patient=ID"_t, {type}), {}, {}});
    }
    chart_.look_at(scope);
    if (type == "Patient" && !search.includes.empty()) chart_.look_at(matching_patients(search.filters));
    if (needs_records) TRY_VOID(chart_.bring());
    if (!needs_records && is_scoped && (types.contains("DocumentReference") || types.contains("Provenance"))) TRY_VOID(chart_.refresh());
    std::vector<ServedResource> all;
    if (!search.includes.empty()) types.insert({"Patient", "DocumentReference"});
    for (const std::string& one : types) append(all, one == "Patient" && one == type ? searched_patients(search.filters) : own(one));
    if (type == "Patient" ? !search.includes.empty() : is_scoped) append(all, recorded());
    const bool is_about_patients = is_scoped || (type == "Patient" && !std::ranges::all_of(search.filters, is_about_changes));
    if (!is_about_patients) return fhir_response(200, page_of(search, all, request_.base, request_.language, chart_.issues()));
    const std::set<Identity> found = type == "Patient" ? matching_patients(search.filters) : known_patients(chart_.view());
    const FhirJson issues = is_scoped || found.empty() || has_unfound_number()
                                ? issues_about(found, names_unknown_patient(chart_.view(), search.filters))
                                : chart_.issues();
    return fhir_response(200, page_of(search, all, request_.base, request_.language, issues));
  }

  FhirResult<HttpResponse> everything() {
    TRY(FhirSearch search, begin_search({}));
    if (request_.parameter("_count").empty() && search.count > 0) search.count = std::numeric_limits<std::size_t>::max();
    TRY_VOID(chart_.bring());
    std::vector<ServedResource> all = recorded();
    for (const char* type : {"Patient", "DocumentReference", "Provenance", "Consent"}) append(all, own(type));
    FhirJson issues = issues_about(known_patients(chart_.view()), false);
    if (chart_.view().records.empty()) {
      const std::string how = say(
          request_.language, "This patient has not shared any records yet. To request them: POST a Consent with the status proposed."_t);
      issues.push_back(issue_of(Severity::information, {200, "informational", how, {}, {}}));
    }
    return fhir_response(200, page_of(search, all, request_.base, request_.language, std::move(issues)));
  }

  // Returns the resources of this type that share a patient with this id. `own_suffices`: none from records, if the agent has the id.
  std::vector<ServedResource> versions_near(const std::string& type, const std::string& id, FhirChart::Versions versions,
                                            bool own_suffices) {
    const PatientScope scope = scope_of_id(chart_.view(), type, id);
    chart_.look_at(scope);
    std::vector<ServedResource> all = own(type);
    if (own_suffices && std::ranges::count(all, id, &ServedResource::id) > 0) return all;
    for (const Identity& patient : scope.value_or(std::set<Identity>())) append(all, chart_.resources(patient_id(patient), versions));
    std::erase_if(all, [&](const ServedResource& one) { return one.type != type; });
    return all;
  }

  // An empty `version` means any, and then the one that a search gives, whose references lead to the newest versions.
  FhirResult<HttpResponse> read(const std::string& type, const std::string& id, const std::string& version) {
    if (is_whole_record(type)) return read_record(type, id, version);
    for (const auto versions : {FhirChart::Versions::newest, FhirChart::Versions::all}) {
      for (const ServedResource& one : versions_near(type, id, versions, version.empty())) {
        if (one.id == id && (version.empty() || one.version() == version)) return own_response(one);
      }
    }
    return tl::unexpected(not_found(request_));
  }

  FhirResult<HttpResponse> history(const std::string& type, const std::string& id) {
    TRY(FhirSearch search, begin_search(type));
    search.is_history = search.wants_total = true;
    search.is_descending = search.is_descending || search.sort == nullptr;
    std::vector<ServedResource> all = versions_near(type, id, FhirChart::Versions::all, true);
    const auto found = std::ranges::find(all, id, &ServedResource::id);
    if (found == all.end()) return tl::unexpected(not_found(request_));
    std::erase_if(
        all, [&id, newest = found->newest](const ServedResource& one) { return one.id != id && (newest.empty() || one.newest != newest); });
    return fhir_response(200, page_of(search, all, request_.base, request_.language));
  }

  // A request to a patient is under way until she has answered, as FHIR's asynchronous pattern has it.
  [[nodiscard]] HttpResponse own_response(const ServedResource& one) const {
    const bool waits = one.type == "Consent" && one.members.find(R"("status":"proposed")") != std::string::npos;
    HttpResponse response = resource_response(request_, waits ? 202 : 200, one);
    if (waits) {
      response.headers.emplace_back("Retry-After", "5");
      response.headers.emplace_back("X-Progress", say(Language::english, "waiting for the patient's answer"_t));
    }
    return response;
  }

  FhirResult<HttpResponse> read_record(const std::string& type, const std::string& id, const std::string& version) {
    chart_.look_at(scope_of_id(chart_.view(), "DocumentReference", id));
    if (chart_.find(id) == nullptr) return tl::unexpected(not_found(request_));
    TRY_VOID(chart_.bring(id));
    const ReadableRecord* const record = chart_.find(id);
    if (record == nullptr) return tl::unexpected(not_found(request_));
    if (!version.empty()) {
      FhirRequest as_resource = request_;
      as_resource.wants_bytes = false;
      as_resource.known_versions = "\"" + version + "\"";
      TRY(const HttpResponse known, record_response(as_resource, type, *record));
      if (known.status != 304) return tl::unexpected(not_found(request_));
    }
    return record_response(request_, type, *record);
  }

  [[nodiscard]] FhirResult<HttpResponse> record_response(const FhirRequest& request, const std::string& type,
                                                         const ReadableRecord& record) const {
    if (type == "Binary") return binary_response(request, chart_, record);
    const std::string& id = record.id;
    TRY(const SecretBytes bytes, chart_.bytes_of(record));
    if (media_type_of_record(record.file, record.key) != "application/fhir+json") {
      return tl::unexpected(FhirRefusal{
          404, "not-found", say(request_.language, "this record is a file, not a bundle: read {0}"_t, {"Binary/" + id}), {}, {}});
    }
    const std::string patient = patient_id(record.patient);
    const std::string status = R"(,"tag":[{"system":"caduceus:status","code":")" + std::string(name_of(record.status)) + "\"}]";
    return whole_record_response(
        request, record,
        {"Bundle", id, patient, record.since, status, members_without(as_text(bytes.expose()), {"resourceType", "id", "meta"}), {}});
  }

  DoctorSession& session_;
  const FhirRequest& request_;
  FhirChart::Asks asks_;
  FhirChart chart_;
  std::optional<Failure> why_nobody_;  // why a record number may have found nobody
  std::vector<std::vector<SearchFilter>> each_number_;  // a search for each number alone, if the request has several
};

constexpr std::size_t longest_in_json = 64U << 20U;  // bytes

}  // namespace

FhirResult<HttpResponse> read_fhir(DoctorSession& session, const FhirRequest& request, FhirChart::Asks asks) {
  return FhirReader(session, request, asks).answer();
}

HttpResponse resource_response(const FhirRequest& request, unsigned status, const ServedResource& resource) {
  const std::string version = resource.version();
  // A client's copy of this version may be from before the caution.
  const bool is_known =
      status == 200 && !resource.may_not_be_current && request.known_versions.find("\"" + version + "\"") != std::string::npos;
  HttpResponse response = is_known ? HttpResponse{304, {}, {}, {}, false} : fhir_response(status, resource.text());
  response.headers.emplace_back("ETag", "W/\"" + version + "\"");
  return response;
}

// A record as a file: what is no FHIR, such as letters and pictures, and what is, byte for byte as it was sent.
FhirResult<HttpResponse> binary_response(const FhirRequest& request, const FhirChart& chart, const ReadableRecord& record) {
  TRY(SecretBytes bytes, chart.bytes_of(record));
  const auto original = clinical::original_in(as_text(bytes.expose()));
  if (original) bytes = SecretBytes(ByteView(original->bytes));
  const std::string type = original ? original->media_type : media_type_of_record(record.file, record.key);
  const std::string about = "DocumentReference/" + record.id;
  if (request.wants_bytes) {
    HttpResponse response = HttpResponse::of(200, type, Bytes(bytes.expose().begin(), bytes.expose().end()));
    offer_ranges(response);
    response.headers.emplace_back("X-Security-Context", about);
    response.headers.emplace_back("X-Record-Status", name_of(record.status));
    if (record.origin() == roles::RecordOrigin::system) response.headers.emplace_back("X-Record-Caution", "from-system");
    return response;
  }
  if (bytes.size() > longest_in_json) {
    return tl::unexpected(
        FhirRefusal{406, "too-long", say(request.language, "it is too long for JSON: ask for its bytes (Accept: */*)"_t), {}, {}});
  }
  FhirJson made{{"resourceType", "Binary"},
                {"id", record.id},
                {"meta", {{"tag", list_of(coding_of("caduceus:status", name_of(record.status)))}}},
                {"contentType", type},
                {"securityContext", {{"reference", about}}},
                {"data", to_base64(bytes.expose())}};
  return whole_record_response(request, record, served(std::move(made), patient_id(record.patient), record.since));
}

// Patient/$summary: what a doctor wants to know first, out of all of her records that he may read.
FhirResult<HttpResponse> summary_response(DoctorSession& session, FhirChart& chart, const std::string& patient) {
  TRY_VOID(chart.bring());
  const auto kept = chart.chart_of(patient);
  const DoctorChart& made = *kept;
  const auto record_at = [&](std::size_t source) -> fhir::IpsRecord {
    const ReadableRecord& one = made.records[source];
    const std::string writer = one.is_own ? chart.view().doctor.name.value : one.writer ? one.writer->name.value : "";
    return {one.name(), writer, one.hospital.name.value, instant_of(one.written == Time(0) ? one.since : one.written)};
  };
  const fhir::IpsInput input{made.chart, [&](std::size_t source) { return made.json_of(source); }, record_at, instant_of(chart.view().now)};
  return fhir_response(200, fhir::ips_of(input, session.random()).text);
}

}  // namespace caduceus
