#include "fhir_service/fhir_reader.h"

#include <set>

#include "client/operation/chart_report.h"
#include "fhir_service/fhir_answer.h"
#include "fhir_service/record_resources.h"
#include "host/fhir/ips.h"
#include "host/fhir/validate.h"
#include "http/byte_range.h"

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
      return summary_response(session_, chart_, path[1]);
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
      for (const ServedResource& one : chart_.resources(patient_id(patient), FhirChart::Versions::all)) {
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
    if (media_type_of_record(record->file, record->key) != "application/fhir+json") {
      return tl::unexpected(FhirRefusal{404, "not-found", say(request_.language, Phrase::fhir_is_file, {"Binary/" + id}), {}, {}});
    }
    const std::string patient = patient_id(record->patient);
    const std::string status = R"(,"tag":[{"system":"caduceus:status","code":")" + std::string(name_of(record->status)) + "\"}]";
    return resource_response(
        request_, 200,
        {"Bundle", id, patient, record->since, status, members_without(as_text(bytes.expose()), {"resourceType", "id", "meta"}), {}});
  }

  DoctorSession& session_;
  const FhirRequest& request_;
  FhirChart chart_;
};

constexpr std::size_t longest_in_json = 64U << 20U;  // bytes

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
  const std::string type = media_type_of_record(record.file, record.key);
  const std::string about = "DocumentReference/" + record.id;
  if (request.wants_bytes) {
    HttpResponse response = HttpResponse::of(200, type, Bytes(bytes.expose().begin(), bytes.expose().end()));
    offer_ranges(response);
    response.headers.emplace_back("X-Security-Context", about);
    response.headers.emplace_back("X-Record-Status", name_of(record.status));
    return response;
  }
  if (bytes.size() > longest_in_json) {
    return tl::unexpected(FhirRefusal{406, "too-long", say(request.language, Phrase::fhir_ask_for_bytes), {}, {}});
  }
  FhirJson made{{"resourceType", "Binary"},
                {"id", record.id},
                {"meta", {{"tag", list_of(coding_of("caduceus:status", name_of(record.status)))}}},
                {"contentType", type},
                {"securityContext", {{"reference", about}}},
                {"data", to_base64(bytes.expose())}};
  return resource_response(request, 200, served(std::move(made), patient_id(record.patient), record.since));
}

// Patient/$summary: what a doctor wants to know first, out of all of her records that he may read.
FhirResult<HttpResponse> summary_response(DoctorSession& session, FhirChart& chart, const std::string& patient) {
  const auto is_hers = [&](const ReadableRecord& one) { return patient_id(one.patient) == patient; };
  TRY_VOID(chart.bring(is_hers));
  const DoctorChart made = chart.chart_of(patient);
  const auto record_at = [&](std::size_t source) -> fhir::IpsRecord {
    const ReadableRecord& one = made.records[source];
    const std::string writer = one.is_own ? chart.view().doctor.name.value : one.writer ? one.writer->name.value : "";
    return {one.name(), writer, one.hospital.name.value, instant_of(one.written == Time(0) ? one.since : one.written)};
  };
  const fhir::IpsInput input{made.chart, [&](std::size_t source) { return made.json_of(source); }, record_at, instant_of(chart.view().now)};
  return fhir_response(200, fhir::ips_of(input, session.random()).text);
}

}  // namespace caduceus
