#include "fhir_service/fhir_reader.h"

#include <set>

#include "fhir_service/fhir_answer.h"
#include "fhir_service/record_resources.h"
#include "host/fhir/ips.h"
#include "host/fhir/validate.h"

namespace caduceus {
namespace {

FhirRefusal not_found(const FhirRequest& request) {
  std::string path;
  for (const std::string& part : request.path) path += (path.empty() ? "" : "/") + part;
  return {404, "not-found", say(request.language, Phrase::fhir_nothing_there, {path}), {}, {}};
}

void append(std::vector<ServedResource>& all, std::vector<ServedResource> more) { std::ranges::move(more, std::back_inserter(all)); }

class FhirReader {
 public:
  FhirReader(DoctorSession& session, const FhirRequest& request, FhirChart::Asks asks)
      : session_(session), request_(request), chart_(session, request, asks) {}

  FhirResult<HttpResponse> answer() {
    const std::vector<std::string>& path = request_.path;
    if (path.empty() || !fhir::is_resource_type(path[0])) return tl::unexpected(not_found(request_));
    if (path.size() == 1) return search(path[0]);
    if (path.size() == 2) return read(path[0], path[1]);
    if (path.size() == 3 && path[0] == "Patient" && path[2] == "$everything") return everything(path[1]);
    if (path.size() == 3 && path[0] == "Patient" && path[2] == "$summary") {
      if (!chart_.patient(path[1])) return tl::unexpected(not_found(request_));
      return summary_response(session_, request_, chart_, path[1]);
    }
    // There is one version of a resource here, whatever the client calls it.
    if (path.size() == 4 && path[2] == "_history") return read(path[0], path[1]);
    return tl::unexpected(not_found(request_));
  }

 private:
  // Returns the resources of a type that the agent makes itself. Nothing: its type is one of records alone. `patient`:
  // the one that is looked for, if it is one.
  std::optional<std::vector<ServedResource>> own(const std::string& type, const std::string& patient = {}) {
    const AgentView& view = chart_.view();
    std::vector<ServedResource> all;
    if (type == "Patient") return chart_.patients(patient);
    if (type == "Consent") return consents(view);
    if (type == "AuditEvent") return audit_events(view);
    if (type != "DocumentReference" && type != "Provenance") return std::nullopt;
    for (const ReadableRecord& record : view.records) {
      if (type == "DocumentReference") {
        all.push_back(document_reference(view, record));
      } else if (auto proof = provenance(view, record)) {
        all.push_back(*std::move(proof));
      }
    }
    return all;
  }

  FhirResult<void> bring(const std::string& patient) {
    return chart_.bring([&](const ReadableRecord& one) { return patient_id(one.patient) == patient; });
  }

  FhirResult<HttpResponse> search(const std::string& type) {
    if (type == "Binary" || type == "Bundle") {
      return tl::unexpected(FhirRefusal{400, "not-supported", say(request_.language, Phrase::fhir_not_searched, {type}), {}, {}});
    }
    TRY(FhirSearch search, FhirSearch::read(type, request_.parameters, request_.is_strict, request_.language));
    search.types = {type};
    auto all = own(type);
    const auto patient = search.patient();
    if (!all && !patient) {
      return tl::unexpected(FhirRefusal{400, "required", say(request_.language, Phrase::fhir_whose, {type}), {}, {}});
    }
    // What the agent knows by itself costs no use of a grant.
    if (!all) TRY_VOID(bring(*patient));
    if (patient && type != "Patient") {
      if (!all) all.emplace();
      append(*all, chart_.resources(*patient));
    }
    return fhir_response(200, page_of(search, *all, request_.base, request_.language, chart_.issues()));
  }

  FhirResult<HttpResponse> everything(const std::string& patient) {
    if (!chart_.patient(patient)) return tl::unexpected(not_found(request_));
    FhirParameters parameters = request_.parameters;
    for (auto& [name, value] : parameters) {
      if (name == "_since") name = "_lastUpdated", value.insert(0, "ge");
    }
    TRY(FhirSearch search, FhirSearch::read("Patient/" + patient + "/$everything", parameters, request_.is_strict, request_.language));
    if (request_.parameter("_count").empty()) search.count = std::numeric_limits<std::size_t>::max();
    TRY_VOID(bring(patient));
    std::vector<ServedResource> all = chart_.resources(patient);
    std::erase_if(all, [](const ServedResource& one) { return one.type == "Patient"; });
    for (const char* type : {"Patient", "DocumentReference", "Provenance", "Consent"})
      append(all, own(type, patient).value_or(std::vector<ServedResource>()));
    std::erase_if(all, [&](const ServedResource& one) { return one.patient != patient; });
    FhirJson issues = chart_.issues();
    const bool has_record = std::ranges::any_of(chart_.view().records, [&](const auto& one) { return patient_id(one.patient) == patient; });
    if (!has_record) {
      const std::string how = say(request_.language, Phrase::fhir_ask_her);
      issues.push_back(issue_of(Severity::information, {200, "informational", how, {}, {}}));
    }
    return fhir_response(200, page_of(search, all, request_.base, request_.language, std::move(issues)));
  }

  FhirResult<HttpResponse> read(const std::string& type, const std::string& id) {
    if (type == "Binary" || type == "Bundle") return read_record(type, id);
    const auto all = own(type, id);
    for (const ServedResource& one : all.value_or(std::vector<ServedResource>())) {
      if (one.id == id) return own_response(one);
    }
    for (const Identity& patient : patients_of(id)) {
      for (const ServedResource& one : chart_.resources(patient_id(patient))) {
        if (one.type == type && one.id == id && type != "Patient") return resource_response(request_, 200, one);
      }
    }
    return tl::unexpected(not_found(request_));
  }

  // A request to a patient is under way until she has answered, as FHIR's asynchronous pattern has it.
  [[nodiscard]] HttpResponse own_response(const ServedResource& one) const {
    const bool waits = one.type == "Consent" && one.members.find(R"("status":"proposed")") != std::string::npos;
    HttpResponse response = resource_response(request_, waits ? 202 : 200, one);
    if (waits) {
      response.headers.emplace_back("Retry-After", "5");
      response.headers.emplace_back("X-Progress", say(Language::english, Phrase::fhir_waits_for_her));
    }
    return response;
  }

  // Returns the patients in whose records a resource with this id may be.
  [[nodiscard]] std::set<Identity> patients_of(const std::string& id) const {
    std::set<Identity> all;
    for (const ReadableRecord& one : chart_.view().records) {
      if (id.starts_with(id_prefix(patient_id(one.patient)))) all.insert(one.patient);
    }
    return all;
  }

  FhirResult<HttpResponse> read_record(const std::string& type, const std::string& id) {
    if (chart_.find(id) == nullptr) return tl::unexpected(not_found(request_));
    TRY_VOID(chart_.bring([&](const ReadableRecord& one) { return one.id == id; }));
    const ReadableRecord* const record = chart_.find(id);
    if (record == nullptr) return tl::unexpected(not_found(request_));
    if (type == "Binary") return binary_response(request_, chart_, *record);
    TRY(const SecretBytes bytes, chart_.bytes_of(*record));
    if (media_type_of_record(record->file) != "application/fhir+json") {
      return tl::unexpected(FhirRefusal{404, "not-found", say(request_.language, Phrase::fhir_is_file, {"Binary/" + id}), {}, {}});
    }
    const std::string patient = patient_id(record->patient);
    return resource_response(
        request_, 200,
        {"Bundle", id, patient, record->since, {}, members_without(as_text(bytes.expose()), {"resourceType", "id", "meta"}), {}});
  }

  DoctorSession& session_;
  const FhirRequest& request_;
  FhirChart chart_;
};

constexpr std::size_t longest_in_json = 64U << 20U;  // bytes

fhir::IpsWords words_of_summary(Language language) {
  const auto said = [&](Phrase phrase) { return say(language, phrase); };
  return {.language = language == Language::chinese ? "zh" : "en",
          .title = said(Phrase::summary_title),
          .allergies = said(Phrase::allergies),
          .medicines = said(Phrase::medicines),
          .problems = said(Phrase::problems),
          .immunizations = said(Phrase::immunizations),
          .results = said(Phrase::results),
          .procedures = said(Phrase::procedures),
          .none = said(Phrase::none_found),
          .others = said(Phrase::summary_others)};
}

}  // namespace

FhirResult<HttpResponse> read_fhir(DoctorSession& session, const FhirRequest& request, FhirChart::Asks asks) {
  return FhirReader(session, request, asks).answer();
}

HttpResponse resource_response(const FhirRequest& request, unsigned status, const ServedResource& resource) {
  const std::string version = resource.version();
  const bool is_known = status == 200 && request.known_versions.find("\"" + version + "\"") != std::string::npos;
  HttpResponse response = is_known ? HttpResponse{304, {}, {}, {}, false} : fhir_response(status, resource.text());
  response.headers.emplace_back("ETag", "W/\"" + version + "\"");
  return response;
}

// A record as a file: what is no FHIR, such as letters and pictures, and what is, byte for byte as it was signed.
FhirResult<HttpResponse> binary_response(const FhirRequest& request, const FhirChart& chart, const ReadableRecord& record) {
  TRY(const SecretBytes bytes, chart.bytes_of(record));
  const std::string type = media_type_of_record(record.file);
  const std::string about = "DocumentReference/" + record.id;
  if (request.wants_bytes) {
    HttpResponse response = HttpResponse::of(200, type, Bytes(bytes.expose().begin(), bytes.expose().end()));
    response.headers.emplace_back("X-Security-Context", about);
    return response;
  }
  if (bytes.size() > longest_in_json) {
    return tl::unexpected(FhirRefusal{406, "too-long", say(request.language, Phrase::fhir_ask_for_bytes), {}, {}});
  }
  FhirJson made{{"resourceType", "Binary"},
                {"id", record.id},
                {"contentType", type},
                {"securityContext", {{"reference", about}}},
                {"data", to_base64(bytes.expose())}};
  return resource_response(request, 200, served(std::move(made), patient_id(record.patient), record.since));
}

// Patient/$summary: what a doctor wants to know first, out of all of her records that he may read.
FhirResult<HttpResponse> summary_response(DoctorSession& session, const FhirRequest& request, FhirChart& chart,
                                          const std::string& patient) {
  const auto is_hers = [&](const ReadableRecord& one) { return patient_id(one.patient) == patient; };
  TRY_VOID(chart.bring(is_hers));
  std::vector<const ReadableRecord*> records;
  std::vector<std::string> others;  // have to be read by themselves
  for (const ReadableRecord& one : chart.view().records) {
    if (!is_hers(one) || one.state != ReadableRecord::State::current) continue;
    const bool is_fhir = !one.file.empty() && media_type_of_record(one.file) == "application/fhir+json";
    if (is_fhir) {
      records.push_back(&one);
    } else {
      others.push_back(one.title + " (" + one.hospital.name.value + (one.place ? ":" + to_text(*one.place) : "") + ")");
    }
  }
  const auto text_at = [&](std::size_t source) {
    const auto bytes = chart.bytes_of(*records[source]);
    return bytes ? std::string(as_text(bytes->expose())) : std::string("{}");
  };
  const fhir::Summary summary =
      fhir::summary_of(records.size(), [&](std::size_t i) { return nlohmann::json::parse(text_at(i), nullptr, false); });
  const auto record_at = [&](std::size_t source) -> fhir::IpsRecord {
    const ReadableRecord& one = *records[source];
    const auto& chain = one.fetched ? one.fetched->on_chain : std::nullopt;
    const std::string writer = one.is_own ? chart.view().doctor.name.value : chain ? chain->doctor.name.value : "";
    return {one.hospital.name.value + (one.place ? ":" + to_text(*one.place) : ""), writer, one.hospital.name.value, instant_of(one.since)};
  };
  const fhir::IpsInput input{
      summary, text_at, record_at, std::move(others), words_of_summary(request.language), instant_of(chart.view().now)};
  return fhir_response(200, fhir::ips_of(input, session.random()).text);
}

}  // namespace caduceus
